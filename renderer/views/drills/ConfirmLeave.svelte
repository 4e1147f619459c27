<!-- Asks for confirmation to give up an open drill, or to leave one that is over. -->
<script lang="ts">
  import { useApp } from "../../state/app.svelte.ts";
  import { drillsText } from "../../text/drills.ts";
  import { attempt } from "./attempt.ts";

  const app = useApp();
  const { drills, lab, preferences } = app;
  const t = drillsText.pane;
  let busy = $state(false);
  const over = $derived(drills.drill?.phase !== "open");
  /** A rehearsal is not in the list of drills, and is not stored. */
  const isStored = $derived(
    drills.drill?.report?.notKept === "" && drills.all.some(({ name }) => name === drills.drill?.name),
  );

  async function go(leaves: boolean): Promise<void> {
    busy = true;
    if (leaves) await attempt(app, t.leave, drills.leave());
    else {
      preferences.set("view", "drills");
      await attempt(app, t.giveUp, lab.call("drill.giveUp", {}));
    }
    busy = false;
    drills.leaving = false;
  }
</script>

<div class="ask" role="group" aria-label={t.leave} data-testid="drill-leave-ask">
  <p class="small" role="status">
    {over ? (busy ? t.leaving : isStored ? t.leaveAsk : t.leaveAskNotKept) : t.giveUpAsk}
  </p>
  <button
    class="btn quiet"
    disabled={busy}
    {@attach (button) => button.focus()}
    onclick={() => (drills.leaving = false)}
  >
    {over ? t.stayOver : t.stay}
  </button>
  <button
    class={["btn", { danger: !over, main: over }]}
    disabled={busy || !lab.online}
    data-testid="drill-leave-go"
    onclick={() => go(over)}
  >
    {over ? t.leaveGo : t.giveUpGo}
  </button>
  {#if !over}
    <button class="btn quiet" disabled={busy || !lab.online} data-testid="drill-discard" onclick={() => go(true)}>
      {t.discard}
    </button>
  {/if}
</div>

<style>
  .ask {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--s2);
  }
  p {
    flex: 1 1 100%;
  }
</style>
