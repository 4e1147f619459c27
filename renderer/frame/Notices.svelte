<!-- Short-lived notices at the bottom of the window, mostly about failed actions. -->
<script lang="ts">
  import { onMount } from "svelte";
  import { NO_WINDOW_PARAMETER, noWindowReason, noWindowText } from "../../core/contract/window/no-window.ts";
  import Icon from "../parts/Icon.svelte";
  import { useApp } from "../state/app.svelte.ts";
  import { text } from "../text/index.ts";
  import { showStoredNotice } from "./notice-after-reload.ts";

  /** `inReplay`: in a saved replay, which has nothing to show without its recording. */
  const { inReplay = false }: { inReplay?: boolean } = $props();
  const app = useApp();
  const { rewind, screen } = app;

  onMount(() => showStoredNotice(app));

  /** This notice stays until it is dismissed. */
  let noWindow = $state(noWindowReason(new URLSearchParams(location.search).get(NO_WINDOW_PARAMETER)));

  function dismissNoWindow(): void {
    noWindow = undefined;
    const url = new URL(location.href);
    url.searchParams.delete(NO_WINDOW_PARAMETER);
    history.replaceState(null, "", url);
  }
</script>

<div class="notices" role="log" aria-label={text.notices.label} aria-live="polite">
  {#if noWindow !== undefined}
    <div class="notice warning" data-testid="no-window">
      <p>{noWindowText(noWindow)}</p>
      <button class="btn quiet icon" aria-label={text.notices.dismiss} onclick={dismissNoWindow}>
        <Icon name="close" size={14} />
      </button>
    </div>
  {/if}
  {#if rewind.opening !== null}
    {const label = $derived(text.rewind.opening(rewind.opening.name))}
    <div class="notice late" data-testid="opening-recording">
      <p>{label}</p>
      <progress aria-label={label} value={rewind.opening.share}></progress>
      {#if !inReplay}<button class="btn quiet" onclick={() => rewind.cancelOpening()}>{text.dialog.cancel}</button>{/if}
    </div>
  {/if}
  {#each screen.notices as notice (notice.id)}
    <div class={["notice", { bad: notice.tone === "bad" }]}>
      <p>{notice.text}</p>
      <button class="btn quiet icon" aria-label={text.notices.dismiss} onclick={() => screen.dismiss(notice.id)}>
        <Icon name="close" size={14} />
      </button>
    </div>
  {/each}
</div>

<style>
  .notices {
    position: fixed;
    /* The buttons of a lesson or a drill are at the bottom left. */
    right: 16px;
    bottom: 16px;
    z-index: 25;
    display: grid;
    gap: var(--s2);
    width: 420px;
    max-width: calc(100vw - 120px);
    pointer-events: none;
  }
  .notice {
    pointer-events: auto;
    display: flex;
    align-items: center;
    gap: var(--s2);
    padding: var(--s1) var(--s1) var(--s1) var(--s3);
    background: var(--raised);
    border: 1px solid var(--line-strong);
    border-radius: 8px;
    box-shadow: var(--shadow);
    font-size: var(--t-small);
  }
  /* A short wait needs no notice. */
  .notice.late {
    animation: wait 300ms;
  }
  @keyframes wait {
    from,
    to {
      visibility: hidden;
    }
  }
  progress {
    width: 120px;
    margin: var(--s2);
    accent-color: var(--accent);
  }
  .notice.warning {
    padding-block: var(--s2);
    border-color: var(--warn);
  }
  .notice.bad {
    border-color: var(--bad);
  }
  .notice.bad p {
    color: var(--bad);
  }
  p {
    flex: 1;
    overflow-wrap: anywhere;
  }
</style>
