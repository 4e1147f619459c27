<!-- Asks for confirmation before a key is deleted. -->
<script lang="ts">
  import { act } from "../actions/act.ts";
  import { printableKey } from "../derive/bytes.ts";
  import Dialog from "../parts/Dialog.svelte";
  import { useApp } from "../state/app.svelte.ts";
  import { text } from "../text/index.ts";
  import DialogFooter from "../parts/DialogFooter.svelte";

  const { name, onclose }: { name: string; onclose: () => void } = $props();
  const app = useApp();
  const { lab } = app;
  const t = text.keys;

  function remove(event: SubmitEvent): void {
    event.preventDefault();
    act(app, t.remove, "keys.delete", { key: name });
    onclose();
  }
</script>

<Dialog title={t.deleteTitle} {onclose}>
  <form onsubmit={remove}>
    <p class="muted">{t.deleteBody(printableKey(name))}</p>
    <DialogFooter oncancel={onclose}>
      <button class="btn danger" disabled={!lab.connected} data-testid="delete-go">{t.deleteGo}</button>
    </DialogFooter>
  </form>
</Dialog>

<style>
  form {
    display: grid;
    gap: var(--s4);
  }
  p {
    overflow-wrap: anywhere;
  }
</style>
