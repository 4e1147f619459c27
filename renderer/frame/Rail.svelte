<!-- The navigation rail, with a button for each view. -->
<script lang="ts">
  import { goAction } from "../actions/index.ts";
  import { windowAction } from "../actions/panes.ts";
  import Icon from "../parts/Icon.svelte";
  import { preferences, screen, welcome } from "../state/app.ts";
  import { type View, views } from "../views/index.ts";
  import { text } from "../text/index.ts";

  const current = $derived(preferences.get("view"));

  function openMenu(event: MouseEvent, view: View): void {
    event.preventDefault();
    const button = event.currentTarget as HTMLElement;
    const box = button.getBoundingClientRect();
    screen.openMenu({
      x: box.right,
      y: box.top,
      label: text.views[view],
      actions: [goAction(view), windowAction(view)],
      returnTo: button,
    });
  }
</script>

<nav data-pane="views" aria-label={text.rail.label}>
  <div class="mark" title={text.product}>
    <svg
      width="24"
      height="24"
      viewBox="0 0 24 24"
      fill="none"
      stroke="currentColor"
      stroke-width="1.8"
      aria-hidden="true"
    >
      <circle cx="12" cy="5" r="3" /><circle cx="5" cy="18" r="3" /><circle cx="19" cy="18" r="3" /><path
        d="M10.6 7.7 6.6 15.4M13.4 7.7l4 7.7M8 18h8"
      />
    </svg>
  </div>
  {#each views as view (view)}
    {@const { keys } = goAction(view)}
    <button
      aria-current={current === view ? "page" : undefined}
      title="{text.views[view]}{keys === undefined ? '' : ` (${keys})`}. {text.windows.hint}"
      data-testid="view-{view}"
      onclick={() => preferences.set("view", view)}
      oncontextmenu={(event) => openMenu(event, view)}
    >
      <Icon name={view} size={18} />{text.views[view]}
    </button>
  {/each}
  <button
    class="push"
    title={text.actions.welcome}
    aria-expanded={welcome.shown === "page"}
    data-testid="welcome-open"
    onclick={() => (welcome.shown === "page" ? welcome.close() : welcome.open())}
  >
    <Icon name="hint" size={18} />{text.rail.welcome}
  </button>
  <button aria-haspopup="dialog" onclick={() => (screen.dialog = { kind: "settings" })}>
    <Icon name="settings" size={18} />{text.rail.settings}
  </button>
</nav>

<style>
  nav {
    grid-row: 1 / -1;
    display: flex;
    flex-direction: column;
    border-right: 1px solid var(--line);
    padding: 0 var(--s1) var(--s2);
    gap: 2px;
    min-height: 0;
    overflow: hidden auto;
    scrollbar-width: none;
  }
  .mark {
    flex: none;
    height: 44px;
    display: grid;
    place-items: center;
    margin-bottom: var(--s1);
    color: var(--accent);
  }
  button {
    display: grid;
    justify-items: center;
    align-content: center;
    gap: var(--s1);
    flex: 0 1 52px;
    min-height: 36px;
    border-radius: var(--radius);
    color: var(--ink-2);
    font-size: var(--t-micro);
    line-height: 12px;
    letter-spacing: -0.2px;
    transition:
      background var(--change),
      color var(--change);
  }
  button:hover {
    background: var(--hover);
    color: var(--ink);
  }
  button[aria-current] {
    background: var(--accent-soft);
    color: var(--accent);
    font-weight: 500;
  }
  button:focus-visible {
    border-radius: var(--radius);
  }
  .push {
    margin-top: auto;
  }
</style>
