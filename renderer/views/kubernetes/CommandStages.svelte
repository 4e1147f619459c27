<!-- The six stages of a command. Each is highlighted once it has been observed. -->
<script lang="ts">
  import type { FollowedRequest } from "../../../core/contract/kubernetes/state.ts";
  import { kubernetesText as t } from "../../text/kubernetes.ts";
  import { commandStages } from "./command-stages.ts";
  import type { GlossaryId } from "../../../core/contract/glossary/terms.ts";
  import Term from "../../glossary/Term.svelte";

  const { followed, words }: { followed: readonly FollowedRequest[]; words: string } = $props();
  const TERMS: Readonly<Record<string, GlossaryId>> = {
    server: "api-server",
    caches: "watch-cache",
    controllers: "controller",
  };
  const stops = $derived(commandStages(followed));
</script>

<ol class="journey" aria-label={t.stops.label} data-testid="journey">
  {#each stops as stop (stop.name)}
    <li class={stop.state} data-testid="stop-{stop.name}" data-state={stop.state}>
      <i aria-hidden="true"></i>
      <span class="small strong">
        <Term id={TERMS[stop.name]} label={stop.name === "client" ? words : t.stops.names[stop.name]} />
      </span>
      <span class="micro words" title={stop.words}>{stop.words}</span>
      {#if stop.after !== null}<span class="micro mono faint">+{t.after(stop.after)}</span>{/if}
    </li>
  {/each}
</ol>

<style>
  .journey {
    display: grid;
    grid-auto-flow: column;
    grid-auto-columns: minmax(0, 1fr);
    padding: var(--s1) 0 var(--s2);
    border-bottom: 1px solid var(--line);
  }
  li {
    position: relative;
    display: grid;
    align-content: start;
    gap: 1px;
    padding: 18px var(--s2) 0 0;
    min-width: 0;
    color: var(--accent);
  }
  li > span {
    overflow-wrap: anywhere;
    color: var(--ink);
  }
  li > .words {
    color: var(--ink-2);
  }
  li > .faint {
    color: var(--ink-3);
  }
  i {
    position: absolute;
    top: 2px;
    left: 0;
    width: 11px;
    height: 11px;
    border-radius: 50%;
    border: 2px solid currentColor;
    background: currentColor;
    transition:
      background var(--change),
      border-color var(--change);
  }
  /* The line that leads to this stage. */
  li + li::before {
    content: "";
    position: absolute;
    top: 6.5px;
    right: 100%;
    width: calc(100% - 17px);
    margin-right: 3px;
    border-top: 2px solid currentColor;
    transition: border-color var(--change);
  }
  .waits {
    color: var(--line-strong);
  }
  .waits i {
    background: none;
  }
  .waits + li::before,
  .waits::before {
    border-top-style: dotted;
  }
  .waits > span,
  .waits > .words {
    color: var(--ink-3);
  }
  .failed {
    color: var(--bad);
  }
  .failed > .words {
    color: var(--bad);
  }
  .words {
    display: -webkit-box;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 4;
    line-clamp: 4;
    overflow: hidden;
    overflow-wrap: anywhere;
  }
  @media (forced-colors: active) {
    i {
      forced-color-adjust: none;
    }
  }
</style>
