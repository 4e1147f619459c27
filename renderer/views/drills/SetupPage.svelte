<!-- The progress of a drill's setup, or the error if it failed. -->
<script lang="ts">
  import { type DrillView, SETUP_STEPS } from "../../../core/contract/drills/state.ts";
  import { span } from "../../derive/format.ts";
  import SelfTestButton from "../../parts/SelfTestButton.svelte";
  import Stages from "../../parts/Stages.svelte";
  import { useApp } from "../../state/app.svelte.ts";
  import { drillsText } from "../../text/drills.ts";
  import { attempt } from "./attempt.ts";

  const { drill }: { drill: DrillView } = $props();
  const app = useApp();
  const { drills, lab, screen } = app;
  const t = drillsText.setUp;
  let busy = $state(false);
  const from = $derived(drill.steps[0]?.at ?? screen.now);

  function go(what: string, action: () => Promise<void>): void {
    busy = true;
    void attempt(app, what, action()).then(() => (busy = false));
  }
</script>

<div class="scroll page" data-testid="drill-setup">
  {#if drill.phase === "failed"}
    <h2>{t.failed(drill.title)}</h2>
    <p class="muted">{t.failedHint}</p>
    <pre role="alert">{drill.problem}</pre>
    <div class="buttons">
      <button
        class="btn main"
        disabled={busy || !lab.online}
        onclick={() => go(t.retry, () => drills.again(drill.seed))}
      >
        {t.retry}
      </button>
      <button class="btn" disabled={busy || !lab.online} onclick={() => go(t.back, () => drills.leave())}>
        {t.back}
      </button>
      <SelfTestButton />
    </div>
  {:else}
    <h2>{t.title(drill.title)}</h2>
    <p class="muted">{t.hint}</p>
    <Stages stages={drill.steps.map(({ step }) => SETUP_STEPS[step])} />
    <p class="small muted">{t.seed(drill.seed)}. {t.elapsed(span(screen.now - from))}</p>
    <div>
      <button
        class="btn"
        disabled={busy || !lab.online}
        data-testid="drill-cancel"
        onclick={() => go(t.cancel, () => drills.leave())}
      >
        {busy ? t.cancelling : t.cancel}
      </button>
    </div>
  {/if}
</div>

<style>
  .page {
    margin: auto;
    padding: var(--s6);
    max-width: 560px;
    display: grid;
    gap: var(--s3);
  }
  h2 {
    font-size: var(--t-title);
  }
  pre {
    white-space: pre-wrap;
    overflow-wrap: anywhere;
    background: var(--sunken);
    padding: var(--s3);
    border-radius: var(--radius-s);
  }
  .buttons {
    display: flex;
    gap: var(--s2);
  }
</style>
