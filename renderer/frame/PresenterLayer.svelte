<!--
  Presenter mode: shows pressed keys and a laser pointer. Characters typed into a field or a terminal are not shown,
  because they are either visible there or secret.
-->
<script lang="ts">
  import { preferences, screen } from "../state/app.ts";
  import { text } from "../text/index.ts";
  import { keyPressLabel, TEXT_FIELDS } from "./key-label.ts";

  const SHOWN_MS = 1800;
  const KEYS_MAX = 6;
  const TRAIL = 10;

  let pressed = $state.raw<readonly { readonly id: number; readonly words: string }[]>([]);
  let trail = $state.raw<readonly { readonly x: number; readonly y: number }[]>([]);
  let count = 0;
  let fade: ReturnType<typeof setTimeout> | undefined;
  let settle: ReturnType<typeof setTimeout> | undefined;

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

  function point(event: PointerEvent): void {
    const here = { x: event.clientX, y: event.clientY };
    trail = preferences.still ? [here] : [here, ...trail].slice(0, TRAIL);
    clearTimeout(settle);
    // Drop the trail when the pointer stops.
    settle = setTimeout(() => (trail = trail.slice(0, 1)), 120);
  }

  $effect(() => () => {
    clearTimeout(fade);
    clearTimeout(settle);
  });
</script>

<svelte:window onkeydowncapture={show} onpointermovecapture={point} />
<svelte:document onpointerleave={() => (trail = [])} />

<div class="layer" aria-hidden="true" data-testid="presenter">
  {#if screen.laser}
    {#each trail as place, at (at)}<i
        class="light"
        style:translate="{place.x}px {place.y}px"
        style:scale={1 - at / TRAIL}
        style:opacity={1 - at / TRAIL}
      ></i>{/each}
  {/if}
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
  .light {
    position: absolute;
    left: -9px;
    top: -9px;
    width: 18px;
    height: 18px;
    border-radius: 50%;
    background: var(--laser);
    box-shadow: 0 0 18px 6px var(--laser-glow);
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
