<!-- Confirms that the salvaged snapshot may be deleted. -->
<script lang="ts">
  import Dialog from "../../../parts/Dialog.svelte";
  import DialogFooter from "../../../parts/DialogFooter.svelte";
  import { useApp } from "../../../state/app.svelte.ts";
  import { diagnosisText as t } from "../../../text/diagnosis.ts";
  import { DiagnosisStore } from "./store.svelte.ts";

  const { onclose }: { onclose: () => void } = $props();
  const diagnosis = useApp().feature(DiagnosisStore);
</script>

<Dialog title={t.close.title} {onclose}>
  <p>{t.close.about}</p>
  <DialogFooter oncancel={onclose}>
    <button class="btn danger" onclick={() => void diagnosis.close()}>{t.close.go}</button>
  </DialogFooter>
</Dialog>
