<!-- Confirms that a backup is closed although its rehearsal is running. -->
<script lang="ts">
  import Dialog from "../../parts/Dialog.svelte";
  import DialogFooter from "../../parts/DialogFooter.svelte";
  import { rehearsalText } from "../../text/rehearsal.ts";

  const { onconfirm, onclose }: { onconfirm: () => void; onclose: () => void } = $props();
  const t = rehearsalText.close;
</script>

<Dialog title={t.title} {onclose}>
  <p>{t.about}</p>
  <DialogFooter oncancel={onclose}><button class="btn danger" onclick={onconfirm}>{t.go}</button></DialogFooter>
</Dialog>
