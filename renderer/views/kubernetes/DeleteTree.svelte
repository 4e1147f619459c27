<!-- The deletion in which a command took part: each object below its owner, with its writes numbered in order. -->
<script lang="ts">
  import { type KubeRequest, requestName } from "../../../core/contract/kubernetes/state.ts";
  import type { DeletionRow, Wait } from "../../../core/contract/kubernetes/object-relations.ts";
  import { useApp } from "../../state/app.svelte.ts";
  import { objectsText as t } from "../../text/objects.ts";
  import { LiveAnswer } from "./object-page.svelte.ts";
  import ObjectLabel from "./ObjectLabel.svelte";
  import { KubernetesStore } from "./store.svelte.ts";
  import TreeLines, { treeLines } from "./TreeLines.svelte";

  const { requests }: { requests: readonly KubeRequest[] } = $props();
  const app = useApp();
  const { lab } = app;
  const kubernetes = app.feature(KubernetesStore);
  /** The trace of a write can arrive after the change in etcd. */
  const lastStep = $derived(kubernetes.requests.findLast(({ deletions }) => deletions !== undefined));
  const answer = new LiveAnswer(
    app,
    () => lab.call("kubernetes.deletion", { requests: requests.map(requestName) }),
    () => lastStep,
  );
  const rows = $derived(answer.value?.rows ?? []);
  const lines = $derived(treeLines(rows));
  const revisions = $derived(rows.flatMap(({ steps }) => steps.map(({ revision }) => revision)).sort((a, b) => a - b));

  function causeOf(wait: Wait): string[] {
    if (wait.on === "finalizer") return [`${t.waits.finalizer} ${wait.finalizer}`];
    if (wait.on === "kubelet") return [t.waits.kubelet(wait.node)];
    if (wait.on === "api-service") return [`${t.waits.apiService} ${wait.service.name}`];
    return wait.on === "garbage-collector" ? [t.waits.garbageCollector] : [];
  }

  const stateOf = ({ state, steps }: DeletionRow): string =>
    state === "live" && steps.length > 0 ? t.kept : t.deletionState[state];
</script>

{#if answer.value !== undefined && rows.length > 0}
  {const { more, coverage } = $derived(answer.value)}
  <section class="small" aria-label={t.deletion} data-testid="delete-tree">
    <h3>{t.deletion}</h3>
    <ol>
      {#each rows as row, at (at)}
        {const causes = $derived(row.waits.flatMap(causeOf))}
        <li aria-level={row.depth + 1} data-state={row.state}>
          <div class="object">
            <TreeLines lines={lines[at] ?? []} />
            <span class="label">
              <ObjectLabel object={row} />
              <span class={["badge", { warn: row.state === "terminating" }]}>{stateOf(row)}</span>
            </span>
          </div>
          <div class="steps">
            {#each row.steps as step (step.revision)}
              {const order = $derived(revisions.indexOf(step.revision) + 1)}
              <span class="step">
                <span class={["order micro", { own: step.own }]} title={t.stepTitle(order, step.revision)}>
                  {order}
                </span>
                <span><span class="muted">{t.actor(step.by)}</span> {t.step(step)}</span>
              </span>
            {/each}
            {#if causes.length > 0}<b class="step strong warn">{t.waitsFor(causes)}</b>{/if}
          </div>
        </li>
      {/each}
    </ol>
    <p class="muted">{more ? t.more : ""} {coverage === null ? t.onlyTraced : t.coverage(coverage)}</p>
  </section>
{/if}

<style>
  h3 {
    padding: 6px 0 2px;
  }
  ol {
    display: grid;
    grid-template-columns: fit-content(50%) minmax(0, 1fr);
    column-gap: var(--s3);
  }
  li {
    display: grid;
    grid-column: 1 / -1;
    grid-template-columns: subgrid;
    box-shadow: 0 1px 0 var(--line);
  }
  .object,
  .label {
    display: flex;
    gap: 6px;
    min-width: 0;
  }
  .label {
    align-items: center;
    align-self: start;
  }
  .steps {
    display: grid;
    align-content: start;
    gap: 1px;
    padding: var(--s1) 0;
  }
  .step {
    display: flex;
    align-items: start;
    gap: 6px;
    overflow-wrap: anywhere;
  }
  .order {
    flex: none;
    min-width: 22px;
    padding: 0 var(--s1);
    border-radius: 8px;
    background: var(--accent-soft);
    color: var(--accent);
    font-weight: 600;
    text-align: center;
  }
  .own {
    background: var(--accent-fill);
    color: var(--accent-ink);
  }
</style>
