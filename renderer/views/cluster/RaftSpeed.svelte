<!-- A slider for the speed of Raft on all members, from real time down to 1/100. -->
<script lang="ts">
  import { act, realEtcdReason } from "../../actions/act.ts";
  import { SLOWDOWNS } from "../../actions/index.ts";
  import { useApp } from "../../state/app.svelte.ts";
  import { text } from "../../text/index.ts";

  const app = useApp();
  const { lab } = app;
  const t = text.cluster;
  /**
   * How long the slider keeps the chosen value after the lab accepted it, in case the lab reports another one at once.
   */
  const KEEP_MS = 1000;

  const slowdown = $derived(lab.faults.find((fault) => fault.kind === "slow-motion")?.amount ?? 1);
  /** Chosen here but not confirmed yet. Updates that arrive meanwhile are older, and must not move the slider. */
  let asked = $state<number | null>(null);
  const shown = $derived(asked ?? slowdown);
  const at = $derived(SLOWDOWNS.findLastIndex((pace) => pace <= shown));
  let choices = 0;

  $effect(() => {
    if (asked === slowdown) asked = null;
  });

  function choose(event: Event & { currentTarget: HTMLInputElement }): void {
    const wanted = SLOWDOWNS[Number(event.currentTarget.value)] ?? 1;
    if (wanted === shown) return;
    asked = wanted;
    const choice = ++choices;
    act(app, t.pace, "fault.pace", { slowdown: wanted }, (done) =>
      setTimeout(() => choice === choices && (asked = null), done ? KEEP_MS : 0),
    );
  }
</script>

<label class={{ slow: shown > 1 }} title={realEtcdReason(app, "slow-motion") || t.pace}>
  <span class="small muted">{t.paceOf(shown)}</span>
  <input
    type="range"
    min="0"
    max={SLOWDOWNS.length - 1}
    step="1"
    value={at}
    aria-label={t.pace}
    aria-valuetext={t.paceOf(shown)}
    disabled={!lab.connected || realEtcdReason(app, "slow-motion") !== ""}
    data-testid="pace"
    onchange={choose}
  />
</label>

<style>
  label {
    display: flex;
    align-items: center;
    gap: var(--s2);
  }
  label span {
    min-width: 54px;
    text-align: right;
  }
  .slow span {
    color: var(--warn);
    font-weight: 600;
  }
  input {
    width: 92px;
    accent-color: var(--accent);
  }
</style>
