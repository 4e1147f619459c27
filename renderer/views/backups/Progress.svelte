<!-- A progress bar with a Cancel button. While it is shown, the list of backups is polled for their progress. -->
<script lang="ts">
  import { onMount } from "svelte";
  import { focusView } from "../../frame/pane-focus.ts";
  import { useApp } from "../../state/app.svelte.ts";
  import { backupsText as t } from "../../text/backups.ts";
  import { BackupsStore } from "./store.svelte.ts";

  interface Props {
    readonly title: string;
    readonly progress: { readonly phase: keyof typeof t.phases; readonly done: number; readonly total: number } | null;
    readonly oncancel: () => void;
  }
  const { title, progress, oncancel }: Props = $props();
  const backups = useApp().feature(BackupsStore);
  const POLL_MS = 200;
  const percent = $derived(
    progress === null || progress.total <= 0 ? null : Math.min(100, Math.floor((100 * progress.done) / progress.total)),
  );

  onMount(() => {
    const timer = setInterval(() => void backups.refresh(), POLL_MS);
    return () => clearInterval(timer);
  });
</script>

<div class="progress" data-testid="backup-progress">
  <p class="strong" role="status">{title}</p>
  <div class="track" role="progressbar" aria-label={title} aria-valuenow={percent}>
    <div style:width="{percent ?? 0}%"></div>
  </div>
  <p class="small muted">
    {progress === null ? t.waiting : t.phases[progress.phase]}{percent === null ? "..." : `: ${percent}%`}
  </p>
  <button type="button" class="btn" onclick={() => (focusView(), oncancel())}>{t.cancel}</button>
</div>

<style>
  .progress {
    display: grid;
    justify-items: center;
    gap: var(--s3);
    width: min(420px, 100%);
    margin: auto;
    padding: var(--s6);
    text-align: center;
    overflow-wrap: anywhere;
  }
  .track {
    width: 100%;
    height: 6px;
    border-radius: 3px;
    background: var(--track);
    overflow: hidden;
  }
  .track div {
    height: 100%;
    background: var(--accent);
    forced-color-adjust: none;
  }
</style>
