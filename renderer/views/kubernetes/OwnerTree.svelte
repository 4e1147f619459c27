<!-- An object below its owners and above its dependents, with their finalizers, and what its deletion waits for. -->
<script lang="ts">
  import type { ObjectDetail } from "../../../core/contract/kubernetes/state.ts";
  import { useApp } from "../../state/app.svelte.ts";
  import { objectsText as t } from "../../text/objects.ts";
  import { LiveAnswer } from "./object-page.svelte.ts";
  import ObjectLabel from "./ObjectLabel.svelte";
  import TreeLines, { treeLines } from "./TreeLines.svelte";
  import WaitingFor from "./WaitingFor.svelte";

  const { object }: { object: ObjectDetail } = $props();
  const app = useApp();
  const { lab } = app;
  const answer = new LiveAnswer(app, () => lab.call("kubernetes.relations", { key: object.key }));
  const relations = $derived(answer.value);
  const lines = $derived(treeLines(relations?.rows ?? []));
  /** blockOwnerDeletion matters only in a foreground deletion. */
  const isForeground = $derived(relations?.rows.some(({ finalizers }) => finalizers.includes("foregroundDeletion")));
</script>

{#if answer.failure !== ""}
  <p class="bad small" role="alert"><b class="strong">{t.failed}</b> {answer.failure}</p>
{/if}
{#if relations === undefined}
  {#if answer.failure === ""}<p class="muted small">{t.loading}</p>{/if}
{:else if relations === null}
  <p class="muted small" data-testid="owner-tree">{t.unreadable}</p>
{:else}
  {const { rows, waits, more, coverage } = $derived(relations)}
  {#if waits.length > 0 || rows.some(({ key, state }) => key === object.key && state === "terminating")}
    <WaitingFor {waits} />
  {/if}
  <div class="small" data-testid="owner-tree">
    <ol aria-label={t.tree}>
      {#each rows as row, at (at)}
        {const isSelf = $derived(row.key === object.key && row.state !== "replaced")}
        <li aria-level={row.depth + 1} class={{ self: isSelf }} data-state={row.state}>
          <TreeLines lines={lines[at] ?? []} />
          <div class="row">
            <ObjectLabel object={isSelf || row.state === "replaced" ? { ...row, key: "" } : row} />
            {#if isSelf}<span class="muted">{t.self}</span>{/if}
            {#if row.repeated}
              <span class="badge">{t.repeated}</span>
            {:else}
              {#if row.state !== "live"}
                <span class={["badge", { warn: row.state !== "unchecked" }]}>
                  {t.ownerState[row.state]}
                </span>
              {/if}
              {#each row.finalizers as name, index (index)}<span class="badge">{t.finalizer(name)}</span>{/each}
            {/if}
            {#if row.blocksOwner && isForeground}
              <span class="badge" title={t.blocksOwnerTitle}>
                {t.blocksOwner}
              </span>
            {/if}
          </div>
        </li>
      {/each}
    </ol>
    <p class="muted">{rows.length === 1 ? t.alone : more ? t.more : ""} {t.coverage(coverage)}</p>
  </div>
{/if}

<style>
  li {
    display: flex;
    gap: 6px;
    padding: 0 6px;
    border-radius: var(--radius-s);
  }
  .self {
    background: var(--accent-soft);
  }
  .row {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 6px;
    min-width: 0;
  }
  p {
    padding: var(--s1) 6px 0;
  }
</style>
