<!-- Takes the place of a job's report: its progress, or why there is none. -->
<script lang="ts">
  import Empty from "../../../parts/Empty.svelte";
  import { useApp } from "../../../state/app.svelte.ts";
  import { backupsText } from "../../../text/backups.ts";
  import { diagnosisText as t } from "../../../text/diagnosis.ts";
  import Progress from "../Progress.svelte";
  import { BackupsStore } from "../store.svelte.ts";
  import { DiagnosisStore } from "./store.svelte.ts";

  const { job, onretry }: { job: "diagnosis" | "salvage"; onretry: () => unknown } = $props();
  const app = useApp();
  const { lab } = app;
  const backups = app.feature(BackupsStore);
  const diagnosis = app.feature(DiagnosisStore);
  const status = $derived(backups.diagnosis[job]);
  const stopped = $derived(status?.state === "failed" ? backupsText.failed(t.running[job]) : backupsText.canceled);
</script>

{#if status?.state === "running" || status?.state === "done"}
  <Progress title={t.running[job]} progress={status.progress} oncancel={() => void diagnosis.cancel(job)} />
{:else}
  <div role="alert" data-testid="diagnosis-stopped">
    <Empty title={status === null ? t.notRun : stopped} hint={status?.error ?? ""}>
      <button class="btn" disabled={!lab.online} onclick={() => void onretry()}>
        {status === null ? t.paste.go : backupsText.retry}
      </button>
    </Empty>
  </div>
{/if}

<style>
  div {
    margin: auto;
    overflow-wrap: anywhere;
  }
</style>
