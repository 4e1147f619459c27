<!-- Asks for a name to rename or clone a lab. -->
<script lang="ts">
  import { untrack } from "svelte";
  import { type LabSummary, nameProblem } from "../../../core/contract/labs/state.ts";
  import { useApp } from "../../state/app.svelte.ts";
  import { text } from "../../text/index.ts";
  import LabForm from "./LabForm.svelte";

  const { kind, about, onback }: { kind: "clone" | "rename"; about: LabSummary; onback: () => void } = $props();
  const { lab, labs } = useApp();
  const t = text.labs;
  let name = $state(untrack(() => (kind === "rename" ? about.name : "")));
  const running = $derived(about.state === "running");

  async function go(): Promise<void> {
    if (kind === "clone") await lab.call("labs.clone", { id: about.id, name, stopFirst: running });
    else await lab.call("labs.rename", { id: about.id, name });
    await labs.load();
    onback();
  }
</script>

<LabForm
  hint={nameProblem(name) !== "" && name !== "" ? nameProblem(name) : kind === "clone" ? t.cloneHint : t.renameHint}
  warnings={kind === "clone" ? t.copyWarnings(about, "clone") : []}
  go={kind === "clone" ? t.cloneGo : t.renameGo}
  doing={t.cloning}
  cancellable={kind === "clone"}
  ready={nameProblem(name) === "" && (kind === "clone" || name !== about.name)}
  testid="lab-go"
  {onback}
  ongo={go}
>
  <label>
    {t.name}<input class="field" bind:value={name} autocomplete="off" spellcheck="false" data-testid="lab-name" />
  </label>
</LabForm>
