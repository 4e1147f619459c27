<!-- Skews a member's clock, and explains what that does and does not affect. -->
<script lang="ts">
  import { untrack } from "svelte";
  import { SKEW_MS_MAX } from "../../core/contract/faults/state.ts";
  import { act } from "../actions/act.ts";
  import Dialog from "../parts/Dialog.svelte";
  import Segments from "../parts/Segments.svelte";
  import { useApp } from "../state/app.svelte.ts";
  import { text } from "../text/index.ts";
  import DialogFooter from "../parts/DialogFooter.svelte";

  const { host, onclose }: { host: string; onclose: () => void } = $props();
  const app = useApp();
  const { lab } = app;
  const t = text.skew;
  const USUAL_S = 90;
  const before = untrack(
    () => lab.faults.find((fault) => fault.kind === "clock-skew" && fault.host === host)?.amount ?? USUAL_S * 1000,
  );
  let seconds = $state(Math.abs(before) / 1000);
  let way = $state<"ahead" | "behind">(before < 0 ? "behind" : "ahead");

  function apply(event: SubmitEvent): void {
    event.preventDefault();
    act(app, t.title(host), "fault.skew", { host, amount: Math.round(seconds * 1000) * (way === "ahead" ? 1 : -1) });
    onclose();
  }
</script>

<Dialog title={t.title(host)} {onclose}>
  <form onsubmit={apply}>
    <div class="amount">
      <label>
        {t.label}<input
          class="field right"
          type="number"
          min="0"
          max={SKEW_MS_MAX / 1000}
          step="any"
          bind:value={seconds}
          data-testid="skew-seconds"
        />
      </label>
      <Segments
        label={t.way}
        choices={
          [
            ["ahead", t.ahead],
            ["behind", t.behind],
          ] as const
        }
        value={way}
        onchange={(one) => (way = one)}
      />
    </div>
    <p class="muted small">{t.does}</p>
    <p class="muted small">{t.doesNot}</p>
    <DialogFooter oncancel={onclose}>
      <button class="btn main" disabled={!lab.connected} data-testid="skew-go">{text.link.go}</button>
    </DialogFooter>
  </form>
</Dialog>

<style>
  form,
  label {
    display: grid;
    gap: var(--s1);
  }
  form {
    gap: var(--s3);
  }
  label {
    font-size: var(--t-small);
    color: var(--ink-2);
    flex: 1;
  }
  .amount {
    display: flex;
    align-items: end;
    gap: var(--s3);
  }
  .field {
    color: var(--ink);
  }
</style>
