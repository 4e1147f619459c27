<!-- Asks for confirmation to leave a drill. Its lab shuts down, and an unfinished attempt is not scored. -->
<script lang="ts">
  import { drills, lab, screen } from "../../state/app.ts";
  import { text } from "../../text/index.ts";
  import { drillsText } from "../../text/drills.ts";

  const t = drillsText.pane;
  let busy = $state(false);
  const over = $derived(drills.drill?.phase === "over");

  function go(): void {
    busy = true;
    drills
      .leave()
      .catch((error: unknown) =>
        screen.notice(text.notices.failed(t.leave, error instanceof Error ? error.message : String(error))),
      )
      .finally(() => {
        busy = false;
        drills.leaving = false;
      });
  }
</script>

<div class="ask" role="group" aria-label={t.leave} data-testid="drill-leave-ask">
  <p class="small" role="status">{busy ? t.leaving : over ? t.leaveAsk : t.giveUpAsk}</p>
  <button class="btn quiet" disabled={busy} onclick={() => (drills.leaving = false)}>
    {over ? t.stayOver : t.stay}
  </button>
  <button
    class="btn"
    class:danger={!over}
    class:main={over}
    disabled={busy || !lab.online}
    data-testid="drill-leave-go"
    onclick={go}
  >
    {over ? t.leaveGo : t.giveUpGo}
  </button>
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
