<!-- Chooses another open backup as the source of the values that were last written before the WAL begins. -->
<script lang="ts">
  import type { OpenBackup } from "../../../../core/contract/backups/state.ts";
  import { useApp } from "../../../state/app.svelte.ts";
  import { Attempt } from "../../../state/attempt.svelte.ts";
  import { historyText } from "../../../text/backup-history.ts";
  import { BackupsStore } from "../store.svelte.ts";

  const { backup }: { backup: OpenBackup } = $props();
  const app = useApp();
  const { lab } = app;
  const backups = app.feature(BackupsStore);
  const t = historyText.older;
  const attempt = new Attempt();
  const candidates = $derived(backups.all?.filter(({ id, state }) => id !== backup.id && state === "ready") ?? []);
  /** It is shown until the backend has accepted or refused it. */
  let chosen = $state<string | null>();

  async function use(older: string | null): Promise<void> {
    if (attempt.busy) return;
    chosen = older;
    await attempt.run(async () => {
      await lab.call("backups.useOlder", { id: backup.id, older });
      await backups.refresh();
    });
    chosen = undefined;
  }
</script>

<div class="older small" data-testid="history-older">
  {#if candidates.length === 0}
    <span class="muted">{t.hint}</span>
  {:else}
    <label>
      {t.label}
      <select
        class="field"
        disabled={!lab.online}
        bind:value={() => (chosen === undefined ? backup.olderSnapshot : chosen), use}
      >
        <option value={null}>{t.none}</option>
        {#each candidates as { id, name } (id)}<option value={id}>{name}</option>{/each}
      </select>
    </label>
  {/if}
  {#if attempt.busy}
    <span class="muted" role="status">{t.reading}</span>
    <button class="btn" onclick={() => backups.cancel(backup.id)}>{t.cancel}</button>
  {:else if attempt.failure !== ""}
    <span class="bad" role="alert">{attempt.failure}</span>
  {/if}
</div>

<style>
  .older,
  label {
    display: flex;
    align-items: center;
    gap: var(--s2);
  }
  label {
    flex: none;
  }
  select {
    width: 220px;
    text-overflow: ellipsis;
  }
</style>
