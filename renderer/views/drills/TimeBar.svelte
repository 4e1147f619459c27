<!--
  A drill attempt on a time axis: outages, commands, hints and passed checks. The debrief also lists them as text.
-->
<script lang="ts">
  import type { DrillLine, DrillReport } from "../../../core/contract/drills/state.ts";
  import { span } from "../../derive/format.ts";
  import { drillsText } from "../../text/drills.ts";

  const { report }: { report: DrillReport } = $props();
  const t = drillsText.debrief;
  const all = $derived(Math.max(1, report.endedAt - report.startedAt));
  const at = (when: number): number => Math.min(100, Math.max(0, ((when - report.startedAt) / all) * 100));
  const marks = $derived(report.timeline.filter(({ kind }) => MARKED.includes(kind)));
  const MARKED: readonly DrillLine["kind"][] = ["command", "check", "danger", "hint"];
</script>

<figure aria-label={t.bar} data-testid="debrief-bar">
  <div class="track">
    {#each report.rto?.outages ?? [] as one, index (index)}
      {const from = $derived(at(one.from))}
      <i
        class="outage"
        style:left="{from}%"
        style:width="{Math.max(0.4, at(one.to ?? report.endedAt) - from)}%"
        title="{t.kinds.outage}: {one.error}"
      ></i>
    {/each}
    {#each marks as line, index (index)}
      <i class={line.kind} style:left="{at(line.at)}%" title="+{span(line.at - report.startedAt)} {line.text}"></i>
    {/each}
  </div>
  <figcaption class="micro faint">
    <span>00:00</span>
    {#each MARKED.filter((kind) => marks.some((line) => line.kind === kind)) as kind (kind)}
      <span>
        <i class={kind}></i>
        {t.kinds[kind]}
      </span>
    {/each}
    {#if (report.rto?.outages.length ?? 0) > 0}
      <span><i class="outage"></i> {t.kinds.outage}</span>
    {/if}
    <span>{t.gradedAt(span(all))}</span>
  </figcaption>
</figure>

<style>
  figure {
    display: grid;
    gap: var(--s1);
  }
  .track {
    position: relative;
    height: 28px;
    border-bottom: 2px solid var(--track);
  }
  .track i {
    position: absolute;
    bottom: -2px;
    width: 3px;
    height: 12px;
    margin-left: -1px;
    background: currentColor;
    border-radius: 1px;
  }
  .track .check {
    height: 24px;
  }
  .track .danger,
  .track .hint {
    height: 18px;
  }
  .track .outage {
    height: 8px;
    margin: 0;
    border-radius: 0;
  }
  figcaption {
    display: flex;
    justify-content: space-between;
    gap: var(--s3);
  }
  figcaption i {
    display: inline-block;
    width: 3px;
    height: 9px;
    background: currentColor;
  }
  figcaption .outage {
    width: 9px;
    height: 5px;
  }
  .command {
    color: var(--ink-3);
  }
  .check {
    color: var(--good);
  }
  .danger,
  .outage {
    color: var(--bad);
  }
  .hint {
    color: var(--accent);
  }
  @media (forced-colors: active) {
    i {
      forced-color-adjust: none;
    }
  }
</style>
