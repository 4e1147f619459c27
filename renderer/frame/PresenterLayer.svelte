<!--
  Presenter mode: shows pressed keys and a ring at the pointer. Characters typed into a field or a terminal are not shown,
  because they are either visible there or secret.
-->
<script lang="ts">
  import { useApp } from "../state/app.svelte.ts";
  import { text } from "../text/index.ts";
  import { keyPressLabel, TEXT_FIELDS } from "./key-label.ts";

  const { preferences, screen } = useApp();
  const SHOWN_MS = 1800;
  const KEYS_MAX = 6;

  let pressed = $state.raw<readonly { readonly id: number; readonly words: string }[]>([]);
  let pointer = $state.raw<{ readonly x: number; readonly y: number } | null>(null);
  let count = 0;
  let fade: ReturnType<typeof setTimeout> | undefined;

  function show(event: KeyboardEvent): void {
    const target = event.target instanceof Element ? event.target : null;
    const typing = target !== null && (target.matches(TEXT_FIELDS) || target.closest(".xterm") !== null);
    const words = keyPressLabel(event, typing);
    if (words === "") return;
    count += 1;
    pressed = [...pressed, { id: count, words }].slice(-KEYS_MAX);
    clearTimeout(fade);
    fade = setTimeout(() => (pressed = []), SHOWN_MS);
  }

  $effect(() => () => clearTimeout(fade));
</script>

<svelte:window
  onkeydowncapture={show}
  onpointermovecapture={(event) =>
    (pointer = { x: event.clientX / preferences.zoom, y: event.clientY / preferences.zoom })
  }
/>
<svelte:document onpointerleave={() => (pointer = null)} />

<div class="layer" aria-hidden="true" data-testid="presenter">
  {#if screen.showsRing && pointer !== null}<i class="light" style:translate="{pointer.x}px {pointer.y}px"></i>{/if}
  <p class="leave">{text.presenter.leave}</p>
  <div class="keys" data-testid="pressed">
    {#each pressed as key (key.id)}<kbd>{key.words}</kbd>{/each}
  </div>
</div>

<style>
  .layer {
    position: fixed;
    inset: 0;
    z-index: 60;
    pointer-events: none;
    overflow: hidden;
  }
  /* A ring, because a dot looks like a request. The outline keeps it visible on a button of the same color. */
  .light {
    position: absolute;
    left: -22px;
    top: -22px;
    width: 44px;
    height: 44px;
    border: 3px solid var(--accent);
    border-radius: 50%;
    box-shadow: 0 0 0 1px var(--surface);
  }
  .keys {
    position: absolute;
    left: 50%;
    bottom: 28px;
    translate: -50% 0;
    display: flex;
    gap: 10px;
  }
  kbd {
    font: 600 26px/48px var(--sans);
    min-width: 48px;
    padding: 0 14px;
    border-radius: 8px;
    color: var(--ink);
    background: var(--raised);
    border: 1px solid var(--line-strong);
    box-shadow: var(--shadow);
  }
  .leave {
    position: absolute;
    right: 12px;
    bottom: 8px;
    font-size: var(--t-micro);
    color: var(--ink-3);
    animation: away 6s forwards;
  }
  @keyframes away {
    0%,
    70% {
      opacity: 1;
    }
    100% {
      opacity: 0;
    }
  }
</style>
