<!-- An open backup: its tabs, its verdict in brief, and the actions on the whole file. -->
<script lang="ts">
  import { untrack } from "svelte";
  import type { OpenBackup } from "../../../core/contract/backups/state.ts";
  import { hasLibrary } from "../../actions/labs.ts";
  import Icon from "../../parts/Icon.svelte";
  import Segments from "../../parts/Segments.svelte";
  import { useApp } from "../../state/app.svelte.ts";
  import { backupsText as t } from "../../text/backups.ts";
  import CheckTab from "./CheckTab.svelte";
  import CompareTab from "./CompareTab.svelte";
  import DiagnoseButton from "./diagnosis/DiagnoseButton.svelte";
  import HistoryTab from "./history/HistoryTab.svelte";
  import KeysDialog from "./KeysDialog.svelte";
  import ObjectsTab from "./ObjectsTab.svelte";
  import Pending from "./Pending.svelte";
  import RehearseTab from "./rehearse/RehearseTab.svelte";
  import RestoreDialog from "./RestoreDialog.svelte";
  import SizeTab from "./SizeTab.svelte";
  import { BackupsStore, type BackupTab } from "./store.svelte.ts";

  const { backup }: { backup: OpenBackup } = $props();
  const app = useApp();
  const { lab } = app;
  const backups = app.feature(BackupsStore);
  const inspection = backups.inspect(untrack(() => backup.id));
  const { id, check, size } = inspection;
  const tabs = Object.entries(t.tabs) as [BackupTab, string][];
  let dialog = $state<"keys" | "restore" | null>(null);
  const showKeys = (): void => void (dialog = "keys");
  const countOf = (status: string): number => check.value?.findings.filter((one) => one.status === status).length ?? 0;

  $effect(() => {
    if (lab.online) untrack(() => inspection.load());
  });
</script>

<div class="bar">
  <Segments label={t.tabsLabel} choices={tabs} value={backups.tab} onchange={(tab) => (backups.tab = tab)} />
  <div class="badges grow" data-testid="backup-badges">
    {#if check.value !== null}
      <span class="badge {check.value.restores ? 'good' : 'bad'}">{t.restores(check.value.restores)}</span>
      {#if countOf("error") > 0}<span class="badge bad">{t.errors(countOf("error"))}</span>{/if}
      {#if countOf("warning") > 0}<span class="badge warn">{t.warnings(countOf("warning"))}</span>{/if}
    {/if}
  </div>
  {#if check.value?.backup.file.kind === "data-directory"}<DiagnoseButton {backup} />{/if}
  <button class="btn" aria-haspopup="dialog" data-testid="backup-keys" disabled={!lab.online} onclick={showKeys}>
    <Icon name="key" size={14} />{t.keys.open}
  </button>
  <button
    class="btn"
    aria-haspopup="dialog"
    data-testid="backup-restore"
    disabled={!lab.online || !hasLibrary(app)}
    title={hasLibrary(app) ? undefined : t.restore.noLibrary}
    onclick={() => (dialog = "restore")}
  >
    <Icon name="restart" size={14} />{t.restore.open}
  </button>
</div>
{#if backups.tab !== "check" && (check.value ?? size.value)?.backup.damaged === true}
  <p class="damaged small">
    {t.damaged}
  </p>
{/if}
{#if backups.tab === "check"}
  {#if check.value === null}
    <Pending query={check} title={t.check.running} ids={[id]} onretry={() => inspection.verify()} />
  {:else}
    <CheckTab report={check.value} {inspection} onkeys={showKeys} />
  {/if}
{:else if backups.tab === "size"}
  {#if size.value === null}
    <Pending query={size} title={t.size.running} ids={[id]} onretry={() => inspection.measure()} />
  {:else}
    <SizeTab report={size.value} />
  {/if}
{:else if backups.tab === "objects"}
  <ObjectsTab {backup} {inspection} onkeys={showKeys} />
{:else if backups.tab === "history"}
  <HistoryTab {backup} {inspection} onkeys={showKeys} />
{:else if backups.tab === "rehearse"}
  <RehearseTab {id} unlocks={inspection.unlocks} />
{:else}
  <CompareTab {backup} />
{/if}
{#if dialog === "keys"}<KeysDialog {backup} {inspection} onclose={() => (dialog = null)} />{/if}
{#if dialog === "restore"}<RestoreDialog {backup} report={check.value} onclose={() => (dialog = null)} />{/if}

<style>
  .bar {
    flex: none;
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--s2);
    padding: 0 var(--s4) var(--s2);
    border-bottom: 1px solid var(--line);
  }
  .damaged {
    flex: none;
    padding: var(--s2) var(--s4);
    background: var(--bad-soft);
    color: var(--bad);
  }
  .badges {
    display: flex;
    gap: var(--s1);
    min-width: max-content;
    padding-left: var(--s1);
  }
</style>
