<!-- Asks for the amount of a link fault or a disk fault. -->
<script lang="ts">
  import { untrack } from "svelte";
  import { diskFaults } from "../../core/contract/faults/host/index.ts";
  import { linkFaults } from "../../core/contract/faults/link/index.ts";
  import { act } from "../actions/act.ts";
  import { faultOn } from "../actions/index.ts";
  import AmountField from "../parts/AmountField.svelte";
  import Dialog from "../parts/Dialog.svelte";
  import { useApp } from "../state/app.svelte.ts";
  import type { DialogRequest } from "../state/screen.svelte.ts";
  import { text } from "../text/index.ts";
  import DialogFooter from "../parts/DialogFooter.svelte";

  const { request, onclose }: { request: Extract<DialogRequest, { kind: "link" | "disk" }>; onclose: () => void } =
    $props();
  const app = useApp();
  const { lab } = app;
  const {
    amount: range,
    words,
    title,
  } = untrack(() => {
    if (request.kind === "disk") {
      const { amount, window } = diskFaults[request.fault];
      return { amount: amount!, words: amount!, title: window.title(request.host) };
    }
    const { amount, window } = linkFaults[request.fault];
    return { amount: amount!, words: window, title: window.title(request.from, request.to) };
  });

  /** If the fault is already active, its amount is the initial value. */
  const before = untrack(() =>
    request.kind === "link"
      ? faultOn(app, request.from, request.to, request.fault)
      : lab.faults.find((fault) => fault.kind === request.fault && fault.host === request.host),
  );
  let amount = $state(before === undefined ? range.usual : Math.round(before.amount / range.one));
  let both = $state(false);

  function apply(event: SubmitEvent): void {
    event.preventDefault();
    if (request.kind === "disk")
      act(app, title, "fault.disk", { host: request.host, kind: request.fault, amount: amount * range.one });
    else {
      const ends = [[request.from, request.to], ...(both ? [[request.to, request.from]] : [])] as [string, string][];
      for (const [from, to] of ends)
        act(app, title, "fault.link", { from, to, kind: request.fault, amount: amount * range.one });
    }
    onclose();
  }
</script>

<Dialog {title} {onclose}>
  <form onsubmit={apply}>
    <AmountField label={words.label!} most={range.most} step={range.step} bind:amount />
    {#if request.kind === "link"}
      <label class="both"><input type="checkbox" bind:checked={both} />{text.link.both}</label>
    {/if}
    <p class="muted small">{words.hint}</p>
    <DialogFooter oncancel={onclose}>
      <button class="btn main" disabled={!lab.connected}>{text.link.go}</button>
    </DialogFooter>
  </form>
</Dialog>

<style>
  form {
    display: grid;
    gap: var(--s3);
  }
  .both {
    display: flex;
    align-items: center;
    gap: var(--s2);
    font-size: var(--t-small);
  }
  input[type="checkbox"] {
    accent-color: var(--accent-fill);
  }
</style>
