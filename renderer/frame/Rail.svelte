<!-- The navigation rail: the jobs, and then the lab's views. -->
<script lang="ts">
  import { goAction } from "../actions/index.ts";
  import { windowAction } from "../actions/panes.ts";
  import Icon from "../parts/Icon.svelte";
  import { useApp } from "../state/app.svelte.ts";
  import { jobViews, labViews, type View, viewEntries } from "../views/index.ts";
  import { text } from "../text/index.ts";

  const app = useApp();
  const { preferences, screen, welcome } = app;
  const id = $props.id();
  const current = $derived(preferences.get("view"));

  function openMenu(event: MouseEvent, view: View): void {
    event.preventDefault();
    const button = event.currentTarget as HTMLElement;
    const box = button.getBoundingClientRect();
    screen.openMenu({
      x: box.right,
      y: box.top,
      label: text.views[view],
      actions: [goAction(app, view), windowAction(app, view)],
      returnTo: button,
    });
  }
</script>

{#snippet entries(views: readonly View[])}
  {#each views as view (view)}
    {const { name, about, shortcut, job } = $derived(viewEntries[view])}
    <button
      class={{ job }}
      aria-current={current === view ? "page" : undefined}
      aria-keyshortcuts={shortcut}
      title="{about}{shortcut === undefined ? '' : ` (${shortcut})`}. {text.windows.hint}"
      data-testid="view-{view}"
      onclick={() => preferences.set("view", view)}
      oncontextmenu={(event) => openMenu(event, view)}
    >
      <Icon name={view} size={18} />{name}
    </button>
  {/each}
{/snippet}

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
      <circle cx="12" cy="5" r="3" />
      <circle cx="5" cy="18" r="3" />
      <circle cx="19" cy="18" r="3" />
      <path d="M10.6 7.7 6.6 15.4M13.4 7.7l4 7.7M8 18h8" />
    </svg>
  </div>
  {@render entries(jobViews)}
  <div class="group" role="group" aria-labelledby={id}>
    <span class="label" {id}>{text.rail.lab}</span>
    {@render entries(labViews)}
  </div>
  <button
    class="push"
    title={text.actions.welcome}
    aria-expanded={welcome.shown === "page"}
    data-testid="welcome-open"
    onclick={() => (welcome.shown === "page" ? welcome.close() : welcome.open())}
  >
    <Icon name="hint" size={18} />{text.rail.welcome}
  </button>
  <button class="settings" aria-haspopup="dialog" onclick={() => (screen.dialog = { kind: "settings" })}>
    <Icon name="settings" size={18} />{text.rail.settings}
  </button>
</nav>

<style>
  nav {
    grid-row: 1 / -1;
    display: flex;
    flex-direction: column;
    border-right: 1px solid var(--line);
    padding: 0 2px var(--s2);
    gap: 2px;
    min-height: 0;
    overflow: hidden auto;
    scrollbar-width: none;
    scroll-padding-bottom: 40px;
  }
  .mark {
    flex: none;
    height: 44px;
    display: grid;
    place-items: center;
    margin-bottom: var(--s1);
    color: var(--accent);
  }
  /* Without a box, so that all buttons shrink alike in a low window. */
  .group {
    display: contents;
  }
  .label,
  .group::after {
    flex: none;
    margin: 2px var(--s1) 0;
    border-top: 1px solid var(--line-strong);
  }
  .group::after {
    content: "";
  }
  .label {
    padding: 6px 0 2px;
    color: var(--ink-3);
    font-size: var(--t-micro);
    font-weight: 600;
    line-height: 12px;
    letter-spacing: 0.6px;
    text-align: center;
    text-transform: uppercase;
  }
  button {
    display: grid;
    justify-items: center;
    align-content: center;
    gap: var(--s1);
    justify-content: center;
    white-space: nowrap;
    flex: 0 1 48px;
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
  .job {
    flex-basis: 56px;
    color: var(--ink);
  }
  /* At a large text size the rail scrolls, and the way back to a smaller size must stay in sight. */
  .settings {
    position: sticky;
    bottom: calc(-1 * var(--s2));
    background: var(--background);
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
    box-shadow: inset 0 0 0 2px var(--accent);
    border-radius: var(--radius);
  }
  .push {
    margin-top: auto;
  }
</style>
