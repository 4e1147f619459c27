<!-- The chain of a control plane, with a mark for each incident. A link opens the titles of those that were met. -->
<script lang="ts">
  import { type ChainLink, LINK_TITLES } from "../../core/contract/diagnosis/chain.ts";
  import type { MapLink } from "../../core/contract/drills/incidents.ts";
  import { type MapCounts, mapText as t } from "../text/practice-map.ts";
  import IncidentMark from "./IncidentMark.svelte";

  /** A class can have thousands of incidents, and the numbers say the same. */
  const MARKS_MAX = 32;
  const { map, ofClass = false }: { map: readonly MapLink[]; ofClass?: boolean } = $props();
  const id = $props.id();
  let open = $state<ChainLink>();
  /** The chain has one tab stop. Arrow keys move within it. */
  let entry = $state(0);
  const opened = $derived(map.find(({ link }) => link === open));
  const all = $derived(countsOf(...map));
  const legend = $derived(ofClass ? t.ofClass.legend : t.legend);

  function countsOf(...links: readonly MapLink[]): MapCounts {
    const incidents = links.flatMap((one) => one.incidents);
    const total = links.reduce((sum, one) => sum + one.total, 0);
    return { total, met: incidents.length, solved: incidents.filter(({ solved }) => solved > 0).length };
  }

  function onkeydown(event: KeyboardEvent): void {
    const to = { ArrowRight: entry + 1, ArrowLeft: entry - 1, Home: 0, End: map.length - 1 }[event.key];
    if (to === undefined) return;
    event.preventDefault();
    (event.currentTarget as HTMLElement).querySelectorAll("button")[to]?.focus();
  }
</script>

<div class="map" data-testid="chain-map">
  <div class="chain" role="toolbar" tabindex="-1" aria-label={t.chain} {onkeydown}>
    {#each map as one, at (one.link)}
      {const counts = $derived(countsOf(one))}
      <button
        aria-expanded={one === opened}
        aria-controls={id}
        tabindex={at === entry ? 0 : -1}
        data-testid="chain-{one.link}"
        onfocus={() => (entry = at)}
        onclick={() => (open = one === opened ? undefined : one.link)}
      >
        <span class="name">{LINK_TITLES[one.link]}</span>
        <span class="marks">
          {#each { length: Math.min(counts.total, MARKS_MAX) }, mark (mark)}
            <IncidentMark state={mark < counts.solved ? "solved" : mark < counts.met ? "met" : "unmet"} />
          {/each}
        </span>
        <span class="muted">{t.of(counts)} <span class="unseen">{t.afterOf(counts)}</span></span>
      </button>
    {/each}
  </div>
  <div {id} class="small">
    {#if opened === undefined}
      <p class="legend muted">
        <span><IncidentMark state="solved" /> {all.solved} {legend.solved}</span>
        <span><IncidentMark state="met" /> {all.met - all.solved} {legend.met}</span>
        <span><IncidentMark state="unmet" /> {all.total - all.met} {legend.unmet}</span>
        {#if all.met > 0}<span>{t.openHint}</span>{/if}
      </p>
    {:else}
      <ul aria-label={LINK_TITLES[opened.link]} data-testid="chain-incidents">
        {#each opened.incidents as { name, title, met, solved } (name)}
          <li>
            <IncidentMark state={solved > 0 ? "solved" : "met"} label={solved > 0 ? t.solved : t.notSolved} />
            <span>
              {title}
              {#if ofClass}<span class="muted learners">{t.ofClass.learners(met, solved)}</span>{/if}
            </span>
          </li>
        {/each}
        {#if opened.incidents.length < opened.total || opened.total === 0}
          <li class="muted"><IncidentMark state="unmet" /><span>{t.unmet(countsOf(opened))}</span></li>
        {/if}
      </ul>
    {/if}
  </div>
</div>

<style>
  .map {
    display: grid;
    gap: var(--s2);
    container-type: inline-size;
  }
  .chain {
    display: grid;
    grid-template-columns: repeat(9, auto);
    gap: var(--s2);
  }
  button {
    position: relative;
    display: grid;
    grid-template-rows: 1fr auto auto;
    gap: var(--s1);
    padding: var(--s1) 6px;
    border: 1px solid var(--line-strong);
    border-radius: var(--radius);
    background: var(--raised);
    font-size: var(--t-micro);
    line-height: var(--lh-tight);
    text-align: left;
  }
  /* Joins a link to the link before it. */
  button + button::before {
    content: "";
    position: absolute;
    top: 50%;
    right: calc(100% + 1px);
    width: var(--s2);
    border-top: 2px solid var(--line-strong);
  }
  button:hover {
    background: var(--hover);
  }
  button[aria-expanded="true"] {
    border-color: var(--accent);
    box-shadow: inset 0 -3px 0 var(--accent);
  }
  button[aria-expanded="true"]:focus-visible {
    box-shadow: var(--focus);
  }
  .name {
    font-weight: 600;
    overflow-wrap: normal;
  }
  .marks {
    display: flex;
    flex-wrap: wrap;
    gap: 2px;
    min-height: 8px;
  }
  .legend {
    display: flex;
    flex-wrap: wrap;
    gap: 0 var(--s4);
  }
  ul {
    columns: 280px;
  }
  li {
    display: flex;
    align-items: baseline;
    gap: var(--s2);
    break-inside: avoid;
  }
  .learners {
    display: block;
  }
  @container (max-width: 720px) {
    .chain {
      grid-template-columns: repeat(auto-fill, minmax(8em, 1fr));
    }
    button + button::before {
      content: none;
    }
  }
</style>
