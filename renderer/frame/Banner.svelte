<!--
  Shown while the UI is not live (disconnected, rewound or showing a recording), with a way back where there is one.
-->
<script lang="ts">
  import Icon from "../parts/Icon.svelte";
  import { elapsed } from "../derive/elapsed.ts";
  import { clock } from "../derive/format.ts";
  import { useApp } from "../state/app.svelte.ts";
  import { text } from "../text/index.ts";

  const { lab, rewind } = useApp();
  const t = text.rewind;
  const past = $derived(lab.past);
  const facts = $derived(rewind.facts);
  const day = new Intl.DateTimeFormat("en-GB", { day: "numeric", month: "long", year: "numeric" });
</script>

{#if past !== null}
  <section class="banner then" aria-label={text.rewind.name} data-testid="then">
    <!-- Announced once, not again whenever the clock advances. -->
    <span class="unseen" role="status">{facts === null ? t.said : t.saidFile}</span>
    <Icon name={facts === null ? "rewind" : "timeline"} />
    <p>
      <b class="mark">{facts === null ? t.mark(clock(past.at)) : t.recording(clock(past.at))}</b>
      <span>
        {facts === null ? t.ago(elapsed(rewind.to - past.at)) : t.ofFile(facts.lab, day.format(past.at), facts.file)}
      </span>
      {#if facts !== null && facts.note !== ""}<span class="note">{facts.note}</span>{/if}
    </p>
    <span class="grow"></span>
    {#if rewind.busy}<span>{t.reading}</span>{/if}
    {#if facts === null}
      <button class="btn main" data-testid="go-live" onclick={() => rewind.goLive()}>{t.goLive} <kbd>R</kbd></button>
    {:else if rewind.closable}
      <button class="btn main" data-testid="close-recording" onclick={() => rewind.goLive()}>
        {t.close}
      </button>
    {/if}
  </section>
{:else if !lab.online && lab.state !== null}
  <div class="banner" role="alert" data-testid="disconnected">
    <Icon name="alarm" />
    <p>
      <b class="strong">{lab.reason === "refused" ? text.sentence.refused : text.banner.away}</b>
      {lab.reason === "refused" ? text.sentence.refusedRest : text.banner.awayRest(clock(lab.seenAt))}
    </p>
  </div>
{/if}

<style>
  .banner {
    grid-area: banner;
    display: flex;
    align-items: center;
    gap: var(--s2);
    padding: 6px var(--s4);
    background: var(--bad-soft);
    color: var(--bad);
    border-bottom: 1px solid var(--bad);
    font-size: var(--t-small);
    min-width: 0;
  }
  .then {
    background: var(--warn-soft);
    color: var(--warn);
    border-bottom-color: var(--warn);
    padding: 4px var(--s3) 4px var(--s4);
  }
  .then p {
    display: flex;
    align-items: baseline;
    flex-wrap: wrap;
    gap: 0 var(--s3);
    min-width: 0;
  }
  .mark {
    font-size: var(--t-title);
    font-variant-numeric: tabular-nums;
    white-space: nowrap;
  }
  .then span {
    color: var(--ink-2);
  }
  .then .note {
    color: var(--ink);
    overflow-wrap: anywhere;
    max-height: 60px;
    overflow: auto;
  }
  .btn {
    height: 24px;
  }
  .btn kbd {
    border-color: currentColor;
    color: inherit;
    background: none;
  }
</style>
