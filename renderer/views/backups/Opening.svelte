<!-- A backup that is not ready: the progress of opening it, or why that failed. -->
<script lang="ts">
  import type { OpenBackup } from "../../../core/contract/backups/state.ts";
  import { useApp } from "../../state/app.svelte.ts";
  import { backupsText as t } from "../../text/backups.ts";
  import DiagnoseButton from "./diagnosis/DiagnoseButton.svelte";
  import NotOpened from "./NotOpened.svelte";
  import Progress from "./Progress.svelte";
  import { BackupsStore } from "./store.svelte.ts";

  const { backup }: { backup: OpenBackup } = $props();
  const backups = useApp().feature(BackupsStore);
  const close = (): void => backups.close(backup.id);
</script>

{#if backup.state === "failed"}
  <NotOpened name={backup.name} error={backup.error} onclose={close}><DiagnoseButton {backup} /></NotOpened>
{:else}
  <Progress title={t.opening(backup.name)} progress={backup.progress} oncancel={close} />
{/if}
