<!-- The status bar: the lab's name, the cluster's status, and buttons to heal all faults and to open the palette. -->
<script lang="ts">
  import { hasFailedToStart } from "../../core/contract/self-test/report.ts";
  import { healAction } from "../actions/index.ts";
  import { hasLibrary, openLabMenu } from "../actions/labs.ts";
  import Icon from "../parts/Icon.svelte";
  import SelfTestButton from "../parts/SelfTestButton.svelte";
  import { useApp } from "../state/app.svelte.ts";
  import { givesAdvice, offersHeal } from "../state/guidance.ts";
  import { text } from "../text/index.ts";
  import Term from "../glossary/Term.svelte";
  import PaletteButton from "./PaletteButton.svelte";

  const app = useApp();
  const { lab, screen } = app;
  const sentence = $derived(lab.sentence);
  // A lesson can hide the cluster's status, but not a problem of the computer.
  const isDiskFull = $derived(lab.state?.lab.diskFull === true);
  const showsStatus = $derived(isDiskFull || screen.shows("status"));
  const showsDetail = $derived(isDiskFull || screen.shows("status-detail"));
  const quorumLost = $derived(
    !isDiskFull && sentence.tone === "bad" && (lab.online || lab.past !== null) && lab.clusterStatus?.leader === null,
  );
</script>

<header data-tone={showsStatus ? sentence.tone : "plain"} data-testid="top">
  {#if lab.state !== null}
    {#if hasLibrary(app)}
      <button
        class="lab"
        aria-haspopup="menu"
        aria-label={text.labs.menu(lab.state.lab.name)}
        title={text.labs.menu(lab.state.lab.name)}
        data-testid="lab-menu"
        onclick={(event) => void openLabMenu(app, event.currentTarget)}
      >
        <span class="cut">{lab.state.lab.name}</span><Icon name="down" size={14} />
      </button>
    {:else}
      <div class="lab cut">{lab.state.lab.name}</div>
    {/if}
  {/if}
  <div
    class="state"
    role="status"
    data-testid="sentence"
    title={showsDetail ? `${sentence.first} ${sentence.rest}` : undefined}
  >
    {#if showsStatus}
      <span class="dot {sentence.tone}"></span>
      <p>
        <b class="strong"><Term id={quorumLost ? "quorum" : undefined} label={sentence.first} /></b>
        {#if showsDetail}<span class="muted">{sentence.rest}</span>{/if}
      </p>
    {/if}
  </div>
  {#if hasLibrary(app) && givesAdvice(app) && lab.past === null && hasFailedToStart(lab.members)}<SelfTestButton />{/if}
  {#if lab.faultCount > 0 && screen.shows("heal") && offersHeal(app)}
    <button
      class={["btn", { heal: !lab.isOnlyStepping }]}
      data-testid="heal"
      disabled={!lab.connected}
      onclick={() => healAction(app).run()}
    >
      {lab.isOnlyStepping ? text.top.endStepMode : text.top.heal(lab.faultCount)} <kbd>H</kbd>
    </button>
  {/if}
  <PaletteButton />
</header>

<style>
  header {
    display: flex;
    align-items: center;
    gap: var(--s3);
    padding: 0 var(--s3) 0 var(--s4);
    border-bottom: 1px solid var(--line);
    background: var(--surface);
    min-width: 0;
    transition: background var(--change);
  }
  header[data-tone="bad"] {
    background: var(--bad-soft);
  }
  .lab {
    font-weight: 600;
    padding-right: var(--s3);
    border-right: 1px solid var(--line-strong);
    white-space: nowrap;
    max-width: 240px;
    flex: none;
  }
  button.lab {
    display: flex;
    align-items: center;
    gap: var(--s1);
    height: var(--control);
    padding: 0 var(--s2);
    margin-left: calc(-1 * var(--s2));
    border: 1px solid transparent;
    border-radius: var(--radius);
  }
  button.lab:hover {
    background: var(--hover);
  }
  button.lab:focus-visible {
    border-radius: var(--radius);
  }
  button.lab :global(svg) {
    color: var(--ink-3);
  }
  .state {
    display: flex;
    align-items: center;
    gap: var(--s2);
    min-width: 0;
    flex: 1;
  }
  /* Two lines fit the bar, also when presenter mode enlarges them. */
  p {
    display: -webkit-box;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 2;
    line-clamp: 2;
    overflow: hidden;
    line-height: 15px;
  }
  :global([data-presenting]) .lab {
    max-width: 130px;
  }
  .dot.plain {
    color: var(--ink-3);
  }
  .heal kbd {
    border-color: currentColor;
    color: inherit;
    background: none;
  }
</style>
