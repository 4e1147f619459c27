<!-- Whether etcd starts on each data directory, and how they compare. -->
<script lang="ts">
  import { isInInput } from "../../../../core/contract/diagnosis/commands.ts";
  import type { DiagnosisReport } from "../../../../core/contract/diagnosis/report.ts";
  import { useApp } from "../../../state/app.svelte.ts";
  import { Attempt } from "../../../state/attempt.svelte.ts";
  import { historyText } from "../../../text/backup-history.ts";
  import { diagnosisText } from "../../../text/diagnosis.ts";
  import { BackupsStore } from "../store.svelte.ts";
  import Card from "./Card.svelte";
  import { DiagnosisStore } from "./store.svelte.ts";

  const { report }: { report: DiagnosisReport } = $props();
  const app = useApp();
  const { lab } = app;
  const backups = app.feature(BackupsStore);
  const diagnosis = app.feature(DiagnosisStore);
  const { directories, comparison } = $derived(report);
  const t = diagnosisText.directories;
  const TONES = { yes: "good", no: "bad", "as-new-member": "warn", "not-checked": "" } as const;
  const opening = new Attempt();
  /** Only an input with one data directory opens as a backup. */
  const single = $derived(
    backups.diagnosis.inputs.filter((name) => directories.filter(({ path }) => isInInput(path, name)).length === 1),
  );
</script>

<Card title={t.title}>
  {#each directories as directory, at (at)}
    {const { path, starts, reason, revision } = $derived(directory)}
    {const input = $derived(single.find((name) => isInInput(path, name)))}
    <div class="small">
      <p>
        <b class="strong">{path}</b>
        <span class="badge {TONES[starts]}">{t.starts[starts]}</span>
        {#if comparison?.newest.includes(path)}<span class="badge accent">{t.newest}</span>{/if}
      </p>
      <p>{reason}</p>
      <p class="muted">{t.facts(directory)}</p>
      {#if input !== undefined && revision !== undefined}
        <p class="buttons">
          <button
            class={["btn", { main: report.causes.length === 0 }]}
            aria-label="{historyText.open}: {path}"
            disabled={!lab.online || opening.busy}
            onclick={() => void opening.run(() => diagnosis.openAsBackup(input, "history"))}
          >
            {historyText.open}
          </button>
          <button
            class="btn"
            aria-label="{diagnosisText.openAsBackup}: {path}"
            disabled={!lab.online || opening.busy}
            onclick={() => void opening.run(() => diagnosis.openAsBackup(input))}
          >
            {diagnosisText.openAsBackup}
          </button>
        </p>
      {/if}
    </div>
  {/each}
  {#if comparison !== undefined}
    <div class="small">
      {#each comparison.details as detail, at (at)}<p>{detail}</p>{/each}
    </div>
  {/if}
</Card>

<style>
  div {
    display: grid;
    justify-items: start;
    gap: var(--s1);
    padding-top: var(--s2);
    border-top: 1px solid var(--line);
  }
  .buttons {
    display: flex;
    flex-wrap: wrap;
    gap: var(--s2);
  }
</style>
