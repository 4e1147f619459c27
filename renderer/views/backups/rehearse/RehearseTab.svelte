<!-- Rehearses the recovery of the backup's cluster, and saves the runbook. -->
<script lang="ts">
  import { untrack } from "svelte";
  import type { RehearsalSettings } from "../../../../core/contract/rehearsal/commands.ts";
  import type { Scenario } from "../../../../core/contract/rehearsal/state.ts";
  import { isVendor } from "../../../../core/contract/diagnosis/distributions.ts";
  import Icon from "../../../parts/Icon.svelte";
  import { useApp } from "../../../state/app.svelte.ts";
  import { text } from "../../../text/index.ts";
  import { rehearsalText as t } from "../../../text/rehearsal.ts";
  import { save } from "../../drills/files.ts";
  import { inSettingsTerms } from "../control-terms.ts";
  import Pending from "../Pending.svelte";
  import ClusterFacts from "./ClusterFacts.svelte";
  import { RehearsalState } from "./rehearsal.svelte.ts";
  import RunbookDialog from "./RunbookDialog.svelte";
  import ScenarioCard from "./ScenarioCard.svelte";
  import SettingsDialog from "./SettingsDialog.svelte";

  const POLL_MS = 500;
  const { id, unlocks }: { id: string; unlocks: number } = $props();
  const app = useApp();
  const { drills, lab, preferences, screen } = app;
  const rehearsal = new RehearsalState(
    lab,
    untrack(() => id),
  );
  const view = $derived(rehearsal.query.value);
  const isRunning = $derived(rehearsal.isRunning);
  const possible = $derived(view?.scenarios.flatMap(({ scenario, whyNot }) => (whyNot === "" ? scenario : [])) ?? []);
  /** what the settings dialog begins with, while it is open */
  let edited = $state.raw<RehearsalSettings | null>(null);
  let showsRunbook = $state(false);
  const saveRunbook = (): void => void save(app, t.runbook.save, lab.call("rehearsal.runbook", { id }));

  $effect(() => {
    // With other keys, the backend plans the rehearsal again.
    void unlocks;
    if (lab.online) untrack(() => void rehearsal.load());
  });
  $effect(() => {
    if (!isRunning || !lab.online) return;
    const timer = setInterval(() => document.hidden || rehearsal.query.busy || void rehearsal.load(), POLL_MS);
    return () => clearInterval(timer);
  });

  function attempt(what: string, action: Promise<unknown>): void {
    action.catch((error: unknown) =>
      screen.notice(text.notices.failed(what, inSettingsTerms(error instanceof Error ? error.message : String(error)))),
    );
  }

  async function startByHand(scenario: Scenario): Promise<void> {
    await drills.started(lab.call("rehearsal.start", { id, scenario }));
    preferences.set("view", "drills");
  }
</script>

{#snippet settingsButton()}
  <button
    class="btn"
    aria-haspopup="dialog"
    data-testid="rehearsal-settings"
    disabled={!lab.online}
    onclick={() =>
      attempt(
        t.settings.title,
        rehearsal.settings().then((settings) => (edited = settings)),
      )
    }
  >
    {t.cluster.change}
  </button>
{/snippet}

{#if view === null}
  <Pending query={rehearsal.query} title={t.planning} ids={[id]} onretry={() => rehearsal.load()}>
    <!-- If the evidence conflicts, there is no plan until a setting decides. -->
    {@render settingsButton()}
  </Pending>
{:else}
  <div class="page scroll" data-testid="rehearsal">
    <div class="columns">
      <div class="scenarios">
        <div class="head">
          <h2>{t.title}</h2>
          <button
            class={["btn", { main: !isRunning }]}
            data-testid="rehearsal-all"
            disabled={!lab.online}
            onclick={() =>
              isRunning ? attempt(t.cancel, rehearsal.cancel()) : attempt(t.runAll, rehearsal.run(possible))
            }
          >
            <Icon name={isRunning ? "stop" : "play"} size={14} />{isRunning ? t.cancel : t.runAll}
          </button>
          <p class="small muted">{t.about}</p>
          {#if view.storageProblem !== ""}<p class="small bad" role="alert">{t.notStored(view.storageProblem)}</p>{/if}
          {#if view.cluster.unsupportedLayout !== ""}
            <p class="small warn" data-testid="rehearsal-unsupported">{t.unsupported(view.cluster)}</p>
          {:else if isVendor(view.cluster.distribution)}
            <p class="small warn">{t.vendor(view.cluster)}</p>
          {/if}
        </div>
        {#each view.scenarios as one (one.scenario)}
          <ScenarioCard
            view={one}
            namespace={view.namespace}
            onrun={() => attempt(t.run, rehearsal.run([one.scenario]))}
            onhand={() => attempt(t.byHand, startByHand(one.scenario))}
          />
        {/each}
      </div>
      <div class="side">
        <div class="box">
          <h2>{t.runbook.title}</h2>
          <p class="small muted">{view.cluster.unsupportedLayout === "" ? t.runbook.about : t.runbook.aboutGuidance}</p>
          <div class="buttons">
            <button class="btn" data-testid="runbook-save" disabled={!lab.online} onclick={saveRunbook}>
              <Icon name="save" size={14} />{t.runbook.save}
            </button>
            <button
              class="btn"
              aria-haspopup="dialog"
              data-testid="runbook-preview"
              disabled={!lab.online}
              onclick={() => (showsRunbook = true)}
            >
              {t.runbook.preview}
            </button>
          </div>
        </div>
        <div class="box">
          <ClusterFacts {view} />
          {#if view.inherited}<p class="small warn">{t.cluster.inherited}</p>{/if}
          {@render settingsButton()}
        </div>
      </div>
    </div>
  </div>
{/if}
{#if edited !== null}<SettingsDialog {rehearsal} initial={edited} onclose={() => (edited = null)} />{/if}
{#if showsRunbook}<RunbookDialog {id} onsave={saveRunbook} onclose={() => (showsRunbook = false)} />{/if}

<style>
  .page {
    flex: 1;
  }
  .columns {
    display: grid;
    grid-template-columns: minmax(0, 1fr) 380px;
    align-items: start;
    gap: var(--s4);
    max-width: 1280px;
    margin-inline: auto;
    padding: var(--s4);
    overflow-wrap: anywhere;
  }
  @container (max-width: 860px) {
    .columns {
      grid-template-columns: minmax(0, 1fr);
    }
  }
  .scenarios,
  .side,
  .box {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--s3);
  }
  .head {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    align-items: center;
    gap: var(--s2);
  }
  .head h2 {
    font-size: var(--t-title);
  }
  .head p {
    grid-column: 1 / -1;
  }
  .box {
    padding: var(--s3) var(--s4) var(--s4);
    border: 1px solid var(--line);
    border-radius: 8px;
    background: var(--surface);
  }
  .box .btn {
    flex: 1;
    justify-content: center;
  }
  .buttons {
    display: flex;
    gap: var(--s2);
  }
</style>
