<!-- Restores a backup in a new lab, and switches this window to it. -->
<script lang="ts">
  import type { OpenBackup } from "../../../core/contract/backups/state.ts";
  import type { CheckReport } from "../../../core/contract/backups/report.ts";
  import Dialog from "../../parts/Dialog.svelte";
  import DialogFooter from "../../parts/DialogFooter.svelte";
  import { useApp } from "../../state/app.svelte.ts";
  import { Attempt } from "../../state/attempt.svelte.ts";
  import { backupsText } from "../../text/backups.ts";
  import { headlineOf } from "./report-text.ts";
  import { BackupsStore } from "./store.svelte.ts";

  const { backup, report, onclose }: { backup: OpenBackup; report: CheckReport | null; onclose: () => void } = $props();
  const app = useApp();
  const { lab, labs, preferences } = app;
  const backups = app.feature(BackupsStore);
  const t = backupsText.restore;
  const attempt = new Attempt();
  let created = $state.raw<{ readonly lab: string; readonly note: string } | null>(null);
  let closed = false;

  async function restore(): Promise<void> {
    if (created === null) {
      created = await lab.call("backups.createLab", { id: backup.id });
      // The switch reloads the page, so the user must read the note first.
      if (closed || created.note !== "") return;
    }
    const id = created.lab;
    await labs.move(async () => {
      await lab.call("labs.open", { id, left: "runs" });
      preferences.set("view", "keys");
      await preferences.saved();
      return id;
    });
  }

  function close(): void {
    closed = true;
    if (attempt.busy && created === null) backups.cancel(backup.id);
    onclose();
  }
</script>

<Dialog title={t.title} wide onclose={close}>
  <form onsubmit={(event) => (event.preventDefault(), void attempt.run(restore))}>
    <p>{t.about(backup.name)}</p>
    <p class="small muted">{t.copy}</p>
    {#if report?.restores === false}<p class="small warn">{headlineOf(report)}</p>{/if}
    <p class={["small", { bad: attempt.failure !== "" }]} role="status">
      {attempt.busy ? t.running(backup.progress) : attempt.failure || (created === null ? "" : t.created(created.note))}
    </p>
    <DialogFooter oncancel={close}>
      <button class="btn main" aria-disabled={attempt.busy} data-testid="backup-restore-go">
        {created === null ? t.go : t.switch}
      </button>
    </DialogFooter>
  </form>
</Dialog>

<style>
  form {
    display: grid;
    gap: var(--s3);
    overflow-wrap: anywhere;
  }
  p:empty {
    position: absolute;
  }
  [aria-disabled="true"] {
    opacity: 0.55;
  }
</style>
