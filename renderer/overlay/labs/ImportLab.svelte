<!-- Imports a lab from a saved file. -->
<script lang="ts">
  import { onDestroy } from "svelte";
  import { type ImportProgress, nameProblem } from "../../../core/contract/labs/state.ts";
  import { useApp } from "../../state/app.svelte.ts";
  import { text } from "../../text/index.ts";
  import LabForm from "./LabForm.svelte";

  const { onback }: { onback: () => void } = $props();
  const { lab, labs, screen } = useApp();
  const t = text.labs;
  let path = $state("");
  let name = $state("");
  let unpacking = $state(false);
  let progress = $state<ImportProgress | null>(null);
  const PROGRESS_MS = 300;

  // Ignore a failed progress call: the import then fails too, and reports the error.
  $effect(() => {
    if (!unpacking) return;
    const timer = setInterval(
      () =>
        lab.call("labs.importProgress", {}).then(
          (now) => (progress = now),
          () => undefined,
        ),
      PROGRESS_MS,
    );
    return () => clearInterval(timer);
  });
  onDestroy(() => {
    if (unpacking) lab.call("labs.cancelImport", {}).catch(() => undefined);
  });

  async function go(): Promise<void> {
    progress = null;
    unpacking = true;
    const { id } = await lab.call("labs.import", { path: path.trim(), name }).finally(() => (unpacking = false));
    await labs.load();
    screen.dialog = { kind: "labs", page: { name: "open", id } };
  }
</script>

<LabForm
  hint={t.importHint}
  go={t.importGo}
  doing={progress === null || progress.total === 0 ? t.importing : t.importingShare(progress.done / progress.total)}
  cancellable
  ready={path.trim() !== "" && (name === "" || nameProblem(name) === "")}
  testid="lab-go"
  {onback}
  ongo={go}
>
  <label>
    {t.importPath}<input
      class="field mono"
      bind:value={path}
      autocomplete="off"
      spellcheck="false"
      data-testid="lab-path"
    />
  </label>
  <label>
    {t.importName}<input class="field" bind:value={name} autocomplete="off" spellcheck="false" data-testid="lab-name" />
  </label>
</LabForm>
