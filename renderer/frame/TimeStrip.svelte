<!--
  A time axis with terms (color and number), faults (red lines below) and events (ticks above). It is also a slider that
  rewinds the whole UI, by pointer or keyboard. While the past is displayed, it names the commands and faults. A period in
  which the lab was closed is only a break in the axis.
-->
<script lang="ts">
  import { roughDuration } from "../../core/base/text/duration.ts";
  import { foldEvents } from "../derive/fold-events.ts";
  import { elapsed } from "../derive/elapsed.ts";
  import { clock, clockMinute, span as spanOf } from "../derive/format.ts";
  import { termClass } from "../derive/member-display.ts";
  import Icon from "../parts/Icon.svelte";
  import { rewindAction, saveRecordingAction } from "../rewind/actions.ts";
  import { useApp } from "../state/app.svelte.ts";
  import { SPEEDS } from "../state/rewind.svelte.ts";
  import { text } from "../text/index.ts";
  import { savingText } from "../text/saving.ts";

  /** `inReplay`: in a saved replay, which has no live lab and saves no recording. */
  const { inReplay = false }: { inReplay?: boolean } = $props();
  const app = useApp();
  const { lab, rewind } = app;

  const RANGE_MS_MAX = 15 * 60_000;
  const RANGE_MS_MIN = 10_000;
  const TICKS_MAX = 160;
  /** Dragging beyond this fraction of the strip returns to live. */
  const LIVE_SHARE = 0.995;
  /** A mark with less room than this fraction of the strip has its name only in a tooltip. */
  const NAMED_SHARE = 0.035;
  const t = text.strip;
  const marked = new Set(["election", "leader", "process", "fault", "snapshot", "alarm", "membership"]);

  const past = $derived(lab.past !== null || rewind.at !== null);
  const file = $derived(rewind.axis);
  const time = $derived(rewind.time);
  /** All known events, including those after the displayed time. */
  const timeline = $derived(lab.present?.timeline ?? []);
  const events = $derived(file !== null ? file.events : past ? [...timeline].sort((a, b) => a.at - b.at) : lab.events);
  const terms = $derived(file !== null ? file.terms : lab.terms);
  const faults = $derived(file !== null ? file.faults : lab.faultSpans);

  // The strip ends at the present while the lab is live, and advances as updates arrive. Otherwise its end stays in
  // place, except that it grows in small steps while the user rewinds.
  const newest = $derived(Math.max(events.at(-1)?.at ?? 0, terms.at(-1)?.at ?? 0));
  const to = $derived(
    file !== null
      ? rewind.to
      : past
        ? Math.max(rewind.to, rewind.at ?? 0)
        : lab.connected
          ? Math.max(lab.updatedAt, newest)
          : lab.seenAt,
  );
  const from = $derived.by(() => {
    if (file !== null) return Math.min(rewind.from, to - 1);
    const first = Math.min(events[0]?.at ?? to, terms[0]?.at ?? to, rewind.possible ? rewind.from : to);
    return Math.max(time.after(to, -RANGE_MS_MAX), Math.min(first, time.after(to, -RANGE_MS_MIN)));
  });
  const length = $derived(Math.max(1, time.between(from, to)));
  const share = (at: number): number => time.between(from, Math.min(to, Math.max(from, at))) / length;
  const breaks = $derived(time.closed.filter((period) => period.from > from && period.to <= to));
  const percent = (part: number): string => `${(part * 100).toFixed(3)}%`;

  const segments = $derived(
    terms
      .map((span, at) => ({ ...span, left: share(span.at), right: share(terms[at + 1]?.at ?? to) }))
      .filter((span) => span.right > span.left),
  );
  const strokes = $derived(
    faults
      .map((span) => ({ ...span, left: share(span.since), right: share(span.until ?? to) }))
      .filter((span) => span.right > 0),
  );
  const distinct = $derived(foldEvents(events).map(({ event }) => event));
  const ticks = $derived(
    distinct.filter((event) => marked.has(event.kind) && event.at >= from && event.at <= to).slice(-TICKS_MAX),
  );
  const moment = $derived(rewind.at ?? to);
  const marks = $derived(
    (past ? rewind.marks : []).map((mark, at, all) => ({
      ...mark,
      left: share(mark.at),
      width: share(all[at + 1]?.at ?? to) - share(mark.at),
    })),
  );
  const lastMark = $derived(marks.findLast(({ at }) => at <= moment));
  const head = $derived(past ? share(moment) : 1);
  const kept = $derived(rewind.possible ? share(rewind.from) : 1);
  const first = $derived(rewind.possible ? rewind.from : from);
  const words = $derived(
    !past
      ? t.now(lab.term)
      : file !== null
        ? t.of(clock(moment), spanOf(time.between(rewind.from, moment)))
        : t.then(clock(moment), elapsed(to - moment)),
  );

  /** @param width as a fraction of the strip */
  const termLabel = (term: number, width: number): string =>
    width > 0.07 ? text.cluster.termOf(term) : width > 0.018 ? String(term) : "";

  let bar: HTMLDivElement;
  let dragging = $state(false);

  function pointAt(event: PointerEvent): number {
    const box = bar.getBoundingClientRect();
    return (event.clientX - box.left) / Math.max(1, box.width);
  }

  function goTo(part: number): void {
    const at = time.after(from, part * length);
    if (part >= LIVE_SHARE && file === null) {
      if (past) rewind.goLive();
    } else void rewind.seek(at);
  }

  function onpointerdown(event: PointerEvent): void {
    if (event.button !== 0 || lab.state === null) return;
    bar.setPointerCapture(event.pointerId);
    bar.focus();
    rewind.pause();
    const markAt = (event.target as HTMLElement).dataset["at"];
    dragging = markAt === undefined;
    if (dragging) goTo(pointAt(event));
    else void rewind.seek(Number(markAt));
    event.preventDefault();
  }

  function onpointermove(event: PointerEvent): void {
    if (dragging) goTo(Math.max(0, pointAt(event)));
  }

  function toEvent(step: 1 | -1): void {
    const times = [...ticks, ...rewind.marks]
      .map(({ at }) => at)
      .filter((at) => (step > 0 ? at > moment + 1 : at < moment - 1))
      .sort((a, b) => a - b);
    const next = step > 0 ? times[0] : times.at(-1);
    if (next !== undefined) void rewind.seek(next);
    else if (step > 0 && past && file === null) rewind.goLive();
  }

  function move(by: number): void {
    if (by > 0 && !past) return;
    const at = time.after(moment, by);
    if (file === null && at >= to) rewind.goLive();
    else void rewind.seek(at);
  }

  function onkeydown(event: KeyboardEvent): void {
    const step = event.shiftKey ? 10_000 : 1000;
    const does: Readonly<Record<string, () => void>> = {
      ArrowLeft: () => move(-step),
      ArrowDown: () => move(-step),
      ArrowRight: () => move(step),
      ArrowUp: () => move(step),
      PageDown: () => move(-30_000),
      PageUp: () => move(30_000),
      Home: () => void rewind.seek(first),
      End: () => (file !== null ? void rewind.seek(to) : past ? rewind.goLive() : undefined),
      ",": () => toEvent(-1),
      ".": () => toEvent(1),
      " ": () => (past ? rewind.toggle() : undefined),
    };
    const run = does[event.key];
    if (run === undefined || event.ctrlKey || event.metaKey || event.altKey) return;
    event.preventDefault();
    run();
  }

  /** Focuses the slider, so that the arrow keys move through time. */
  function begin(): void {
    rewindAction(app).run();
    bar.focus();
  }
</script>

<section
  class={["strip", { stale: !lab.connected && !past, past, "in-replay": inReplay }]}
  data-pane="time"
  aria-label={t.name}
>
  <div
    class="scrub"
    bind:this={bar}
    role="slider"
    tabindex="0"
    aria-label={t.label}
    aria-valuemin={0}
    aria-valuemax={Math.max(1, Math.round(time.between(first, to) / 1000))}
    aria-valuenow={Math.max(0, Math.round(time.between(first, moment) / 1000))}
    aria-valuetext={lastMark?.at === moment ? `${lastMark.text}: ${words}` : words}
    title={t.hint}
    data-testid="scrub"
    {onpointerdown}
    {onpointermove}
    onpointerup={() => (dragging = false)}
    onpointercancel={() => (dragging = false)}
    {onkeydown}
  >
    <span class="terms">
      {#each segments as span (`${span.term} ${span.led} ${span.at}`)}
        <i
          class={span.led ? termClass(span.term) : "unled"}
          style:left={percent(span.left)}
          style:width={percent(span.right - span.left)}
          title="{text.cluster.termOf(span.term)}{span.led ? '' : `, ${t.noLeader}`}"
        >
          {span.led ? termLabel(span.term, span.right - span.left) : ""}
        </i>
      {/each}
      {#if past}<i class="later" style:left={percent(head)}></i>{/if}
    </span>
    {#each breaks as period (period.to)}
      <i
        class="break"
        style:left={percent(share(period.to))}
        title={t.closed(roughDuration(period.to - period.from))}
        data-testid="time-break"
      ></i>
    {/each}
    {#each ticks as event (event.id)}
      <i
        class="tick {event.tone}"
        style:left={percent(share(event.at))}
        title="{clock(event.at)} {event.host} {event.text}"
      ></i>
    {/each}
    {#each marks as mark, at (at)}
      <i
        class={["mark", mark.kind, { reached: mark === lastMark }]}
        style:left={percent(mark.left)}
        style:max-width={percent(mark.width)}
        title="{clock(mark.at)} {mark.text}"
        data-at={mark.at}
        data-testid="time-mark"
      >
        {mark.width >= NAMED_SHARE ? mark.text : ""}
      </i>
    {/each}
    {#each strokes as span (`${span.id} ${span.since}`)}
      <i
        class="stroke"
        style:left={percent(span.left)}
        style:width={percent(Math.max(0.002, span.right - span.left))}
      ></i>
    {/each}
    {#if kept > 0.002 && kept < 1}<i class="unkept" style:width={percent(kept)}></i>{/if}
    <i class="head" style:left={percent(head)}></i>
  </div>
  {#if past}
    <button
      class="btn icon"
      aria-label={rewind.playing ? text.rewind.pause : text.rewind.play}
      data-testid="rewind-play"
      onclick={() => rewind.toggle()}
    >
      <Icon name={rewind.playing ? "pause" : "play"} size={14} />
    </button>
    <select class="field" aria-label={text.rewind.speed} data-testid="rewind-speed" bind:value={rewind.speed}>
      {#each SPEEDS as speed (speed)}<option value={speed}>{text.rewind.speedOf(speed)}</option>{/each}
    </select>
    {#if !inReplay}
      <button
        class="btn"
        aria-label={savingText.title}
        title={savingText.title}
        data-testid="rewind-save"
        onclick={() => saveRecordingAction(app, "replay").run()}
      >
        <Icon name="save" size={14} />
      </button>
    {/if}
  {:else}
    <button
      class="btn quiet"
      disabled={(rewindAction(app).blocked ?? "") !== ""}
      title="{text.rewind.beginLong} (R)"
      data-testid="rewind"
      onclick={begin}
    >
      <Icon name="rewind" size={14} />{text.rewind.begin}
    </button>
  {/if}
  {#if inReplay}
    <span class="mono muted nowrap" data-testid="replay-time">
      {spanOf(time.between(from, moment))} / {spanOf(time.between(from, to))}
    </span>
  {:else}
    <span class="live small strong {lab.connected ? 'good' : past ? 'warn' : 'bad'}" data-testid="live">
      {lab.connected ? t.live : t.notLive}
    </span>
    <time class="mono faint">{lab.state === null ? "" : lab.connected ? clockMinute(moment) : clock(moment)}</time>
  {/if}
</section>

<style>
  .strip {
    display: flex;
    align-items: center;
    gap: var(--s2);
    padding: 0 var(--s3) 0 var(--s4);
    border-bottom: 1px solid var(--line);
    background: var(--surface);
    font-size: var(--t-small);
    min-width: 0;
  }
  .strip.past:not(.in-replay) {
    background: var(--warn-soft);
  }
  .scrub {
    position: relative;
    flex: 1;
    height: 35px;
    min-width: 0;
    margin-right: var(--s2);
    touch-action: none;
    cursor: ew-resize;
  }
  .scrub:focus-visible {
    box-shadow: inset 0 0 0 2px var(--accent);
    border-radius: var(--radius-s);
  }
  i {
    font-style: normal;
    position: absolute;
  }
  .terms {
    position: absolute;
    inset: 12px 0 auto;
    height: 12px;
    border-radius: 3px;
    overflow: hidden;
    background: var(--track);
  }
  .terms i {
    top: 0;
    bottom: 0;
    font: 600 10px/12px var(--sans);
    padding-left: 5px;
    overflow: hidden;
    background: var(--tc);
    color: var(--tc-ink);
    border-right: 1px solid var(--surface);
  }
  .terms i.unled {
    background: var(--track);
  }
  .terms i.later {
    right: 0;
    padding: 0;
    border: 0;
    background: var(--surface);
    opacity: 0.55;
  }
  .break {
    top: 9px;
    width: 6px;
    height: 18px;
    margin-left: -3px;
    border-inline: 1px solid var(--ink-2);
    background: var(--surface);
    transform: skewX(-15deg);
  }
  .stale .terms {
    filter: grayscale(1) opacity(0.6);
  }
  .tick {
    top: 6px;
    width: 1px;
    height: 4px;
    background: var(--ink-3);
  }
  .tick.bad {
    top: 3px;
    width: 2px;
    height: 7px;
    background: var(--bad);
  }
  .tick.warn {
    top: 4px;
    height: 6px;
    background: var(--warn);
  }
  .stroke {
    top: 27px;
    height: 2px;
    background: var(--bad);
    border-radius: 1px;
  }
  /* The names of the marks take the top row. */
  .past :is(.terms, .tick, .stroke, .break) {
    translate: 0 6px;
  }
  .past .tick {
    top: 8px;
    height: 4px;
  }
  .mark {
    top: 1px;
    height: 17px;
    padding-left: 3px;
    border-left: 1.5px solid;
    overflow: hidden;
    font: 500 var(--t-micro) / 13px var(--sans);
    text-overflow: ellipsis;
    white-space: nowrap;
    color: var(--ink-2);
    cursor: pointer;
  }
  .mark.fault {
    color: var(--bad);
  }
  .mark.undo {
    color: var(--good);
  }
  .mark:is(.reached, :hover) {
    text-decoration: underline;
  }
  .past .head {
    top: 15px;
    bottom: 1px;
    pointer-events: none;
  }
  .unkept {
    left: 0;
    bottom: 1px;
    height: 2px;
    background: repeating-linear-gradient(90deg, var(--line-strong) 0 2px, transparent 2px 6px);
  }
  .head {
    margin-left: -1px;
    top: 4px;
    bottom: 3px;
    width: 2px;
    background: var(--accent);
    border-radius: 1px;
  }
  .head::before {
    content: "";
    position: absolute;
    top: -1px;
    left: -4px;
    width: 10px;
    height: 10px;
    border-radius: 50%;
    background: var(--accent);
    border: 2px solid var(--surface);
  }
  .past .head,
  .past .head::before {
    background: var(--warn);
  }
  .stale .head,
  .stale .head::before {
    background: var(--ink-3);
  }
  .btn {
    height: 24px;
  }
  .btn.icon {
    width: 28px;
  }
  .field {
    height: 24px;
    padding: 0 4px;
    background: var(--raised);
  }
  .live {
    min-width: 52px;
    text-align: right;
    white-space: nowrap;
    flex: none;
  }
  time {
    flex: none;
    padding-right: var(--s1);
  }
</style>
