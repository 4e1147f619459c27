<!-- The legend of the log view. -->
<script lang="ts">
  import { text } from "../../text/index.ts";
  import Term from "../../glossary/Term.svelte";
  const t = text.log.legend;
</script>

<div class="legend">
  <span><Term id="term" label={t.term} /></span>
  <span><i class="solid"></i><Term id="commit-index" label={t.solid} focusable={false} /></span>
  <span><i class="dashed"></i><Term id="wal" label={t.dashed} /></span>
  <span><i class="open"></i>{t.open}</span>
  <span><i class="hatched"></i>{t.hatched}</span>
  <span><b class="match"></b><Term id="match-index" label={t.match} /></span>
  <span><b class="next"></b><Term id="next-index" label={t.next} /></span>
  <span><Term id="commit-index" label={t.commit} /></span>
  <span><Term id="applied-index" label={t.applied} /></span>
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
    border: 1px solid var(--ink-3);
  }
  .solid {
    background: var(--ink-3);
  }
  .dashed {
    border-style: dashed;
    background: color-mix(in srgb, var(--ink-3) 28%, transparent);
  }
  .open {
    border-style: dashed;
  }
  .hatched {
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
</style>
