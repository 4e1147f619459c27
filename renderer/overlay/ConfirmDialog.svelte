<!-- Asks before an action that discards something. Cancel has the focus. -->
<script lang="ts">
  import Dialog from "../parts/Dialog.svelte";
  import DialogFooter from "../parts/DialogFooter.svelte";
  import type { DialogRequest } from "../state/screen.svelte.ts";

  const { request, onclose }: { request: DialogRequest & { kind: "confirm" }; onclose: () => void } = $props();

  function confirm(): void {
    request.answer(true);
    onclose();
  }

  // Every other way of closing the dialog is a refusal.
  $effect(() => {
    const { answer } = request;
    return () => answer(false);
  });
</script>

<Dialog title={request.title} {onclose}>
  <p>{request.text}</p>
  {#if request.command !== undefined}<code>{request.command}</code>{/if}
  <DialogFooter oncancel={onclose}>
    <button class="btn danger" data-testid="confirm" onclick={confirm}>{request.action}</button>
  </DialogFooter>
</Dialog>

<style>
  p,
  code {
    overflow-wrap: anywhere;
  }
  code {
    padding: var(--s1) var(--s2);
    border: 1px solid var(--line);
    border-radius: var(--radius-s);
    background: var(--sunken);
  }
</style>
