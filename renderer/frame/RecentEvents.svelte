<!-- The recent events, newest first. Clicking one shows its details. -->
<script lang="ts">
  import { clock, zone } from "../derive/format.ts";
  import { recentEventsOf } from "../derive/recent-events.ts";
  import { useApp } from "../state/app.svelte.ts";
  import { text } from "../text/index.ts";

  const { lab, preferences, screen } = useApp();
  const SHOWN = 60;
  const recent = $derived(recentEventsOf(lab.events, SHOWN));
  const named = $derived(zone(recent[0]?.event.at ?? Date.now()));
  const selected = $derived(screen.selection?.kind === "event" ? screen.selection.event.id : -1);
</script>

<div class="pane-head">
  <h2>{text.happened.title}</h2>
  <span class="micro faint">{named}</span>
  <span class="grow"></span>
  <button class="btn quiet" onclick={() => preferences.set("view", "timeline")}>{text.happened.all}</button>
</div>
<div class="scroll grow-y">
  {#if recent.length === 0}
    <p class="none muted small">{text.happened.empty}</p>
  {:else}
    <ol data-testid="happened">
      {#each recent as { event, also, times, lastAt } (event.id)}
        <li>
          <button
            class={{ sel: event.id === selected }}
            aria-pressed={event.id === selected}
            onclick={() => (screen.selection = event.id === selected ? null : { kind: "event", event })}
          >
            <span class="when mono faint">{clock(event.at, named)}</span>
            <span class="who">{event.host === "" ? text.timeline.lab : event.host}</span>
            <span class={[event.tone === "plain" ? "muted" : event.tone, { strong: event.kind === "leader" }]}>
              {lab.named(event.text)}{#if also.length > 0}
                <span class="also faint">
                  {` ${text.happened.also(also)}`}
                </span>
              {/if}
              {#if times > 1}
                <span class="repeats faint">
                  {text.happened.repeats(times, clock(lastAt, named))}
                </span>
              {/if}
            </span>
          </button>
        </li>
      {/each}
    </ol>
  {/if}
</div>

<style>
  .grow-y {
    flex: 1 1 80px;
  }
  .none {
    padding: 0 var(--s4);
  }
  button:not(.btn) {
    display: grid;
    grid-template-columns: 60px 28px minmax(0, 1fr);
    overflow-wrap: anywhere;
    gap: 0 var(--s1);
    width: 100%;
    padding: 5px 12px 5px 14px;
    font-size: 12px;
    line-height: 16px;
    border-left: 2px solid transparent;
  }
  button:not(.btn):hover {
    background: var(--hover);
  }
  button:not(.btn):focus-visible {
    box-shadow: inset 0 0 0 2px var(--accent);
    border-radius: 0;
  }
  .when {
    font-size: 11px;
  }
  .who {
    font-weight: 600;
  }
  .also {
    font-weight: 400;
    padding-left: 2px;
  }
  .repeats {
    display: block;
    font-weight: 400;
  }
  .sel {
    background: var(--accent-soft);
    border-left-color: var(--accent);
  }
</style>
