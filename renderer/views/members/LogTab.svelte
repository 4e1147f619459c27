<!-- The member's process log, live and newest first, filtered by level and text. -->
<script lang="ts">
  import { LOG_LINES_MAX, type LogLevel, type LogLineView } from "../../../core/contract/members/page.ts";
  import { clockMs, zone } from "../../derive/format.ts";
  import Empty from "../../parts/Empty.svelte";
  import Loading from "../../parts/Loading.svelte";
  import Segments from "../../parts/Segments.svelte";
  import VirtualList from "../../parts/VirtualList.svelte";
  import { useApp } from "../../state/app.svelte.ts";
  import { text } from "../../text/index.ts";

  const { host }: { host: string } = $props();
  const { lab } = useApp();
  const t = text.member.log;
  type Least = keyof typeof t.levels;
  const KEPT_MAX = LOG_LINES_MAX * 2;
  const weight: Record<LogLevel, number> = { debug: 0, other: 1, info: 1, warn: 2, error: 3, fatal: 4 };
  const least: Record<Least, number> = { all: 0, info: 1, warn: 2, error: 3 };
  const tone: Record<LogLevel, string> = {
    debug: "faint",
    info: "muted",
    other: "muted",
    warn: "warn",
    error: "bad",
    fatal: "bad",
  };

  let lines = $state.raw<readonly LogLineView[]>([]);
  let status = $state<"loading" | "ready" | "failed">("loading");
  let failure = $state("");
  let missed = $state(0);
  let older = $state(false);
  let level = $state<Least>("all");
  let words = $state("");
  let chosen = $state<number | null>(null);

  async function load(): Promise<void> {
    try {
      const answer = await lab.call("member.log", { host, limit: LOG_LINES_MAX });
      lines = answer.lines;
      older = answer.more;
      status = "ready";
    } catch (error) {
      status = "failed";
      failure = error instanceof Error ? error.message : String(error);
    }
  }

  lab.whileConnected(
    () => {
      const stopLooking = lab.look("journal", host);
      const stop = lab.on("journal", (change) => {
        if (change.host !== host) return;
        const last = lines.at(-1)?.id ?? 0;
        lines = [...lines, ...change.lines.filter((line) => line.id > last)].slice(-KEPT_MAX);
        missed += change.missed;
      });
      void load();
      return () => {
        stop();
        stopLooking();
      };
    },
    () => host,
  );

  const shown = $derived.by(() => {
    const wanted = words.toLowerCase();
    return lines
      .filter(
        (line) =>
          weight[line.level] >= least[level] &&
          (wanted === "" || `${line.message} ${line.detail}`.toLowerCase().includes(wanted)),
      )
      .toReversed();
  });
  const detail = $derived(lines.find((line) => line.id === chosen));
  const levels = Object.entries(t.levels) as readonly (readonly [Least, string])[];
  const named = $derived(zone(lines[0]?.at ?? Date.now()));
</script>

<div class="bar">
  <Segments label={t.level} choices={levels} value={level} onchange={(one) => (level = one)} />
  <input
    class="field"
    type="search"
    aria-label={t.filter}
    placeholder={t.filter}
    bind:value={words}
    data-testid="log-filter"
  />
  <span class="faint small nowrap" data-testid="log-count">
    {t.shown(shown.length, lines.length)}{older ? `, ${t.older}` : ""}{missed > 0 ? `, ${t.missed(missed)}` : ""}
  </span>
  <span class="faint small nowrap">{t.zone(named)}</span>
</div>
{#if status === "failed"}
  <Empty title={text.member.failed} hint={failure}>
    <button class="btn" onclick={() => void load()}>{text.member.again}</button>
  </Empty>
{:else if status === "loading"}
  <Loading title={text.member.loading} />
{:else if lines.length === 0}
  <Empty title={t.empty} hint={t.emptyHint} command={t.emptyCommand} />
{:else if shown.length === 0}
  <Empty title={t.nothing}>
    <button class="btn" onclick={() => ((words = ""), (level = "all"))}>{t.clear}</button>
  </Empty>
{:else}
  <VirtualList
    items={shown}
    keyOf={(line) => line.id}
    label={t.label}
    selected={chosen}
    anchorTop
    testid="log-lines"
    onchoose={(line) => (chosen = line.id)}
  >
    {#snippet row(line)}
      <span class="when mono faint">{clockMs(line.at, named)}</span>
      <span class="level {tone[line.level]}">{line.level === "other" ? "" : line.level}</span>
      <span class="words cut">
        <span class={line.level === "error" || line.level === "fatal" ? "bad" : line.level === "warn" ? "warn" : ""}>
          {line.message}
        </span>
        <span class="faint mono">{line.detail}</span>
      </span>
    {/snippet}
  </VirtualList>
  {#if detail !== undefined}
    <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
    <div class="scroll detail small" tabindex="0" role="region" aria-label={t.detail} data-testid="log-detail">
      <b class="strong">{detail.message}</b>
      <pre>{detail.detail.replaceAll("  ", "\n")}</pre>
    </div>
  {/if}
{/if}

<style>
  .bar {
    display: flex;
    align-items: center;
    gap: var(--s3);
    padding: 0 var(--s4) var(--s2);
    border-bottom: 1px solid var(--line);
    flex: none;
  }
  .field {
    width: 220px;
    flex: 0 1 220px;
  }
  .when {
    flex: 0 0 112px;
    padding-left: 14px;
    font-size: 11px;
  }
  .level {
    flex: 0 0 46px;
    font-size: var(--t-small);
  }
  .words {
    flex: 1;
    font-size: var(--t-small);
    padding-right: var(--s3);
  }
  .detail {
    flex: 0 1 auto;
    max-height: 40%;
    border-top: 1px solid var(--line-strong);
    background: var(--surface);
    padding: var(--s2) var(--s4);
  }
  pre {
    white-space: pre-wrap;
    overflow-wrap: anywhere;
    line-height: 17px;
    color: var(--ink-2);
  }
</style>
