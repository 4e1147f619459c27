<!-- A lab from a file that was saved here or sent by somebody. -->
<script lang="ts">
  import { nameProblem } from "../../../core/lab/contract/labs.ts";
  import { lab, labs, screen } from "../../state/app.ts";
  import { text } from "../../text/index.ts";
  import LabForm from "./LabForm.svelte";

  const { onback }: { onback: () => void } = $props();
  const t = text.labs;
  let path = $state("");
  let name = $state("");

  async function go(): Promise<void> {
    const { id } = await lab.call("labs.import", { path: path.trim(), name });
    await labs.load();
    screen.dialog = { kind: "labs", page: { name: "open", id } };
  }
</script>

<LabForm
  hint={t.importHint}
  go={t.importGo}
  doing={t.importing}
  ready={path.trim() !== "" && (name === "" || nameProblem(name) === "")}
  testid="lab-go"
  {onback}
  ongo={go}
>
  <label>{t.importPath}<input class="field mono" bind:value={path} autocomplete="off" spellcheck="false" data-testid="lab-path" /></label>
  <label>{t.importName}<input class="field" bind:value={name} autocomplete="off" spellcheck="false" data-testid="lab-name" /></label>
</LabForm>
