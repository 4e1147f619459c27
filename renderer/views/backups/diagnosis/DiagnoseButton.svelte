<!-- Diagnoses what this window opened as a backup: an archive may hold logs or a damaged data directory. -->
<script lang="ts">
  import type { OpenBackup } from "../../../../core/contract/backups/state.ts";
  import { useApp } from "../../../state/app.svelte.ts";
  import { diagnosisText as t } from "../../../text/diagnosis.ts";
  import { BackupsStore } from "../store.svelte.ts";
  import { fileSource } from "./sources.ts";
  import { DiagnosisStore } from "./store.svelte.ts";

  const { backup }: { backup: OpenBackup } = $props();
  const app = useApp();
  const { lab } = app;
  const backups = app.feature(BackupsStore);
  const diagnosis = app.feature(DiagnosisStore);
  const file = $derived(backups.files.get(backup.id));

  function diagnose(): void {
    const { id, state } = backup;
    void diagnosis.add([fileSource(file!)]);
    if (state === "failed") backups.close(id);
  }
</script>

{#if file !== undefined}<button class="btn" disabled={!lab.online} onclick={diagnose}>{t.diagnoseIt}</button>{/if}
