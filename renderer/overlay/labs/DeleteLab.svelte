<!-- Deletes a lab permanently, after the user has typed its name. -->
<script lang="ts">
  import type { LabSummary } from "../../../core/contract/labs/state.ts";
  import { useApp } from "../../state/app.svelte.ts";
  import { text } from "../../text/index.ts";
  import LabForm from "./LabForm.svelte";

  const { about, onback }: { about: LabSummary; onback: () => void } = $props();
  const { lab, labs, screen } = useApp();
  const t = text.labs;
  let confirm = $state("");

  async function go(): Promise<void> {
    const { id, name } = about;
    await lab.call("labs.delete", { id, confirm });
    screen.notice(t.deleted(name), "plain");
    await labs.load();
    onback();
  }
</script>

<LabForm
  hint={t.deleteHint(about.folder)}
  go={t.deleteGo}
  doing={t.deleting}
  danger
  ready={confirm === about.name}
  testid="lab-go"
  {onback}
  ongo={go}
>
  <label>
    {t.deleteConfirm(about.name)}<input
      class="field"
      bind:value={confirm}
      autocomplete="off"
      spellcheck="false"
      data-testid="lab-confirm"
    />
  </label>
</LabForm>
