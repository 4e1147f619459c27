<!-- The Snapshots view: all snapshot files in the lab, and a comparison of two of them. -->
<script lang="ts">
  import { saveSnapshotAction } from "../../actions/index.ts";
  import Empty from "../../parts/Empty.svelte";
  import Loading from "../../parts/Loading.svelte";
  import Icon from "../../parts/Icon.svelte";
  import { useApp } from "../../state/app.svelte.ts";
  import { text } from "../../text/index.ts";
  import Compare from "./Compare.svelte";
  import SnapshotTable from "./SnapshotTable.svelte";
  import Term from "../../glossary/Term.svelte";

  const app = useApp();
  const { lab, preferences, screen, snapshots } = app;
  const t = text.snapshots;

  lab.whileConnected(() => {
    void snapshots.load();
    return lab.look("snapshots");
  });
</script>

<section class="view" aria-label={text.views.snapshots} data-testid="snapshots">
  <div class="pane-head">
    <h1>{text.views.snapshots}</h1>
    {#if snapshots.searched}
      <span class="count">
        <Term id="snapshot" label={t.count(snapshots.shown.length)} />
      </span>
    {/if}
    <span class="grow"></span>
    {#if screen.shows("toolbar")}
      <button
        class="btn quiet pointer"
        title={t.backupsHint}
        data-testid="snapshots-backups"
        onclick={() => preferences.set("view", "backups")}
      >
        <Icon name="backups" size={14} /><span class="cut">{t.backups}</span>
      </button>
      <button
        class="btn"
        aria-pressed={snapshots.own}
        data-testid="snapshots-own"
        onclick={() => (snapshots.own = !snapshots.own)}
      >
        {t.own}
      </button>
      <button
        class="btn"
        disabled={saveSnapshotAction(app).blocked !== ""}
        data-testid="snapshot-save"
        onclick={() => saveSnapshotAction(app).run()}
      >
        <Icon name="snapshot" size={14} />{t.save}
      </button>
    {/if}
  </div>
  {#if snapshots.failure !== ""}
    <div class="failed" role="alert">
      <span class="bad small"><b class="strong">{t.failed}</b> {snapshots.failure}</span><button
        class="btn"
        onclick={() => void snapshots.load()}
      >
        {text.keys.again}
      </button>
    </div>
  {/if}
  {#if lab.state === null}
    <Empty title={lab.sentence.first} hint={lab.sentence.rest} />
  {:else if !snapshots.searched}
    {#if lab.past !== null}
      <Empty title={t.notRecorded} hint={text.rewind.laterHint} />
    {:else if snapshots.failure === ""}
      <Loading title={t.searching} />
    {/if}
  {:else if snapshots.shown.length === 0}
    <Empty title={t.empty} hint={t.emptyHint} command={t.emptyCommand} />
  {:else}
    <div class={["panes", { single: lab.past !== null || !screen.shows("snapshot-compare") }]}>
      <SnapshotTable />
      {#if lab.past !== null}
        <p class="note muted small">{t.pastHint}</p>
      {:else if screen.shows("snapshot-compare")}
        <Compare />
      {/if}
    </div>
  {/if}
</section>

<style>
  .pointer {
    flex: 0 1 auto;
    min-width: 36px;
  }
  .panes {
    flex: 1;
    min-height: 0;
    display: grid;
    grid-template-rows: minmax(96px, 2fr) minmax(120px, 3fr);
  }
  .panes.single {
    grid-template-rows: minmax(0, 1fr) auto;
  }
  .note {
    padding: var(--s2) var(--s4);
    border-top: 1px solid var(--line);
  }
  .failed {
    display: flex;
    align-items: center;
    gap: var(--s2);
    padding: var(--s2) var(--s4);
    background: var(--bad-soft);
  }
</style>
