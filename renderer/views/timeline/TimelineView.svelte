<!-- All events, newest first, with a lane per member on the left and the description on the right. -->
<script lang="ts">
  import { SvelteSet } from "svelte/reactivity";
  import type { TimelineEvent } from "../../../core/contract/timeline/state.ts";
  import { foldEvents } from "../../derive/fold-events.ts";
  import { clock, clockMs, zone } from "../../derive/format.ts";
  import Empty from "../../parts/Empty.svelte";
  import Icon from "../../parts/Icon.svelte";
  import Segments from "../../parts/Segments.svelte";
  import TermChip from "../../parts/TermChip.svelte";
  import VirtualList from "../../parts/VirtualList.svelte";
  import { useApp } from "../../state/app.svelte.ts";
  import { text } from "../../text/index.ts";

  const { lab, screen } = useApp();
  const t = text.timeline;
  const kinds = Object.keys(t.kindNames) as TimelineEvent["kind"][];
  let host = $state("*");
  let words = $state("");
  let folding = $state(true);
  const hidden = new SvelteSet<TimelineEvent["kind"]>();

  const events = $derived(lab.events);
  const present = $derived(new Set(events.map((event) => event.kind)));
  const lines = $derived(folding ? foldEvents(events) : events.map((event) => ({ event, times: 1, lastAt: event.at })));
  const shown = $derived.by(() => {
    const wanted = words.toLowerCase();
    return lines
      .filter(
        ({ event }) =>
          (host === "*" || event.host === host) &&
          !hidden.has(event.kind) &&
          (wanted === "" || `${event.host} ${event.text}`.toLowerCase().includes(wanted)),
      )
      .reverse();
  });
  const matching = $derived(shown.reduce((sum, { times }) => sum + times, 0));
  const hosts = $derived(lab.members.map((member) => member.host));
  const choices = $derived<readonly (readonly [string, string])[]>([
    ["*", t.allHosts],
    ...hosts.map((one) => [one, one] as const),
  ]);
  const selected = $derived(screen.selection?.kind === "event" ? screen.selection.event.id : null);

  function toggle(kind: TimelineEvent["kind"]): void {
    if (hidden.has(kind)) hidden.delete(kind);
    else hidden.add(kind);
  }

  function clear(): void {
    host = "*";
    words = "";
    hidden.clear();
  }
  const named = $derived(zone(events.at(-1)?.at ?? Date.now()));
</script>

<section class="view" aria-label={text.views.timeline} data-testid="timeline">
  <div class="pane-head">
    <h1>{text.views.timeline}</h1>
    <span class="count">
      {matching === events.length ? t.events(events.length) : t.shown(matching, events.length)}
    </span>
    <span class="grow"></span>
    {#if screen.shows("toolbar")}
      <button class="btn" aria-pressed={folding} onclick={() => (folding = !folding)}>{t.fold}</button>
      <input class="field" type="search" aria-label={t.filter} placeholder={t.filter} bind:value={words} />
      {#if hosts.length > 0}<Segments label={t.hosts} {choices} value={host} onchange={(one) => (host = one)} />{/if}
    {/if}
  </div>
  {#if events.length > 0 && screen.shows("toolbar")}
    <div class="kinds" role="group" aria-label={t.kinds}>
      {#each kinds.filter((kind) => present.has(kind)) as kind (kind)}
        <button class="chip" aria-pressed={!hidden.has(kind)} onclick={() => toggle(kind)}>
          <Icon name={kind} size={13} />{t.kindNames[kind]}
        </button>
      {/each}
    </div>
  {/if}
  {#if lab.state === null}
    <Empty title={lab.sentence.first} hint={lab.sentence.rest} />
  {:else if events.length === 0}
    <Empty title={t.empty} hint={t.emptyHint} command={t.emptyCommand} />
  {:else if shown.length === 0}
    <Empty title={t.nothing}><button class="btn" onclick={clear}>{t.clear}</button></Empty>
  {:else}
    <div class="heads micro faint" aria-hidden="true">
      <span class="when">{named}</span>
      {#each hosts as one (one)}<span class="lane">{one}</span>{/each}
      {#if screen.shows("terms")}<span class="grow right term-column">{text.cluster.term}</span>{/if}
    </div>
    <VirtualList
      items={shown}
      keyOf={({ event }) => event.id}
      label={text.views.timeline}
      {selected}
      anchorTop
      testid="event-list"
      onchoose={({ event }) => (screen.selection = { kind: "event", event })}
    >
      {#snippet row({ event, times, lastAt })}
        <span class="when mono faint">{clockMs(event.at, named)}</span>
        {#each hosts as one (one)}
          <span class="lane">
            {#if one === event.host}
              <span class="mark {event.tone}"><Icon name={event.kind} size={14} /></span>
            {/if}
          </span>
        {/each}
        <span class="who small strong">{event.host === "" ? t.lab : event.host}</span>
        <span class={["words cut", event.tone, { strong: event.kind === "leader" }]} title={event.text}>
          {lab.named(event.text)}
        </span>
        {#if times > 1}<span class="repeats badge">{text.happened.repeats(times, clock(lastAt, named))}</span>{/if}
        {#if event.term > 0}<TermChip term={event.term} />{/if}
      {/snippet}
    </VirtualList>
  {/if}
</section>

<style>
  .field {
    width: 200px;
    flex: 0 1 200px;
  }
  .kinds {
    display: flex;
    flex-wrap: wrap;
    gap: 2px var(--s1);
    padding: 0 var(--s4) var(--s2);
    flex: none;
  }
  .chip {
    display: inline-flex;
    align-items: center;
    gap: 5px;
    height: 24px;
    padding: 0 8px;
    border-radius: 12px;
    font-size: var(--t-small);
    color: var(--ink-2);
    border: 1px solid var(--line-strong);
    background: var(--raised);
  }
  .chip:hover {
    background: var(--hover);
  }
  .chip[aria-pressed="false"] {
    background: none;
    border-style: dashed;
    color: var(--ink-3);
    text-decoration: line-through;
  }
  .chip:focus-visible {
    border-radius: 12px;
  }
  .heads {
    display: flex;
    align-items: center;
    height: 22px;
    padding-left: 2px;
    border-bottom: 1px solid var(--line);
    flex: none;
  }
  .when {
    flex: 0 0 118px;
    padding-left: 14px;
    font-size: 11px;
  }
  .lane {
    flex: 0 0 30px;
    align-self: stretch;
    display: grid;
    place-items: center;
    position: relative;
  }
  .lane::before {
    content: "";
    position: absolute;
    left: 50%;
    top: 0;
    bottom: 0;
    width: 1px;
    background: var(--line);
  }
  .heads .lane::before {
    display: none;
  }
  .mark {
    position: relative;
    display: grid;
    place-items: center;
    width: 22px;
    height: 22px;
    border-radius: 50%;
    background: var(--background);
    border: 1px solid var(--line-strong);
  }
  .mark.bad {
    border-color: var(--bad);
  }
  .mark.warn {
    border-color: var(--warn);
  }
  .mark.good {
    border-color: var(--good);
  }
  .who {
    flex: none;
    min-width: 36px;
    padding-left: var(--s3);
  }
  .words {
    flex: 1;
    padding: 0 var(--s3) 0 var(--s1);
    font-size: var(--t-small);
  }
  .term-column {
    padding-right: var(--s4);
  }
  .repeats {
    margin-right: var(--s2);
  }
  :global(.row) > :global(.term) {
    margin-right: var(--s3);
  }
</style>
