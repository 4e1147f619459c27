<!--
  The Raft logs side by side: a lane per member, and a column per index. Only visible cells are rendered. The view
  follows the end until the user scrolls away.
-->
<script lang="ts">
  import { tick, untrack } from "svelte";
  import { jumpAction } from "../../actions/index.ts";
  import { base64OfText } from "../../derive/bytes.ts";
  import { count } from "../../derive/format.ts";
  import Empty from "../../parts/Empty.svelte";
  import Icon from "../../parts/Icon.svelte";
  import NoEtcd from "../../parts/NoEtcd.svelte";
  import { useApp } from "../../state/app.svelte.ts";
  import { text } from "../../text/index.ts";
  import StepQueue from "../step-mode/StepQueue.svelte";
  import EntryList from "./EntryList.svelte";
  import Lane from "./Lane.svelte";
  import LogLegend from "./LogLegend.svelte";
  import { CELL_PITCH, FITTING_INDEX_MAX, HEAD_WIDTH } from "./cell-size.ts";
  import { cellsOf, columnsOf, commitOf, entryAt, storeKeyOf } from "./lanes.ts";
  import { throttledLogState } from "./throttled-state.svelte.ts";

  const app = useApp();
  const { lab, preferences, screen } = app;
  const t = text.log;
  const OVERSCAN = 6;
  const TAIL_COLUMNS = 3;
  /** Without the list of entries, there is room to enlarge this many lanes. */
  const LARGE_LANES_MAX = 3;
  const id = $props.id();

  let scroller = $state<HTMLDivElement>();
  let left = $state(0);
  let width = $state(800);
  let following = $state(true);

  const picture = throttledLogState(app);
  const columns = $derived(picture.state === null ? { first: 1, last: 0 } : columnsOf(picture.state));
  const empty = $derived(columns.last < columns.first);
  const total = $derived((columns.last - columns.first + 1 + TAIL_COLUMNS) * CELL_PITCH);
  /**
   * While following, compute the scroll position before the browser scrolls, so that the cells are rendered only once.
   */
  const start = $derived(following ? Math.max(0, total + HEAD_WIDTH - width) : left);
  const from = $derived(columns.first + Math.max(0, Math.floor(start / CELL_PITCH) - (following ? 1 : OVERSCAN)));
  const to = $derived(
    Math.min(columns.last, columns.first + Math.ceil((start + width - HEAD_WIDTH) / CELL_PITCH) + OVERSCAN),
  );
  /** Every index is labeled as long as its digits fit over a cell, except where the lanes' names would cut it. */
  const heads = $derived(
    Array.from({ length: Math.max(0, to - from + 1) }, (_, at) => from + at).filter(
      (index) => (to <= FITTING_INDEX_MAX || index % 5 === 0) && (index - columns.first) * CELL_PITCH >= start,
    ),
  );
  const entrySelection = $derived(screen.selection?.kind === "entry" ? screen.selection : null);
  const leader = $derived(lab.clusterStatus?.leader ?? null);
  // The leader is not moved to the top, so that lanes do not jump after an election.
  const lanes = $derived(
    (picture.state?.members ?? []).map((member) => {
      const log = picture.state?.logs.find((one) => one.host === member.host);
      const progress =
        leader?.host === member.host ? undefined : leader?.raft?.progress.find((one) => one.id === member.id);
      return { member, log, progress, cells: cellsOf(log, commitOf(member), from, to) };
    }),
  );

  $effect(() => lab.readLogs());

  // While following, scroll to the end when entries arrive.
  $effect(() => {
    void total;
    void width;
    if (untrack(() => following) && scroller !== undefined) scroller.scrollLeft = total;
  });

  $effect(() => {
    const jump = screen.jump;
    if (jump === null || scroller === undefined) return;
    if (Number.isFinite(jump.index)) untrack(() => void show(jump.index));
    else follow();
    screen.jump = null;
  });

  async function show(index: number): Promise<void> {
    following = false;
    const wanted = Math.min(columns.last, Math.max(columns.first, index));
    await tick();
    if (scroller !== undefined) scroller.scrollLeft = (wanted - columns.first) * CELL_PITCH - (width - HEAD_WIDTH) / 2;
    const host = entrySelection?.host ?? leader?.host ?? lab.members[0]?.host ?? "";
    select(host, wanted);
    requestAnimationFrame(() => scroller?.focus());
  }

  function select(host: string, index: number): void {
    const log = lab.state?.logs.find((one) => one.host === host);
    const entry =
      log === undefined
        ? undefined
        : (entryAt(log.entries, index) ?? log.overwritten.findLast((one) => one.index === index));
    screen.selection = { kind: "entry", host, index, entry: entry ?? null };
  }

  function onscroll(event: Event): void {
    // The last scroll event can fire after unmount, when `scroller` is no longer set.
    const pane = event.currentTarget as HTMLElement;
    left = pane.scrollLeft;
    following = left + pane.clientWidth - HEAD_WIDTH >= total - 2 * CELL_PITCH;
  }

  function follow(): void {
    following = true;
    if (scroller !== undefined) scroller.scrollLeft = total;
  }

  function reveal(index: number): void {
    if (scroller === undefined) return;
    const x = (index - columns.first) * CELL_PITCH;
    if (x < scroller.scrollLeft) scroller.scrollLeft = x - CELL_PITCH;
    else if (x + CELL_PITCH > scroller.scrollLeft + width - HEAD_WIDTH)
      scroller.scrollLeft = x - width + HEAD_WIDTH + 2 * CELL_PITCH;
  }

  function toKey(): void {
    const entry = entrySelection?.entry;
    const key = entry === null || entry === undefined ? "" : storeKeyOf(entry);
    if (key === "") return;
    preferences.set("view", "keys");
    screen.selection = { kind: "key", key: base64OfText(key) };
  }

  function onkeydown(event: KeyboardEvent): void {
    if (empty) return;
    const hosts = lab.members.map((member) => member.host);
    const lane = Math.max(0, hosts.indexOf(entrySelection?.host ?? leader?.host ?? ""));
    const index = entrySelection?.index ?? columns.last;
    const page = Math.max(1, Math.floor((width - HEAD_WIDTH) / CELL_PITCH) - 1);
    const moves: Record<string, readonly [number, number]> = {
      ArrowRight: [lane, index + 1],
      ArrowLeft: [lane, index - 1],
      ArrowDown: [lane + 1, index],
      ArrowUp: [lane - 1, index],
      PageDown: [lane, index + page],
      PageUp: [lane, index - page],
      Home: [lane, columns.first],
      End: [lane, columns.last],
    };
    if (event.key === "Enter") {
      event.preventDefault();
      toKey();
      return;
    }
    const move = moves[event.key];
    if (move === undefined) return;
    event.preventDefault();
    const host = hosts[Math.min(hosts.length - 1, Math.max(0, move[0]))] ?? "";
    const wanted = Math.min(columns.last, Math.max(columns.first, move[1]));
    select(host, wanted);
    reveal(wanted);
    if (event.key === "End") follow();
  }
</script>

<section class="view" aria-label={text.views.log} data-testid="log">
  <div class="pane-head">
    <h1>{text.views.log}</h1>
    {#if screen.shows("toolbar")}
      {#if !empty}<span class="count">{t.entries(columns.last)}, {t.window(columns.first)}</span>{/if}
      <span class="grow"></span>
      <button class="btn" aria-pressed={following} disabled={empty} onclick={follow}>
        <Icon name="follow" size={14} />{t.follow}
      </button>
      <button class="btn" disabled={empty} onclick={() => jumpAction(app).run()}>{t.jump}</button>
    {/if}
  </div>
  {#if lab.state === null}
    <Empty title={lab.sentence.first} hint={lab.sentence.rest} />
  {:else if lab.bare}
    <NoEtcd />
  {:else if empty}
    <Empty title={t.empty} hint={t.emptyHint} command={t.emptyCommand} />
  {:else}
    <div
      class={[
        "scroll lanes",
        {
          large: !screen.shows("entry-list") && lanes.length <= LARGE_LANES_MAX,
          chosen: entrySelection !== null && entrySelection.index >= from && entrySelection.index <= to,
        },
      ]}
      role="grid"
      tabindex="0"
      aria-label={t.grid}
      aria-colcount={columns.last - columns.first + 2}
      aria-rowcount={lanes.length}
      aria-activedescendant={
        entrySelection !== null && entrySelection.index >= from && entrySelection.index <= to
          ? `${id}-${entrySelection.host}-${entrySelection.index}`
          : undefined
      }
      bind:this={scroller}
      bind:clientWidth={width}
      {onscroll}
      {onkeydown}
    >
      <div class="all" role="presentation" style:width="{total + HEAD_WIDTH}px">
        <div class="heads" aria-hidden="true" data-label={t.columns.index}>
          {#each heads as index (index)}
            <i style:left="{HEAD_WIDTH + (index - columns.first) * CELL_PITCH}px">
              {count(index)}
            </i>
          {/each}
        </div>
        {#each lanes as { member, log, progress, cells } (member.host)}
          <Lane
            {member}
            {log}
            {progress}
            {cells}
            {columns}
            {from}
            {to}
            {id}
            selected={entrySelection}
            onselect={(index) => select(member.host, index)}
          />
        {/each}
      </div>
    </div>
    <LogLegend />
    <!-- In step mode, show the held messages, so that the effect of each on the logs is visible. -->
    {#if lab.mail.stepping && screen.shows("step-queue")}
      <StepQueue />
    {:else if screen.shows("entry-list")}
      <EntryList onselect={select} />
    {/if}
  {/if}
</section>

<style>
  .view {
    container: log / size;
  }
  .lanes {
    flex: none;
    max-height: 62%;
    padding-bottom: var(--s2);
    position: relative;
    overflow-y: auto;
  }
  .view > :global(section) {
    flex-grow: 1;
    max-height: none;
  }
  .large {
    zoom: 1.25;
  }
  .lanes:focus-visible {
    box-shadow: none;
    outline: 2px solid var(--accent);
    outline-offset: -2px;
    border-radius: 0;
  }
  /* The selected cell indicates the focus. */
  .lanes.chosen:focus-visible {
    outline-color: transparent;
  }
  .all {
    position: relative;
  }
  .heads {
    position: relative;
    height: 22px;
    color: var(--ink-3);
    font-size: 10px;
    line-height: 20px;
  }
  .heads::before {
    content: attr(data-label);
    padding-left: var(--s4);
    position: sticky;
    left: 0;
    z-index: 1;
    display: block;
    width: 122px;
    height: 22px;
    background: var(--background);
  }
  .heads i {
    position: absolute;
    top: 0;
    font-style: normal;
    width: 60px;
    margin-left: -20px;
    text-align: center;
  }
</style>
