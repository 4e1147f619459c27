<!-- A zone's name, state and actions. Where it is narrow, the actions are only in the menu that the name opens. -->
<script lang="ts">
  import type { Zone } from "../../../core/contract/zones/state.ts";
  import { zoneActions } from "../../actions/zones.ts";
  import { statesOf } from "../../derive/zones.ts";
  import ActionIcon from "../../parts/ActionIcon.svelte";
  import Icon from "../../parts/Icon.svelte";
  import LongName from "../../parts/LongName.svelte";
  import { useApp } from "../../state/app.svelte.ts";
  import { zonesText as t } from "../../text/zones.ts";

  const { group }: { group: Zone } = $props();
  const app = useApp();
  const { lab, screen } = app;
  const zone = $derived(group.name);

  function openMenu(event: MouseEvent & { currentTarget: HTMLElement }): void {
    event.preventDefault();
    const { left, bottom } = event.currentTarget.getBoundingClientRect();
    const menu = { x: left, y: bottom + 2, label: t.zone(zone), actions: zoneActions(app, zone) };
    screen.openMenu({ ...menu, returnTo: event.currentTarget });
  }
</script>

<div class="label">
  {#if zone === ""}
    <span class="name faint cut">{t.noZone}</span>
  {:else if screen.shows("zone-buttons")}
    <button class="name" aria-label={t.more(zone)} aria-haspopup="menu" onclick={openMenu} oncontextmenu={openMenu}>
      <LongName text={zone} tail={3} /><span class="chevron"><Icon name="down" size={12} /></span>
    </button>
  {:else}
    <span class="name"><LongName text={zone} tail={3} /></span>
  {/if}
  {#each statesOf(group, lab.faults) as kind (kind)}
    <span class="badge bad" title={t.states[kind]}>
      <Icon name={kind === "isolated" ? "isolate" : "power"} size={12} /><span class="words">{t.states[kind]}</span>
    </span>
  {/each}
  {#if zone !== "" && screen.shows("zone-buttons")}
    <span class="actions" data-testid="zone-buttons">
      {#each zoneActions(app, zone) as action (action.id)}<ActionIcon {action} />{/each}
    </span>
  {/if}
</div>

<style>
  .label {
    /* Above the picture's lines, which would take the clicks. */
    position: relative;
    z-index: 1;
    container-type: inline-size;
    display: flex;
    align-items: center;
    gap: var(--s1);
    height: 28px;
    padding: 0 var(--s1);
    font-size: var(--t-small);
  }
  .name {
    display: flex;
    align-items: center;
    gap: 2px;
    min-width: 0;
    height: 24px;
    padding: 0 var(--s1);
    border-radius: var(--radius);
    font-weight: 600;
    color: var(--ink);
  }
  .name.faint {
    font-weight: 400;
    color: var(--ink-3);
  }
  button.name:hover {
    background: var(--hover);
  }
  .chevron {
    color: var(--ink-3);
  }
  .badge {
    display: flex;
    align-items: center;
    gap: var(--s1);
    height: 18px;
  }
  .actions {
    display: flex;
    margin-left: auto;
  }
  .actions :global(.btn.quiet) {
    width: 26px;
    height: 24px;
    color: var(--ink-3);
  }
  .actions :global(.btn.quiet:hover:not(:disabled)) {
    color: var(--ink);
  }
  @container (max-width: 145px) {
    .actions,
    .chevron {
      display: none;
    }
  }
  /* The state takes the room of the buttons first, and then loses its words. */
  @container (max-width: 250px) {
    .badge ~ .actions {
      display: none;
    }
  }
  @container (max-width: 165px) {
    .badge {
      padding: 0 3px;
    }
    .words {
      position: absolute;
      clip-path: inset(50%);
    }
  }
</style>
