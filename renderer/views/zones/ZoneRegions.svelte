<!-- The zones behind the hosts of a picture, and below them one line for the latency between each two. -->
<script lang="ts">
  import { LANES_MAX, statesOf, type ZoneLatency } from "../../derive/zones.ts";
  import { useApp } from "../../state/app.svelte.ts";
  import { zonesText as t } from "../../text/zones.ts";
  import { LANE_HEIGHT, type ZoneFrame } from "./frames.ts";
  import ZoneLabel from "./ZoneLabel.svelte";

  const { frames, latencies }: { frames: readonly ZoneFrame[]; latencies: readonly ZoneLatency[] } = $props();
  const { lab } = useApp();
  /** The shortest line that has room for the round-trip time too. */
  const LONG_LINE = 230;
  const bottom = $derived(Math.max(...frames.map(({ y, height }) => y + height)));
  const drawn = $derived(latencies.filter(({ lane }) => lane < LANES_MAX));

  /** Longer lines end farther out, so that the ends of two lines never meet. */
  function endOf(zone: string, lane: number, inward: 1 | -1): number {
    const { x, width } = frames.find((frame) => frame.zone === zone)!;
    return x + width / 2 + inward * (2 + 6 * (LANES_MAX - 1 - lane));
  }
</script>

{#each frames as { zone, x, y, width, height } (zone)}
  {const group = $derived(lab.hostGroups.find(({ name }) => name === zone) ?? { name: zone, hosts: [] })}
  {const states = $derived(statesOf(group, lab.faults))}
  <div
    class={["region", { framed: zone !== "", off: states.includes("off"), isolated: states.includes("isolated") }]}
    role="group"
    aria-label={t.region(zone, group.hosts)}
    data-testid={zone === "" ? undefined : `zone-${zone}`}
    style:left="{x}px"
    style:top="{y}px"
    style:width="{width}px"
    style:height="{height}px"
  >
    <ZoneLabel {group} />
  </div>
{/each}
<!-- The longest lines come first, so that they do not cross out the text of shorter lines. -->
{#each drawn.toReversed() as { zones, ms, lane } (zones.join(" "))}
  {const left = $derived(endOf(zones[0], lane, 1))}
  {const width = $derived(endOf(zones[1], lane, -1) - left)}
  <div
    class="latency"
    role="img"
    aria-label={t.latency.between(...zones, ms)}
    data-testid="latency-{zones.toSorted().join('+')}"
    style:left="{left}px"
    style:top="{bottom}px"
    style:width="{width}px"
    style:height="{LANE_HEIGHT * lane + 10}px"
  >
    <span title={t.latency.between(...zones, ms)}>{width < LONG_LINE ? t.latency.short(ms) : t.latency.long(ms)}</span>
  </div>
{/each}
{#if drawn.length < latencies.length}
  <p class="undrawn micro muted" style:top="{bottom + LANE_HEIGHT * LANES_MAX}px">
    {t.latency.notDrawn(latencies.length - drawn.length)}
  </p>
{/if}

<style>
  .region {
    position: absolute;
    border-radius: 12px;
  }
  .framed {
    background: var(--sunken);
    outline: 1px solid var(--line-strong);
    outline-offset: -1px;
  }
  .off {
    background: color-mix(in srgb, var(--bad-soft) 55%, var(--background));
    outline-color: var(--bad);
  }
  .isolated {
    outline: 2px dashed var(--bad);
  }
  .latency {
    position: absolute;
    border: 1px solid var(--ink-3);
    border-top: 0;
    border-radius: 0 0 6px 6px;
  }
  .latency span {
    position: absolute;
    z-index: 1;
    left: 50%;
    bottom: -7px;
    translate: -50% 0;
    padding: 0 var(--s1);
    font-size: var(--t-micro);
    line-height: 14px;
    white-space: nowrap;
    color: var(--ink-2);
    background: var(--background);
  }
  .undrawn {
    position: absolute;
    width: 100%;
    text-align: center;
  }
</style>
