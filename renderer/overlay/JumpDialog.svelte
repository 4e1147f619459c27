<!-- Jumps to an index in the Raft log. -->
<script lang="ts">
  import Dialog from "../parts/Dialog.svelte";
  import { useApp } from "../state/app.svelte.ts";
  import { text } from "../text/index.ts";
  import { columnsOf } from "../views/log/lanes.ts";
  import DialogFooter from "../parts/DialogFooter.svelte";

  const { onclose }: { onclose: () => void } = $props();
  const { lab, preferences, screen } = useApp();
  const t = text.log;
  const columns = $derived(lab.state === null ? { first: 1, last: 0 } : columnsOf(lab.state));
  let wanted = $state("");

  function jump(event: SubmitEvent): void {
    event.preventDefault();
    const index = Number(wanted.replace(/[,\s]/g, ""));
    if (!Number.isInteger(index) || wanted.trim() === "") return;
    preferences.set("view", "log");
    screen.jumpTo(index);
    onclose();
  }
</script>

<Dialog title={t.jump} {onclose}>
  <form onsubmit={jump}>
    <label>
      {t.jumpLabel}<input
        class="field"
        inputmode="numeric"
        bind:value={wanted}
        placeholder={t.jumpHint(columns.first, columns.last)}
        data-testid="jump-index"
      />
    </label>
    <DialogFooter oncancel={onclose}>
      <button class="btn main">{t.jumpGo}</button>
    </DialogFooter>
  </form>
</Dialog>

<style>
  form {
    display: grid;
    gap: var(--s4);
  }
  label {
    display: grid;
    gap: var(--s1);
    font-size: var(--t-small);
    color: var(--ink-2);
  }
  .field {
    color: var(--ink);
  }
</style>
