<!-- Step mode for controllers: the held watch events, oldest first, and what the last delivered event caused. -->
<script lang="ts">
  import type { ControllerStepView, HeldWatchEvent } from "../../../core/contract/control-plane/state.ts";
  import { act } from "../../actions/act.ts";
  import LongName from "../../parts/LongName.svelte";
  import VirtualList from "../../parts/VirtualList.svelte";
  import { useApp } from "../../state/app.svelte.ts";
  import { stepText as t } from "../../text/controller-steps.ts";
  import Reaction from "./Reaction.svelte";

  const { step, beside }: { step: ControllerStepView; beside: boolean } = $props();
  const app = useApp();
  const { lab } = app;

  let chosen = $state("");
  /** Delivered here, but not confirmed yet. A second key press must deliver the next event. */
  let sent = $state.raw<readonly string[]>([]);
  const held = $derived(lab.past === null ? step.held.filter(({ id }) => !sent.includes(id)) : step.held);

  /** The lab is delivering events up to the next change. */
  let isBusy = $state(false);
  const canDeliver = $derived(held.length > 0 && lab.connected && !isBusy);

  function deliverToNextChange(): void {
    if (!canDeliver) return;
    isBusy = true;
    act(app, t.nextChange, "controllers.nextChange", {}, () => (isBusy = false));
  }

  function deliver(event: HeldWatchEvent | undefined): void {
    if (event === undefined || !canDeliver) return;
    const at = held.indexOf(event);
    if (chosen === event.id) chosen = (held[at + 1] ?? held[at - 1])?.id ?? "";
    sent = [...sent.filter((id) => step.held.some((one) => one.id === id)), event.id];
    act(app, t.deliver, "controllers.deliver", { event: event.id }, (done) => {
      if (!done) sent = sent.filter((id) => id !== event.id);
    });
  }

  function onkeydown(event: KeyboardEvent): void {
    if (event.key !== "Enter") return;
    event.preventDefault();
    deliver(held.find(({ id }) => id === chosen));
  }
</script>

<section class={{ beside }} aria-label={t.title} data-testid="watch-queue" data-repeatable>
  <div class="buttons">
    <!-- Not `disabled`, so that the keyboard focus stays here until the next event is held. -->
    <button
      class={["btn", { main: canDeliver }]}
      aria-disabled={!canDeliver}
      title={t.nextChangeHint}
      data-testid="next-change"
      onclick={deliverToNextChange}
    >
      {t.nextChange}
    </button>
    <button class="btn" aria-disabled={!canDeliver} data-testid="deliver-next" onclick={() => deliver(held[0])}>
      {t.next}
    </button>
  </div>
  <Reaction delivery={step.delivered.at(-1)} {isBusy} />
  <div class="title small">
    <h2 class="nowrap">{t.title}</h2>
    <span class="muted nowrap">{t.held(held.length)}</span>
  </div>
  <!-- svelte-ignore a11y_no_static_element_interactions -->
  <div class="events" {onkeydown}>
    {#if held.length === 0}<p class="muted small">{t.none}</p>{/if}
    <VirtualList
      items={held}
      keyOf={(event) => event.id}
      label="{t.title}. Enter: {t.deliver}."
      rowHeight={beside ? 36 : 28}
      selected={chosen}
      testid="held-events"
      onchoose={(event) => (chosen = event.id)}
    >
      {#snippet row(event)}
        <span class="words small">
          <span class="what">
            <span class="type micro">{event.type}</span>
            {event.object.kind}
            <LongName text={event.object.name} />
          </span>
          <span class="muted nowrap">{t.to(event.to)}</span>
        </span>
        <!-- For the pointer only: an option cannot contain a button, and Enter does the same. -->
        {#if lab.connected}<span class="btn" aria-hidden="true" onclick={() => deliver(event)}>{t.deliver}</span>{/if}
      {/snippet}
    </VirtualList>
  </div>
</section>

<style>
  section {
    display: grid;
    flex: 0 0 150px;
    grid-template:
      "title buttons reaction" auto
      "events events reaction" minmax(0, 1fr) / minmax(0, 1fr) auto 46%;
    min-width: 0;
    min-height: 0;
    border-top: 1px solid var(--line);
    background: var(--surface);
  }
  /* The reaction gets most of the height, because it is what a class reads. */
  .beside {
    flex-basis: var(--queue-width);
    grid-template: "buttons" auto "reaction" minmax(0, 5fr) "title" auto "events" minmax(0, 2fr) / minmax(0, 1fr);
  }
  .buttons,
  .title {
    display: flex;
    align-items: center;
    gap: var(--s2);
    padding: var(--s1) var(--s3);
  }
  .buttons {
    grid-area: buttons;
  }
  .beside .buttons .btn {
    flex: 1;
    justify-content: center;
  }
  .title {
    grid-area: title;
    overflow: hidden;
  }
  .beside .title {
    padding-bottom: 0;
    border-top: 1px solid var(--line);
  }
  h2 {
    font: inherit;
    font-weight: 600;
  }
  .events {
    display: flex;
    grid-area: events;
    flex-direction: column;
    min-height: 0;
    overflow: hidden;
  }
  section:not(.beside) > :is(.buttons, .events) {
    border-right: 1px solid var(--line);
  }
  [aria-disabled="true"] {
    color: var(--ink-3);
  }
  p {
    padding: 0 var(--s3);
    line-height: 16px;
  }
  .words {
    display: flex;
    flex: 1;
    justify-content: space-between;
    gap: 0 var(--s2);
    min-width: 0;
    padding: 0 var(--s2) 0 10px;
  }
  .beside .words {
    line-height: 16px;
    flex-direction: column;
  }
  .what {
    display: flex;
    gap: 5px;
    min-width: 0;
    overflow: hidden;
  }
  .type {
    font-weight: 600;
    color: var(--watch-event);
  }
  .events .btn {
    height: 22px;
    margin-right: var(--s1);
    padding: 0 var(--s2);
    cursor: default;
  }
</style>
