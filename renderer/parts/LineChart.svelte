<!-- A small time series chart with the current and maximum values. A negative value is a missing sample. -->
<script module lang="ts">
  export interface Line {
    /** "" for the chart's main line. */
    readonly name: string;
    readonly points: readonly (readonly [at: number, value: number])[];
  }
</script>

<script lang="ts">
  import { span } from "../derive/format.ts";
  import { text } from "../text/index.ts";
  import Term from "../glossary/Term.svelte";
  import type { GlossaryId } from "../../core/contract/glossary/terms.ts";

  interface Props {
    readonly name: string;
    readonly term: GlossaryId | undefined;
    readonly lines: readonly Line[];
    readonly print: (value: number) => string;
    readonly gapMs: number;
    /** Shown if no line has a value. */
    readonly none: string;
    readonly testid?: string;
  }
  const { name, term, lines, print, gapMs, none, testid = "" }: Props = $props();
  const t = text.member;
  const WIDTH = 240;
  const HEIGHT = 56;

  const measured = $derived(lines.flatMap((line) => line.points).filter(([, value]) => value >= 0));
  // The range includes missing samples, so that adjacent charts cover the same period.
  const from = $derived(Math.min(...lines.map((line) => line.points[0]?.[0] ?? Infinity)));
  const to = $derived(Math.max(...lines.map((line) => line.points.at(-1)?.[0] ?? -Infinity)));
  const most = $derived(Math.max(0, ...measured.map(([, value]) => value)));
  const top = $derived(most > 0 ? most * 1.1 : 1);
  const x = (at: number): number => (to > from ? ((at - from) / (to - from)) * WIDTH : WIDTH);
  const y = (value: number): number => HEIGHT - (value / top) * (HEIGHT - 2) - 1;
  const latest = (line: Line): number => line.points.findLast(([, value]) => value >= 0)?.[1] ?? -1;

  function path(line: Line): string {
    let out = "";
    let before = -Infinity;
    for (const [at, value] of line.points) {
      if (value < 0) continue;
      const place = `${x(at).toFixed(1)} ${y(value).toFixed(1)}`;
      // An isolated point is drawn as a zero-length line with round caps.
      out += at - before > gapMs ? `M${place}l0 0` : `L${place}`;
      before = at;
    }
    return out;
  }

  const words = $derived(
    lines.map((line) => (line.name === "" ? print(latest(line)) : `${line.name} ${print(latest(line))}`)).join(", "),
  );
</script>

<figure data-testid={testid}>
  <figcaption>
    <span class="muted cut"><Term id={term} label={name} /></span>
    {#if measured.length > 0}
      <b class="strong nowrap">
        {print(Math.max(0, latest(lines[0] ?? { name: "", points: [] })))}
      </b>
    {/if}
  </figcaption>
  {#if measured.length === 0}
    <p class="faint small none">{none}</p>
  {:else}
    <svg
      viewBox="0 0 {WIDTH} {HEIGHT}"
      preserveAspectRatio="none"
      role="img"
      aria-label={t.chartWords(name, words, print(most))}
    >
      <path class="base" d="M0 {HEIGHT - 1}H{WIDTH}" />
      {#each lines as line, at (line.name)}<path class="line l{at % 4}" d={path(line)} />{/each}
    </svg>
    <p class="micro faint foot">
      {#if lines.length === 1}<span>{t.span(span(to - from))}</span>{/if}
      {#each lines as line, at (line.name)}
        {#if line.name !== "" && latest(line) >= 0}
          <span class="key k{at % 4}">
            {line.name}
            {print(latest(line))}
          </span>
        {/if}
      {/each}
      <!-- With several named lines there is no space for the maximum. -->
      {#if lines.filter((line) => line.name !== "").length < 2}
        <span class="grow"></span
        ><span class="nowrap">
          {t.most(print(most))}
        </span>
      {/if}
    </p>
  {/if}
</figure>

<style>
  figure {
    border: 1px solid var(--line);
    border-radius: var(--radius);
    background: var(--surface);
    padding: var(--s2) var(--s3);
    min-width: 0;
    display: grid;
    gap: var(--s1);
    align-content: start;
  }
  figcaption {
    display: flex;
    justify-content: space-between;
    gap: var(--s2);
    font-size: var(--t-small);
  }
  svg {
    width: 100%;
    height: 56px;
    display: block;
    overflow: visible;
  }
  path {
    fill: none;
    vector-effect: non-scaling-stroke;
  }
  .base {
    stroke: var(--line);
  }
  .line {
    stroke-width: 1.5;
    stroke-linecap: round;
    stroke-linejoin: round;
  }
  .l0 {
    stroke: var(--series-0);
  }
  .l1 {
    stroke: var(--series-1);
    stroke-dasharray: 4 2;
  }
  .l2 {
    stroke: var(--series-2);
    stroke-dasharray: 1 3;
  }
  .l3 {
    stroke: var(--series-3);
    stroke-dasharray: 6 2 1 2;
  }
  .key::before {
    content: "";
    display: inline-block;
    width: 12px;
    margin-right: 4px;
    vertical-align: 3px;
    border-top: 2px solid var(--series-0);
  }
  .k1::before {
    border-top-style: dashed;
    border-color: var(--series-1);
  }
  .k2::before {
    border-top-style: dotted;
    border-color: var(--series-2);
  }
  .k3::before {
    border-top-style: dashed;
    border-color: var(--series-3);
  }
  .foot {
    display: flex;
    flex-wrap: wrap;
    gap: 0 var(--s2);
  }
  .none {
    height: 56px;
  }
</style>
