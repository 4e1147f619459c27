<!-- Opens the menu that saves the picture. -->
<script lang="ts">
  import Icon from "../parts/Icon.svelte";
  import { useApp } from "../state/app.svelte.ts";
  import type { Action } from "../state/screen.svelte.ts";
  import { savingText as t } from "../text/saving.ts";

  const { actions }: { actions: () => Action[] } = $props();
  const { screen } = useApp();

  function onclick({ currentTarget }: { currentTarget: HTMLElement }): void {
    const { left, bottom } = currentTarget.getBoundingClientRect();
    screen.openMenu({ x: left, y: bottom + 4, label: t.menu, actions: actions(), returnTo: currentTarget });
  }
</script>

<button class="btn save" aria-label={t.menu} aria-haspopup="menu" title={t.menuHint} data-not-in-palette {onclick}>
  <Icon name="save" size={14} /><span>{t.menu}</span>
</button>
