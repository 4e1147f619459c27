<!-- The injected faults and the programs that are down, each with a button to undo it. -->
<script lang="ts">
  import { isSevere } from "../../core/contract/faults/severity.ts";
  import { startComponent } from "../actions/components.ts";
  import { injectFaultAction, startMember, undoFault } from "../actions/index.ts";
  import { span } from "../derive/format.ts";
  import { badgeOf } from "../derive/fault-marks.ts";
  import { useApp } from "../state/app.svelte.ts";
  import { givesAdvice, offersUndo } from "../state/guidance.ts";
  import { text } from "../text/index.ts";

  const app = useApp();
  const { lab, screen } = app;
</script>

{#snippet down(badge: string, words: string, since: number, start: () => void)}
  <li>
    <span class="badge bad">{badge}</span>
    <span class="grow words" title={words}>{words}</span>
    <span class="mono faint age">{span(screen.now - since)}</span>
    {#if offersUndo(app, since)}
      <button class="btn quiet" aria-label={text.faults.startOf(words)} disabled={!lab.connected} onclick={start}>
        {text.actions.start}
      </button>
    {/if}
  </li>
{/snippet}

<section aria-label={text.faults.title} data-testid="faults">
  <div class="pane-head">
    <h2>{text.faults.title}</h2>
    {#if lab.faultCount > 0}<span class="count">{lab.faultCount}</span>{/if}<span class="grow"></span
    ><button
      class="btn quiet"
      aria-haspopup="dialog"
      disabled={injectFaultAction(app).blocked !== ""}
      data-testid="break"
      onclick={() => injectFaultAction(app).run()}
    >
      {text.faults.more} <kbd>B</kbd>
    </button>
  </div>
  {#if lab.faultCount === 0}
    <p class="muted small">{text.faults.none} {givesAdvice(app) ? text.faults.noneHint : ""}</p>
  {:else}
    <ul class="scroll">
      {#each lab.faultRows as row (row.fault.id)}
        {const { fault } = $derived(row)}
        {const words = $derived(text.faults.row(row))}
        <li>
          <span class="badge {isSevere(fault.kind) ? 'bad' : 'warn'}">{badgeOf(fault)}</span>
          <span class="grow words" title={words}>{words}</span>
          <span class="mono faint age">{span(screen.now - fault.since)}</span>
          {#if offersUndo(app, fault.since)}
            <button
              class="btn quiet"
              aria-label={text.faults.undoOf(words)}
              disabled={!lab.connected}
              onclick={() => row.faults.forEach((fault) => undoFault(app, fault))}
            >
              {text.faults.undo}
            </button>
          {/if}
        </li>
      {/each}
      {#each lab.downMembers as member (member.host)}
        {@render down(text.process[member.process], text.faults.down(member), member.processSince, () =>
          startMember(app, member.host),
        )}
      {/each}
      {#each lab.stoppedComponents as part (`${part.host}/${part.name}`)}
        {@render down(
          text.process.stopped,
          text.faults.stopped(part),
          part.stoppedAt,
          () => void startComponent(app, part),
        )}
      {/each}
    </ul>
  {/if}
</section>

<style>
  section {
    flex: none;
    display: flex;
    flex-direction: column;
    max-height: 38%;
    min-height: 84px;
    border-top: 1px solid var(--line);
  }
  p {
    padding: 0 var(--s4) var(--s3);
  }
  ul {
    padding-bottom: var(--s2);
  }
  li {
    display: flex;
    align-items: center;
    gap: var(--s2);
    padding: 3px var(--s1) 3px var(--s4);
    font-size: var(--t-small);
    line-height: var(--lh-tight);
    min-height: 30px;
  }
  /* Some descriptions contain paths that are wider than the column. The timeline shows them in full. */
  .words {
    overflow-wrap: anywhere;
    overflow: hidden;
    display: -webkit-box;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 3;
    line-clamp: 3;
  }
  .age {
    font-size: 11px;
  }
  .age:last-child {
    margin-right: var(--s3);
  }
</style>
