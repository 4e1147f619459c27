<!-- The diagnosis of the user's logs and data directories: its inputs, and the cause or the salvage. -->
<script lang="ts">
  import { untrack } from "svelte";
  import type { Reply } from "../../../../core/contract/commands.ts";
  import Empty from "../../../parts/Empty.svelte";
  import { useApp } from "../../../state/app.svelte.ts";
  import { backupsText } from "../../../text/backups.ts";
  import { diagnosisText as t } from "../../../text/diagnosis.ts";
  import Progress from "../Progress.svelte";
  import { Query } from "../../../state/query.svelte.ts";
  import { BackupsStore } from "../store.svelte.ts";
  import CauseTab from "./CauseTab.svelte";
  import CloseDialog from "./CloseDialog.svelte";
  import InputBar from "./InputBar.svelte";
  import PasteDialog from "./PasteDialog.svelte";
  import PendingJob from "./PendingJob.svelte";
  import SalvageTab from "./SalvageTab.svelte";
  import StartPage from "./StartPage.svelte";
  import { DiagnosisStore } from "./store.svelte.ts";

  const app = useApp();
  const { lab } = app;
  const backups = app.feature(BackupsStore);
  const diagnosis = app.feature(DiagnosisStore);
  const status = $derived(backups.diagnosis);
  const { upload } = $derived(diagnosis);
  const reports = new Query<Reply<"backups.diagnosis.reports">>();
  /** It changes only when the reports do, although each poll replaces the status. */
  const finished = $derived([status.diagnosis, status.salvage].map((job) => job?.state === "done" && job.id).join());
  const report = $derived(reports.value?.diagnosis ?? null);
  const salvaged = $derived(reports.value?.salvage ?? null);
  const closeDialog = (): void => void (diagnosis.dialog = null);

  $effect(() => {
    void finished;
    if (lab.online) untrack(() => void reports.run(() => lab.call("backups.diagnosis.reports", {})));
  });
</script>

{#if !diagnosis.isEmpty}<InputBar />{/if}
{#each diagnosis.problems as problem, at (at)}<p class="problem small" role="alert">{problem}</p>{/each}
{#if upload !== null}
  <Progress
    title={t.adding(upload.name)}
    progress={upload.done === 0 ? null : { ...upload, phase: "copying" }}
    oncancel={upload.cancel}
  />
{:else if reports.failure !== ""}
  <Empty title={backupsText.failed(t.running.diagnosis)} hint={reports.failure} />
{:else if diagnosis.tab === "salvage" && status.salvage !== null}
  {#if status.salvage.state === "done" && salvaged !== null}
    <SalvageTab {...salvaged} causes={report?.causes} />
  {:else}
    <PendingJob job="salvage" onretry={() => diagnosis.salvage()} />
  {/if}
{:else if status.inputs.length === 0}
  <StartPage />
{:else if status.diagnosis?.state === "done" && report !== null}
  <CauseTab {report} />
{:else}
  <PendingJob job="diagnosis" onretry={() => diagnosis.run()} />
{/if}
{#if diagnosis.dialog === "paste"}<PasteDialog onclose={closeDialog} />{/if}
{#if diagnosis.dialog === "close"}<CloseDialog onclose={closeDialog} />{/if}

<style>
  .problem {
    padding: var(--s2) var(--s4);
    background: var(--bad-soft);
    color: var(--bad);
    overflow-wrap: anywhere;
  }
</style>
