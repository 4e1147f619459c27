<!--
  The layout: navigation rail, status bar, time strip, view, inspector and terminals. A job has none of the lab's parts.
-->
<script lang="ts">
  import { onMount, untrack } from "svelte";
  import { startLessonAfterDrill } from "./actions/drills.ts";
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
    prefetchComponents,
    viewParts,
    welcomePart,
  } from "./lazy.ts";
  import Palette from "./overlay/Palette.svelte";
  import Lazy from "./parts/Lazy.svelte";
  import Splitter from "./parts/Splitter.svelte";
  import MenuLayer from "./parts/MenuLayer.svelte";
  import NotRecorded from "./rewind/NotRecorded.svelte";
  import { useApp } from "./state/app.svelte.ts";
  import { text } from "./text/index.ts";
  import ClusterView from "./views/cluster/ClusterView.svelte";
  import { isJob } from "./views/index.ts";
  import { listenToHelpMenu } from "./glossary/actions.ts";
  import Tooltip from "./glossary/Tooltip.svelte";

  const app = useApp();
  const { drills, keeping, lab, navigation, preferences, rewind, screen, terminals, watching, welcome } = app;
  const { showsTerminal, inExamTask } = $derived(drills);
  const { view, showsJob } = $derived(navigation);
  const stale = $derived(!lab.online && lab.past === null && lab.state !== null);
  const past = $derived(lab.past !== null && !showsJob);
  /** The view needs data that the recording does not contain. */
  const notRecorded = $derived(
    past && ((view === "keys" && rewind.facts !== null && rewind.facts.keys === undefined) || view === "kubernetes"),
  );
  let width = $state(1280);
  let height = $state(800);
  const { alone } = preferences;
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
  /** The welcome page and lessons take the drill pane's place. Presenter mode shows the page only on request. */
  const showsWelcome = $derived(
    alone === null &&
      !inExamTask &&
      welcome.shown !== "nothing" &&
      (!screen.presenting || welcome.shown === "lesson" || welcome.asked > 0),
  );
  const showsLesson = $derived(showsWelcome && welcome.shown === "lesson");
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
  const drillHost = $derived(drills.shown ? drills.drill?.host : undefined);
  const presentsPicture = $derived(
    screen.presenting && view === "cluster" && lab.state !== null && hasControlPlane(lab.state),
  );
  /** The stored height was chosen for a desk, and not for a projector. 0 until the user drags the splitter. */
  let presenterDockHeight = $state(0);
  const panes = $derived(
    arrange(
      {
        inspector,
        drill: taskPane,
        drillWidth: preferences.get(widthPreference),
        dock,
        dockOpen: terminals.open,
        sideWidth: preferences.get("sideWidth"),
        dockHeight: presentsPicture ? presenterDockHeight : preferences.get("dockHeight"),
        presentsPicture,
        dockWidth: preferences.get("dockWidth"),
      },
      width - (singleView ? 0 : 72),
      height - (timeStrip ? 80 : 44),
    ),
  );

  onMount(() => prefetchComponents(lab));
  onMount(() => listenToHelpMenu(app));
  $effect(() => {
    const large = screen.presenting;
    document.documentElement.toggleAttribute("data-presenting", large);
    untrack(() => {
      terminals.large = large;
      terminals.restyle();
    });
  });
  $effect(() => {
    if (alone !== null)
      document.title = text.windows.title(
        text.windowNames[alone === "terminal" ? alone : view],
        lab.state?.lab.name ?? "",
      );
  });

  // The lesson pane chooses the parts, but loads later. Until then, the status bar would show a starting lab as an outage.
  $effect.pre(() => {
    if (!showsLesson) return;
    screen.parts = new Set();
    screen.overviewTab = "etcd";
    return () => {
      screen.parts = null;
      screen.overviewTab = "control-plane";
    };
  });

  // A job shows nothing of a recording that was just opened.
  $effect(() => {
    if (rewind.facts !== null && alone === null) untrack(() => navigation.showLab());
  });
  // A job gets the whole window, also if it was chosen on the welcome page.
  $effect(() => {
    if (isJob(view)) welcome.asked = 0;
  });

  // Reattach the terminals after each snapshot, and mark them as lost on a disconnect.
  $effect(() => {
    void lab.epoch;
    const connected = lab.online;
    // Untracked, so that state which the sessions read while connecting does not rerun this effect.
    untrack(() => terminals.reconnect(connected));
  });

  $effect(() => {
    void lab.epoch;
    untrack(() => void rewind.onSnapshot());
  });

  // In a drill's lab, follow the drill from the first snapshot on, and activate the terminal of its host.
  $effect(() => {
    void lab.epoch;
    if (lab.present?.lab.id?.startsWith("drill~") === true) drills.follow();
  });
  $effect(() => {
    if (drillHost === undefined) return;
    untrack(() => {
      if (terminals.active === "") terminals.active = drillHost;
      if (showsTerminal) terminals.focusSoon();
    });
  });
  // A link in a terminal may have chosen another view, but the exam's task list is in the Practice view.
  $effect(() => {
    if (inExamTask && preferences.get("view") !== "drills") preferences.set("view", "drills");
  });
  $effect(() => {
    if (lab.online) untrack(() => startLessonAfterDrill(app));
  });

  // Save preferences that changed while the backend was unreachable, or that only the browser has stored.
  $effect(() => {
    if (lab.online) untrack(() => preferences.keep());
  });

  // Members report watchers and leases only while they are displayed. A selected lease is displayed in every view.
  const watches = $derived(view === "watchers" || screen.selection?.kind === "lease");
  $effect(() => {
    void lab.epoch;
    if (!watches || !lab.connected) return;
    return lab.look("watching");
  });
  // While disconnected, the last report stays on screen, grayed out like the rest.
  $effect(() => {
    if (!watches) watching.clear();
  });

  // xterm stores resolved colors, so it must be restyled when the theme changes.
  $effect(() => {
    void preferences.get("theme");
    void preferences.get("contrast");
    void preferences.get("terminalSize");
    untrack(() => terminals.restyle());
  });
  $effect(() => {
    const queries = ["(prefers-color-scheme: dark)", "(prefers-contrast: more)"].map((query) => matchMedia(query));
    const restyle = (): void => terminals.restyle();
    for (const media of queries) media.addEventListener("change", restyle);
    return () => {
      for (const media of queries) media.removeEventListener("change", restyle);
    };
  });
</script>

<svelte:window
  onkeydown={(event) => keeping.current === null && handleShortcut(app, event)}
  bind:innerWidth={width}
  bind:innerHeight={height}
/>

{#if keeping.current !== null}
  <Lazy load={keepingPart} />
{:else}
  <div class="frame" class:single-view={singleView} class:time-strip={timeStrip} class:past>
    {#if !singleView}<Rail />{/if}
    {#if inExamTask}<header data-pane="exam">
        <Lazy load={examBarPart} />
      </header>{:else if showsJob && lab.state !== null}<JobBar />{:else}<TopBar />{/if}
    {#if timeStrip}<TimeStrip />{/if}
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
        <main class:stale class:with-offer={offersDeployment}>
          {#if offersDeployment}<div><Lazy load={firstDeploymentPart} /></div>{/if}
          {#if notRecorded}<NotRecorded name={text.views[view]} />{:else if view === "cluster"}<ClusterView
            />{:else}<Lazy load={viewParts[view]} />{/if}
        </main>
      {/if}
      {#if taskPane !== "hidden"}
        <section class="drill at-{taskPane}" data-pane="drill" aria-label={paneText.name} class:stale>
          <Splitter
            label={paneText.resize}
            axis="x"
            value={panes.drill}
            min={DRILL_MIN}
            max={panes.drillMax}
            edge={taskPane === "left" ? "end" : "start"}
            onchange={(value) => preferences.set(widthPreference, value)}
          />
          <Lazy load={showsWelcome ? welcomePart : drillPart} />
        </section>
      {/if}
      {#if inspector !== "hidden"}<Inspector
          {stale}
          size={panes.side}
          max={panes.sideMax}
          edge={inspector === "left" ? "end" : "start"}
          {selectionOnly}
        />{/if}
      {#if panes.dockAt !== "none"}<Dock
          {stale}
          at={panes.dockAt}
          size={panes.dock}
          max={panes.dockMax}
          onheight={(value) => (presentsPicture ? (presenterDockHeight = value) : preferences.set("dockHeight", value))}
        />{/if}
    </div>
  </div>
{/if}

<Notices />
<!-- Its own landmark, because the menu is outside all the others. -->
{#if screen.menu !== null}<section aria-label={screen.menu.label}><MenuLayer menu={screen.menu} /></section>{/if}
{#if screen.dialog !== null}<Lazy load={dialogPart} />{/if}
<Tooltip />
<DropFile />
{#if screen.paletteOpen}<Palette />{/if}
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
