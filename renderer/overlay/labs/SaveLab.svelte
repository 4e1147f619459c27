<!-- Saves a lab to a single file. -->
<script lang="ts">
  import type { LabSummary } from "../../../core/contract/labs/state.ts";
  import { useApp } from "../../state/app.svelte.ts";
  import { text } from "../../text/index.ts";
  import LabForm from "./LabForm.svelte";

  const { about, onback }: { about: LabSummary; onback: () => void } = $props();
  const { lab, labs, screen } = useApp();
  const t = text.labs;
  const running = $derived(about.state === "running");

  async function go(): Promise<void> {
    const { path } = await lab.call("labs.save", { id: about.id, stopFirst: running });
    screen.notice(t.saved(path), "plain");
    onback();
  }
</script>

<LabForm
  hint={t.saveHint(labs.saved)}
  warnings={t.copyWarnings(about, "file")}
  go={t.saveGo}
  doing={t.saving}
  cancellable
  ready
  testid="lab-go"
  {onback}
  ongo={go}
/>
