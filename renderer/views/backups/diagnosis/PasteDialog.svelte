<!-- A field for a log, in which it can be edited before it is diagnosed. -->
<script lang="ts">
  import Dialog from "../../../parts/Dialog.svelte";
  import DialogFooter from "../../../parts/DialogFooter.svelte";
  import { useApp } from "../../../state/app.svelte.ts";
  import { diagnosisText as t } from "../../../text/diagnosis.ts";
  import { DiagnosisStore } from "./store.svelte.ts";

  const { onclose }: { onclose: () => void } = $props();
  const diagnosis = useApp().feature(DiagnosisStore);
  let log = $state("");
</script>

<Dialog title={t.paste.title} broad {onclose}>
  <textarea
    class="field"
    rows="16"
    aria-label={t.paste.label}
    placeholder={t.paste.label}
    autocomplete="off"
    spellcheck="false"
    bind:value={log}
  ></textarea>
  <DialogFooter oncancel={onclose}>
    <button class="btn main" disabled={log.trim() === ""} onclick={() => void diagnosis.paste(log)}>
      {t.paste.go}
    </button>
  </DialogFooter>
</Dialog>

<style>
  textarea {
    white-space: pre;
  }
</style>
