<!-- Your cluster: the user's own etcd backups, logs and data directories. It does not depend on the lab's cluster. -->
<script lang="ts">
  import Empty from "../../parts/Empty.svelte";
  import Icon from "../../parts/Icon.svelte";
  import Loading from "../../parts/Loading.svelte";
  import { useApp } from "../../state/app.svelte.ts";
  import { backupsText as t } from "../../text/backups.ts";
  import { diagnosisText } from "../../text/diagnosis.ts";
  import { text } from "../../text/index.ts";
  import BackupTabs from "./BackupTabs.svelte";
  import CloseBackupDialog from "./CloseBackupDialog.svelte";
  import Diagnosis from "./diagnosis/Diagnosis.svelte";
  import { DiagnosisStore } from "./diagnosis/store.svelte.ts";
  import { takePasted } from "./drop.ts";
  import DropZone from "./DropZone.svelte";
  import FileTab from "./FileTab.svelte";
  import NotOpened from "./NotOpened.svelte";
  import Opening from "./Opening.svelte";
  import Progress from "./Progress.svelte";
  import { BackupsStore } from "./store.svelte.ts";

  const app = useApp();
  const { lab, rewind } = app;
  const backups = app.feature(BackupsStore);
  const diagnosis = app.feature(DiagnosisStore);

  /** Other windows open and close backups too, and the backend sends no events about them. */
  const POLL_MS = 2000;
  const { all, shown, upload, refused, diagnosing, closing } = $derived(backups);
  const unavailable = $derived(rewind.hostRecording !== null);

  $effect(() => backups.remember());
  lab.whileOnline(() => {
    if (unavailable) return;
    void backups.refresh();
    const timer = setInterval(() => document.hidden || void backups.refresh(), POLL_MS);
    return () => clearInterval(timer);
  });
</script>

<svelte:window onpaste={(event) => unavailable || takePasted(app, event)} />

<section class="view" aria-label={text.views.backups} data-testid="backups">
  <div class="pane-head">
    <h1>{text.views.backups}</h1>
    {#if all !== null && (all.length > 0 || diagnosis.isOpen)}
      <ul class="files" aria-label={t.files}>
        {#each all as { id, name, state } (id)}
          <FileTab
            {name}
            current={!diagnosing && id === shown?.id}
            failed={state === "failed"}
            onshow={() => backups.show(id)}
            onclose={() => void backups.requestClose(id)}
          />
        {/each}
        {#if diagnosis.isOpen}
          <FileTab
            name={diagnosisText.title}
            current={diagnosing}
            testid="diagnosis-show"
            onshow={() => diagnosis.show()}
            onclose={() => diagnosis.requestClose()}
          />
        {/if}
      </ul>
      <button class="btn quiet" data-testid="backup-open" disabled={!lab.online} onclick={() => void backups.choose()}>
        <Icon name="plus" size={14} />{t.openAnother}
      </button>
      {#if !diagnosis.isOpen}
        <button class="btn quiet" data-testid="diagnosis-show" onclick={() => diagnosis.show()}>
          <Icon name="search" size={14} />{diagnosisText.open}
        </button>
      {/if}
    {/if}
  </div>
  {#if unavailable}
    <Empty title={t.onlyRecording} hint={t.onlyRecordingHint} command={t.command} />
  {:else if diagnosing && all !== null}
    <Diagnosis />
  {:else if upload !== null}
    <Progress
      title={t.opening(upload.name)}
      progress={upload.done === 0 ? null : { phase: "copying", done: upload.done, total: upload.total }}
      oncancel={upload.cancel}
    />
  {:else if refused !== null}
    <NotOpened {...refused} onclose={() => (backups.refused = null)} />
  {:else if all === null}
    {#if backups.failure === ""}
      <Loading title={t.loading} />
    {:else}
      <Empty title={t.listFailed} hint={backups.failure} />
    {/if}
  {:else if shown === undefined}
    <DropZone />
  {:else if shown.state === "ready"}
    {#key shown.id}<BackupTabs backup={shown} />{/key}
  {:else}
    <Opening backup={shown} />
  {/if}
</section>
{#if closing !== null}
  <CloseBackupDialog onconfirm={() => backups.close(closing)} onclose={() => (backups.closing = null)} />
{/if}

<style>
  .view {
    container-type: inline-size;
  }
  .pane-head {
    height: 44px;
  }
  .files {
    display: flex;
    gap: var(--s1);
    min-width: 0;
    margin-left: var(--s1);
    padding: var(--s1);
    overflow-x: auto;
    scrollbar-width: thin;
  }
</style>
