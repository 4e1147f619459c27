<!--
  The layout: navigation rail, status bar, time strip, view, inspector and terminals. A job has none of the lab's parts.
-->
<script lang="ts">
  import { hasControlPlane } from "./derive/control-plane.ts";
  import Banner from "./frame/Banner.svelte";
  import Dock from "./frame/Dock.svelte";
  import DropFile from "./frame/DropFile.svelte";
  import Inspector from "./frame/Inspector.svelte";
  import { arrange, DRILL_MIN } from "./frame/arrangement.ts";
  import JobBar from "./frame/JobBar.svelte";
  import Notices from "./frame/Notices.svelte";
  import PresenterLayer from "./frame/PresenterLayer.svelte";
  import Rail from "./frame/Rail.svelte";
  import TimeStrip from "./frame/TimeStrip.svelte";
  import TopBar from "./frame/TopBar.svelte";
  import { handleShortcut } from "./shortcuts.ts";
  import {
    dialogPart,
    drillPart,
    examBarPart,
    firstDeploymentPart,
    keepingPart,
    viewParts,
    welcomePart,
  } from "./lazy.ts";
  import Palette from "./overlay/Palette.svelte";
  import Boundary from "./parts/Boundary.svelte";
  import Lazy from "./parts/Lazy.svelte";
  import Splitter from "./parts/Splitter.svelte";
  import MenuLayer from "./parts/MenuLayer.svelte";
  import NotRecorded from "./rewind/NotRecorded.svelte";
  import { useApp } from "./state/app.svelte.ts";
  import { PRESENTER_ZOOM } from "./styles/zoom.ts";
  import { text } from "./text/index.ts";
  import ClusterView from "./views/cluster/ClusterView.svelte";
  import Tooltip from "./glossary/Tooltip.svelte";

  const app = useApp();
  const { drills, keeping, lab, navigation, preferences, rewind, screen, terminals, welcome } = app;
  const { showsTerminal, inExamTask } = $derived(drills);
  const { view, showsJob } = $derived(navigation);
  const stale = $derived(!lab.online && lab.past === null && lab.state !== null);
  const past = $derived(lab.past !== null && !showsJob);
  /** The view needs data that the recording does not contain. */
  const notRecorded = $derived(
    past && ((view === "keys" && rewind.facts !== null && rewind.facts.keys === undefined) || view === "kubernetes"),
  );
  let windowWidth = $state(1280);
  let windowHeight = $state(800);
  const width = $derived(windowWidth / preferences.zoom);
  const height = $derived(windowHeight / preferences.zoom);
  const { alone } = preferences;
  const windowName = $derived(text.windowNames[alone === "terminal" ? alone : view]);
  /** One view without navigation: in a separate window, in presenter mode, or in an exam. */
  const singleView = $derived(alone !== null || screen.presenting || inExamTask);
  const offersDeployment = $derived(
    view === "cluster" && !singleView && !past && ["offered", "played"].includes(welcome.deployment),
  );
  const drillPane = $derived.by(() => {
    if (!drills.shown || alone !== null || showsJob) return "hidden";
    const side = preferences.get("drillSide");
    return side === "hidden" && view === "drills" ? "left" : side;
  });
  const widthPreference = $derived(showsTerminal ? "taskWidth" : "drillWidth");
  const showsWelcome = $derived(welcome.hasPane);
  const taskPane = $derived(showsWelcome ? "left" : drillPane);
  const paneText = $derived(text.side.panes[showsWelcome && welcome.shown !== "nothing" ? welcome.shown : "drill"]);
  /** With the task pane open, a narrow window has space for the selection, but not for events and faults. */
  const narrow = $derived(taskPane !== "hidden" && width < (showsWelcome ? 1500 : 1200));
  const selectionOnly = $derived(
    singleView ||
      showsTerminal ||
      narrow ||
      !(screen.shows("events") || screen.shows("faults")) ||
      preferences.get("inspector") === "hidden",
  );
  const inspector = $derived.by(() => {
    if (showsJob) return "hidden";
    const preferred = preferences.get("inspector");
    if (!selectionOnly) return preferred;
    if (screen.selection === null || inExamTask) return "hidden";
    return preferred === "left" ? "left" : "right";
  });
  const timeStrip = $derived(past || (screen.shows("time-bar") && !singleView && !showsTerminal && !showsJob));
  const dock = $derived.by(() => {
    if (showsTerminal) return "fill";
    return alone !== null || (showsJob && !terminals.open) ? "none" : preferences.get("dockSide");
  });
  const presentsPicture = $derived(
    screen.presenting && view === "cluster" && lab.state !== null && hasControlPlane(lab.state),
  );
  const presentsTask = $derived(screen.presenting && taskPane !== "hidden");
  /** The pane grows with its text. */
  const taskZoom = $derived(presentsTask ? PRESENTER_ZOOM : 1);
  /** The stored height was chosen for a desk, and not for a projector. 0 until the user drags the splitter. */
  let presenterDockHeight = $state(0);
  const hasPresenterDock = $derived(presentsPicture || presentsTask);
  const panes = $derived(
    arrange(
      {
        inspector,
        drill: taskPane,
        drillWidth: Math.round(preferences.get(widthPreference) * taskZoom),
        dock,
        dockOpen: terminals.open,
        sideWidth: preferences.get("sideWidth"),
        dockHeight: hasPresenterDock ? presenterDockHeight : preferences.get("dockHeight"),
        presentsPicture,
        presentsTask,
        dockWidth: preferences.get("dockWidth"),
      },
      width - (singleView ? 0 : 72),
      height - (timeStrip ? 80 : 44),
    ),
  );
</script>

<svelte:head>
  {#if alone !== null}<title>{text.windows.title(windowName, lab.state?.lab.name ?? "")}</title>{/if}
</svelte:head>
<svelte:window
  onkeydown={(event) => keeping.current === null && handleShortcut(app, event)}
  bind:innerWidth={windowWidth}
  bind:innerHeight={windowHeight}
/>

{#if keeping.current !== null}
  <Lazy load={keepingPart} />
{:else}
  <div class={["frame", { "single-view": singleView, "time-strip": timeStrip, past }]}>
    {#if !singleView}<Rail />{/if}
    <Boundary kind="bar" subject={showsJob}>
      {#if inExamTask}
        <header data-pane="exam"><Lazy load={examBarPart} /></header>
      {:else if showsJob && lab.state !== null}
        <JobBar />
      {:else}
        <TopBar />
      {/if}
    </Boundary>
    {#if timeStrip}
      <Boundary kind="bar"><TimeStrip /></Boundary>
    {/if}
    <div
      class="work"
      style:grid-template-columns={panes.columns}
      style:grid-template-rows={panes.rows}
      style:grid-template-areas={panes.areas}
    >
      {#if past || stale}<Banner />{/if}
      {#if alone === "terminal"}
        <Dock {stale} at="main" size={0} max={0} />
      {:else}
        <!-- A picture grows with its space by itself. Beside an enlarged task, a zoom would only cut it off. -->
        <main class={{ stale, "with-offer": offersDeployment }} style:zoom={presentsPicture && presentsTask ? 1 : null}>
          <Boundary kind="view" subject={view}>
            {#if offersDeployment}
              <div><Lazy load={firstDeploymentPart} /></div>
            {/if}
            {#if notRecorded}
              <NotRecorded name={text.views[view]} />
            {:else if view === "cluster"}
              <ClusterView />
            {:else}
              <Lazy load={viewParts[view]} />
            {/if}
          </Boundary>
        </main>
      {/if}
      {#if taskPane !== "hidden"}
        <section class={[`drill at-${taskPane}`, { stale }]} data-pane="drill" aria-label={paneText.name}>
          <Splitter
            label={paneText.resize}
            axis="x"
            value={panes.drill}
            min={DRILL_MIN}
            max={panes.drillMax}
            edge={taskPane === "left" ? "end" : "start"}
            onchange={(value) => preferences.set(widthPreference, Math.round(value / taskZoom))}
          />
          <div class="content">
            <Boundary subject={paneText}><Lazy load={showsWelcome ? welcomePart : drillPart} /></Boundary>
          </div>
        </section>
      {/if}
      {#if inspector !== "hidden"}
        <Inspector
          {stale}
          size={panes.side}
          max={panes.sideMax}
          edge={inspector === "left" ? "end" : "start"}
          {selectionOnly}
        />
      {/if}
      {#if panes.dockAt !== "none"}
        <Dock
          {stale}
          at={panes.dockAt}
          size={panes.dock}
          max={panes.dockMax}
          onheight={(value) =>
            hasPresenterDock ? (presenterDockHeight = value) : preferences.set("dockHeight", value)
          }
        />
      {/if}
    </div>
  </div>
{/if}

<Notices />
<!-- Its own landmark, because the menu is outside all the others. -->
{#if screen.menu !== null}
  <section aria-label={screen.menu.label}><MenuLayer menu={screen.menu} /></section>
{/if}
{#if screen.dialog !== null}
  <Boundary subject={screen.dialog} onclose={() => (screen.dialog = null)}><Lazy load={dialogPart} /></Boundary>
{/if}
<Tooltip />
<DropFile />
{#if screen.paletteOpen}
  <Boundary onclose={() => (screen.paletteOpen = false)}><Palette /></Boundary>
{/if}
{#if screen.presenting}<PresenterLayer />{/if}

<style>
  .frame {
    height: 100%;
    display: grid;
    grid-template: 44px minmax(0, 1fr) / 72px minmax(0, 1fr);
    overflow: hidden;
  }
  .work {
    display: grid;
    min-height: 0;
    min-width: 0;
  }
  .frame.single-view {
    grid-template-columns: minmax(0, 1fr);
  }
  .frame.time-strip {
    grid-template-rows: 44px 36px minmax(0, 1fr);
  }
  /* A border around the whole window shows, even from a distance, that it is not live. */
  .frame.past::after {
    content: "";
    position: fixed;
    inset: 0;
    z-index: 20;
    pointer-events: none;
    border: 3px solid var(--warn);
  }
  .drill {
    grid-area: drill;
    position: relative;
    min-width: 0;
    min-height: 0;
    background: var(--surface);
  }
  .content {
    height: 100%;
  }
  .drill.at-left {
    border-right: 1px solid var(--line);
  }
  .drill.at-right {
    border-left: 1px solid var(--line);
  }
  main {
    grid-area: main;
    position: relative;
    min-width: 0;
    min-height: 0;
    overflow: hidden;
  }
  main.with-offer {
    display: grid;
    grid-template: auto minmax(0, 1fr) / minmax(0, 1fr);
  }
  .stale {
    filter: grayscale(1) opacity(0.62);
  }
</style>
