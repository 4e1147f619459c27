<!-- Sets the latency between two zones. A latency of 0 removes it. -->
<script lang="ts">
  import { untrack } from "svelte";
  import { linkFaults } from "../../core/contract/faults/link/index.ts";
  import { act } from "../actions/act.ts";
  import { undoFault } from "../actions/index.ts";
  import { zoneFaultOf } from "../derive/zones.ts";
  import AmountField from "../parts/AmountField.svelte";
  import Dialog from "../parts/Dialog.svelte";
  import DialogFooter from "../parts/DialogFooter.svelte";
  import LongName from "../parts/LongName.svelte";
  import { useApp } from "../state/app.svelte.ts";
  import { text } from "../text/index.ts";
  import { zonesText } from "../text/zones.ts";

  const { zone, onclose }: { zone: string; onclose: () => void } = $props();
  const app = useApp();
  const { lab } = app;
  const t = zonesText.latency;
  const range = linkFaults.delay.amount!;
  const others = untrack(() => lab.zones.map(({ name }) => name).filter((name) => name !== zone));
  let other = $state(others[0] ?? "");
  const active = $derived(zoneFaultOf(lab.faults, "zone-latency", zone, other));
  let amount = $state(untrack(() => active?.amount ?? range.usual));
  const isValid = $derived(Number.isInteger(amount) && amount >= 0 && amount <= range.most);

  function choose(name: string): void {
    other = name;
    amount = active?.amount ?? amount;
  }

  function apply(event: SubmitEvent): void {
    event.preventDefault();
    if (amount > 0) act(app, t.title, "zone.latency", { zone, other, amount });
    else if (active !== undefined) undoFault(app, active);
    onclose();
  }
</script>

<Dialog title={t.title} {onclose}>
  <form onsubmit={apply}>
    <fieldset>
      <legend>
        {t.zone}<b class="strong plain cut"><LongName text={zone} /></b>{t.other}
      </legend>
      {#each others as name (name)}
        <label>
          <input type="radio" name="other" aria-label={name} checked={name === other} onchange={() => choose(name)} />
          <LongName text={name} />
        </label>
      {/each}
    </fieldset>
    <AmountField label={t.amount} most={range.most} step={range.step} bind:amount />
    <p class={isValid ? "strong" : "bad"} role="status">{isValid ? t.times(amount) : t.invalid(range.most)}</p>
    <p class="muted small">{t.hint}</p>
    <DialogFooter oncancel={onclose}>
      <button class="btn main" disabled={!lab.connected || !isValid}>{text.link.go}</button>
    </DialogFooter>
  </form>
</Dialog>

<style>
  form {
    display: grid;
    gap: var(--s3);
  }
  fieldset {
    display: flex;
    flex-wrap: wrap;
    gap: var(--s1) var(--s4);
    min-width: 0;
    padding: 0;
    border: 0;
  }
  legend {
    display: flex;
    gap: var(--s1);
    max-width: 100%;
    padding: 0 0 var(--s1);
    font-size: var(--t-small);
    color: var(--ink-2);
  }
  b {
    display: flex;
  }
  label {
    display: flex;
    align-items: center;
    gap: var(--s2);
    min-width: 0;
    min-height: 24px;
  }
  input {
    flex: none;
    accent-color: var(--accent-fill);
  }
</style>
