<!-- A chart for each of the member's metrics over the last minutes. -->
<script lang="ts">
  import type { MeterSample } from "../../../core/contract/members/page.ts";
  import { count, milliseconds, size } from "../../derive/format.ts";
  import Empty from "../../parts/Empty.svelte";
  import Loading from "../../parts/Loading.svelte";
  import LineChart, { type Line } from "../../parts/LineChart.svelte";
  import { useApp } from "../../state/app.svelte.ts";
  import { text } from "../../text/index.ts";
  import type { GlossaryId } from "../../../core/contract/glossary/terms.ts";

  const { host }: { host: string } = $props();
  const { lab, meters } = useApp();
  const t = text.member;
  /** A longer gap between samples means that the member was down, and interrupts the line. */
  const GAP_MS = 5000;
  const TERMS: Readonly<Record<string, GlossaryId>> = {
    committed: "commit-index",
    fsync: "fsync",
    commit: "backend",
    db: "db-size",
    pending: "proposal",
  };

  lab.whileConnected(
    () => void meters.show(host),
    () => host,
  );

  const past = $derived(lab.past);
  const samples = $derived(
    past !== null
      ? (past.answers?.samples[host] ?? []).filter((one) => one.at <= past.at)
      : meters.host === host
        ? (meters.samples.value ?? [])
        : [],
  );
  const line = (name: string, read: (sample: MeterSample) => number): Line => ({
    name,
    points: samples.map((sample) => [sample.at, read(sample)] as const),
  });
  const peers = $derived([...new Set(samples.flatMap((sample) => Object.keys(sample.roundTripMs)))]);
  const rate = (n: number): string => (n < 10 ? n.toFixed(1) : count(n));

  const charts = $derived([
    { id: "committed", name: t.charts.committed, print: rate, lines: [line("", (one) => one.committed)] },
    { id: "fsync", name: t.charts.fsync, print: milliseconds, lines: [line("", (one) => one.fsyncMs)] },
    { id: "commit", name: t.charts.commit, print: milliseconds, lines: [line("", (one) => one.commitMs)] },
    {
      id: "trip",
      name: t.charts.roundTrip,
      print: milliseconds,
      lines: peers.map((id) => line(lab.named(id), (one) => one.roundTripMs[id] ?? -1)),
    },
    {
      id: "db",
      name: t.charts.db,
      print: size,
      lines: [line("", (one) => one.dbBytes), line(t.charts.dbUsed, (one) => one.dbBytesInUse)],
    },
    { id: "memory", name: t.charts.memory, print: size, lines: [line("", (one) => one.residentBytes)] },
    { id: "pending", name: t.charts.pending, print: count, lines: [line("", (one) => one.pending)] },
  ]);
</script>

{#if past !== null && samples.length === 0}
  <Empty title={t.chartNone} hint={text.rewind.laterHint} />
{:else if past === null && meters.samples.failure !== ""}
  <Empty title={t.failed} hint={meters.samples.failure}>
    <button class="btn" onclick={() => void meters.show(host)}>{t.again}</button>
  </Empty>
{:else if past === null && (meters.samples.value === null || meters.host !== host)}
  <Loading title={t.loading} />
{:else if samples.length === 0}
  <Empty title={t.chartEmpty} />
{:else}
  <div class="scroll charts" data-testid="charts">
    {#each charts as { id, name, print, lines } (id)}
      <LineChart
        {name}
        term={TERMS[id]}
        {print}
        {lines}
        gapMs={GAP_MS}
        none={id === "trip" && peers.length === 0 ? t.alone : t.chartQuiet}
        testid="chart-{id}"
      />
    {/each}
  </div>
{/if}

<style>
  .charts {
    flex: 1;
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(236px, 1fr));
    gap: var(--s3);
    padding: var(--s1) var(--s4) var(--s4);
    align-content: start;
  }
</style>
