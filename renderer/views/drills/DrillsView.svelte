<!-- The Drills view: the catalog, the setup progress, the open drill's cluster, or the debrief. -->
<script lang="ts">
  import { untrack } from "svelte";
  import { count, span } from "../../derive/format.ts";
  import Empty from "../../parts/Empty.svelte";
  import Loading from "../../parts/Loading.svelte";
  import { drills, lab, preferences, screen } from "../../state/app.ts";
  import { drillsText as t } from "../../text/drills.ts";
  import ClusterView from "../cluster/ClusterView.svelte";
  import Catalog from "./Catalog.svelte";
  import Debrief from "./Debrief.svelte";
  import DrillPane from "./DrillPane.svelte";
  import ExamSheet from "./ExamSheet.svelte";
  import SetupPage from "./SetupPage.svelte";

  const drill = $derived(drills.drill);
  const f = t.figures;

  $effect(() => {
    void lab.epoch;
    if (!lab.online) return;
    untrack(() => {
      drills.follow();
      void drills.load();
    });
  });
</script>

<section class="view" aria-label={t.title} data-testid="drills">
  {#if drill === null || drill === undefined || drill.phase !== "open"}
    <div class="pane-head">
      <h1>{t.title}</h1>
      {#if drills.loaded}<span class="count">
          {t.passedOf(drills.all.filter((one) => one.best?.passed).length, drills.all.length)}
        </span>{/if}
    </div>
  {/if}
  {#if drills.absent}<Empty title={t.none} hint={t.noneHint} />
  {:else if lab.state === null}<Empty title={lab.sentence.first} hint={lab.sentence.rest} />
  {:else if drill === undefined && drills.failure === ""}<Loading title={t.loading} />
  {:else if (drill === null || drill === undefined) && drills.exam !== null}<ExamSheet exam={drills.exam} />
  {:else if drill === null || drill === undefined}<Catalog />
  {:else if drill.phase === "set-up" || drill.phase === "failed"}<SetupPage {drill} />
  {:else if drill.report !== null}<Debrief {drill} report={drill.report} />
  {:else if !drills.shown}
    <Empty title={t.pane.elsewhere} hint={t.pane.elsewhereHint(drill.title)}>
      <button class="btn main" disabled={!lab.online} onclick={() => void drills.enter(drill.id)}>{t.pane.show}</button>
    </Empty>
  {:else}
    <div class="figures" role="group" aria-label={f.label} data-testid="drill-figures">
      {#if drill.writes}
        <div>
          <b>{count(drill.figures.acknowledged)}</b><span class="small muted">
            {f.writes(drill.figures.acknowledged)}
          </span>
        </div>
      {/if}
      {#if drill.service !== null}
        <div>
          <b class:bad={drill.figures.downSince !== null}>
            {span(drill.figures.downSince === null ? drill.figures.longestMs : screen.now - drill.figures.downSince)}
          </b><span class="small muted">
            {(drill.figures.downSince !== null ? f.down : drill.figures.longestMs > 0 ? f.downLongest : f.served)(
              drill.service,
            )}
          </span>
        </div>
      {/if}
      <div><b>{drill.figures.commands}</b><span class="small muted">{f.commands(drill.figures.dangers)}</span></div>
      {#if drills.exam === null}<div>
          <b>{drill.hints.length}</b><span class="small muted">{f.hints(drill.hints.length)}</span>
        </div>
      {:else}<div><b>{span(drills.examLeftMs(screen.now))}</b><span class="small muted">{t.exam.clock}</span></div>{/if}
    </div>
    <div class="both">
      {#if preferences.get("drillSide") === "hidden"}<div class="own"><DrillPane /></div>{/if}
      <div class="cluster"><ClusterView /></div>
    </div>
  {/if}
</section>

<style>
  .figures {
    display: grid;
    grid-auto-flow: column;
    grid-auto-columns: minmax(0, 1fr);
    border-bottom: 1px solid var(--line);
    flex: none;
  }
  .figures div {
    padding: var(--s2) var(--s4);
    border-right: 1px solid var(--line);
  }
  .figures div:last-child {
    border-right: 0;
  }
  .figures b {
    display: block;
    font-size: var(--t-figure);
    line-height: 28px;
  }
  .both {
    flex: 1;
    min-height: 0;
    display: flex;
  }
  .own {
    flex: 0 0 280px;
    border-right: 1px solid var(--line);
  }
  .cluster {
    flex: 1;
    min-width: 0;
    min-height: 0;
  }
</style>
