<!-- The legend of the log view. -->
<script lang="ts">
  import { text } from "../../text/index.ts";
  import Term from "../../glossary/Term.svelte";
  import { termClass } from "../../derive/member-display.ts";
  import { useApp } from "../../state/app.svelte.ts";
  import { PLAIN_TERM } from "./lanes.ts";

  const { lab, screen } = useApp();
  const t = text.log.legend;
  /** The swatches have the color of the newest cells. */
  const term = $derived(screen.shows("terms") ? (lab.clusterStatus?.term ?? PLAIN_TERM) : PLAIN_TERM);
</script>

<div class="legend {termClass(term)}">
  <span>
    {#if screen.shows("terms")}<Term id="term" label={t.term} />{:else}<Term id="raft-log" label={t.entry} />{/if}
  </span>
  {#if screen.shows("legend-committed")}
    <span><i class="solid"></i><Term id="commit-index" label={t.solid} focusable={false} /></span>
  {/if}
  {#if screen.shows("legend-uncommitted")}
    <span><i class="dashed"></i><Term id="wal" label={t.dashed} /></span>
  {/if}
  {#if screen.shows("legend-unwritten")}
    <span><i class="open"></i>{t.open}</span>
  {/if}
  {#if screen.shows("legend-overwritten")}
    <span><i class="hatched"></i>{t.hatched}</span>
  {/if}
  {#if screen.shows("progress")}
    <span><b class="match"></b><Term id="match-index" label={t.match} /></span>
    <span><b class="next"></b><Term id="next-index" label={t.next} /></span>
  {/if}
  {#if screen.shows("commit")}
    <span><b class="line"></b><Term id="commit-index" label={t.commit} /></span>
  {/if}
  {#if screen.shows("applied")}
    <span><b class="check"></b><Term id="applied-index" label={t.applied} /></span>
  {/if}
</div>

<style>
  .legend {
    display: flex;
    flex-wrap: wrap;
    gap: 0 var(--s4);
    padding: 6px var(--s4);
    font-size: var(--t-micro);
    color: var(--ink-3);
    border-top: 1px solid var(--line);
    border-bottom: 1px solid var(--line);
    flex: none;
  }
  @container log (max-height: 480px) {
    .legend {
      padding-block: 2px;
      line-height: 16px;
      gap: 0 var(--s3);
    }
  }
  span {
    display: inline-flex;
    align-items: center;
    gap: 6px;
    white-space: nowrap;
  }
  i {
    width: 12px;
    height: 12px;
    border-radius: 2px;
    border: 1px solid var(--tc-line);
  }
  .solid {
    background: var(--tc);
  }
  .dashed {
    border-style: dashed;
    background: color-mix(in srgb, var(--tc) 28%, transparent);
  }
  .open {
    border-style: dashed;
  }
  .hatched {
    border-color: var(--line-strong);
    background: repeating-linear-gradient(135deg, var(--ink-3) 0 1px, transparent 1px 4px);
  }
  .match {
    width: 6px;
    height: 6px;
    border-radius: 50%;
    background: currentColor;
  }
  .next {
    border: 4px solid transparent;
    border-top: 0;
    border-bottom: 6px solid currentColor;
  }
  .line {
    width: 18px;
    border-top: 2px solid var(--ink);
  }
  .check {
    width: 5px;
    height: 9px;
    border: solid var(--ink);
    border-width: 0 1.5px 1.5px 0;
    rotate: 45deg;
  }
</style>
