<!-- The stages of one request inside the API server: a row for each, or only their names in one line. -->
<script lang="ts">
  import { type KubeRequest, requestName } from "../../../core/contract/kubernetes/state.ts";
  import { kubernetesText } from "../../text/kubernetes.ts";
  import { stagesText as t } from "../../text/request-stages.ts";
  import { type StageRow, stageRows } from "./request-stages.ts";

  interface Props {
    readonly request: KubeRequest;
    readonly compact?: boolean;
    /** Lessons highlight the stages of a command's main request by their test IDs. */
    readonly isMain?: boolean;
  }
  const { request, compact = false, isMain = false }: Props = $props();
  const MARKS: Readonly<Record<StageRow["state"], string>> = {
    passed: "M4.5 8.3l2.4 2.4 4.6-5",
    refused: "M5.3 5.3l5.4 5.4M10.7 5.3l-5.4 5.4",
    unfinished: "M8 4.5V8l2.4 1.6",
    unreached: "",
    skipped: "M5.5 8h5",
  };
  const rows = $derived(request.stages === undefined ? [] : stageRows(request, request.stages));
  const shown = $derived(isMain && !compact ? requestName(request) : "");
  let list = $state<HTMLElement>();

  // A pod's mutations can push the refusal out of sight.
  $effect(() => {
    if (shown !== "") list?.querySelector(".refused")?.scrollIntoView({ block: "nearest" });
  });
</script>

{#if rows.length > 0}
  <ol
    bind:this={list}
    class={["stages small", { compact }]}
    aria-label={t.title}
    data-testid={isMain ? "request-stages" : undefined}
  >
    {#each rows as { stage, state, mutations, lines } (stage)}
      <li class={state} data-testid={isMain ? `stage-${stage}` : undefined} data-state={state}>
        <span class="name">
          <svg class="i" viewBox="0 0 16 16" role="img" aria-label={t.states[state]}>
            <circle cx="8" cy="8" r="7" />
            <path d={MARKS[state]} />
          </svg>
          {(compact && t.shortNames[stage]) || t.names[stage]}
        </span>
        {#if !compact}
          <div class="facts">
            {#each mutations as step, at (at)}
              <p class="strong">{t.admitter(step)}</p>
              <ul class="changes">
                {#each step.changes as { op, path, value }, index (index)}
                  <li class="code">
                    <span aria-hidden="true">{t.signs[op]}</span><span class="unseen">{op}</span> {path}{#if
                      value !== undefined
                    }
                      : <span class="accent">{value}</span>
                    {/if}
                  </li>
                {/each}
                {#if step.moreChanges > 0}<li class="note">{t.moreChanges(step.moreChanges)}</li>{/if}
              </ul>
            {/each}
            {#each lines as { kind, text }, at (at)}
              <p class={kind}>
                {#if kind === "error"}<b class="strong bad">{kubernetesText.answered(request)}</b>{/if}
                {text}
              </p>
            {/each}
          </div>
        {/if}
      </li>
    {/each}
  </ol>
{/if}

<style>
  .stages {
    container-type: inline-size;
  }
  .stages > li {
    position: relative;
    display: grid;
    grid-template-columns: 168px minmax(0, 1fr);
    column-gap: var(--s2);
    padding: var(--s1) 6px;
    border-radius: var(--radius-s);
  }
  /* The line to the next stage. */
  .stages:not(.compact) > li:not(:last-child)::before {
    content: "";
    position: absolute;
    top: 21px;
    bottom: -3px;
    left: 13px;
    border-left: 2px solid var(--line-strong);
  }
  .name {
    display: flex;
    gap: 6px;
    font-weight: 600;
    white-space: nowrap;
  }
  .passed svg {
    color: var(--good);
  }
  .unfinished svg {
    color: var(--warn);
  }
  .refused {
    background: var(--bad-soft);
  }
  .refused .name {
    color: var(--bad);
  }
  .unreached .name,
  .skipped .name {
    color: var(--ink-3);
    font-weight: 400;
  }
  .unreached circle {
    stroke-dasharray: 2 3.5;
  }
  .facts {
    overflow-wrap: anywhere;
  }
  .note {
    color: var(--ink-3);
  }
  .code {
    font-family: var(--mono);
    font-size: var(--t-micro);
    color: var(--ink-2);
  }
  .changes {
    display: flex;
    flex-wrap: wrap;
    column-gap: var(--s4);
    padding: 0 0 2px var(--s2);
  }
  .compact {
    display: flex;
    flex-wrap: wrap;
    container-type: normal;
  }
  .compact > li {
    display: block;
    padding: 2px var(--s2) 2px 0;
  }
  .compact .name {
    gap: 3px;
    font-size: var(--t-micro);
    font-weight: 400;
  }
  @container (max-width: 420px) {
    .stages > li {
      grid-template-columns: minmax(0, 1fr);
    }
    .facts {
      padding-left: 22px;
    }
  }
</style>
