<!-- The one frame: rail, sentence, time strip, view, inspector, terminals. Nothing moves from its place between views. -->
<script lang="ts">
  import { onMount, untrack } from "svelte";
  import Banner from "./frame/Banner.svelte";
  import Dock from "./frame/Dock.svelte";
  import Inspector from "./frame/Inspector.svelte";
  import { arrange, DRILL_MIN } from "./frame/arrangement.ts";
  import Notices from "./frame/Notices.svelte";
  import PresenterLayer from "./frame/PresenterLayer.svelte";
  import Rail from "./frame/Rail.svelte";
  import TimeStrip from "./frame/TimeStrip.svelte";
  import TopBar from "./frame/TopBar.svelte";
  import { takeKey } from "./keys.ts";
  import { dialogPart, drillPart, fetchTheRest, viewParts, welcomePart } from "./later.ts";
  import Palette from "./overlay/Palette.svelte";
  import Later from "./parts/Later.svelte";
  import Splitter from "./parts/Splitter.svelte";
  import MenuLayer from "./parts/MenuLayer.svelte";
  import DropRecording from "./rewind/DropRecording.svelte";
  import NotThen from "./rewind/NotThen.svelte";
  import { drills, lab, preferences, rewind, screen, terminals, watching, welcome } from "./state/app.ts";
  import { text } from "./text/index.ts";
  import ClusterView from "./views/cluster/ClusterView.svelte";

  const view = $derived(preferences.get("view"));
  const stale = $derived(!lab.online && lab.past === null && lab.state !== null);
  const past = $derived(lab.past !== null);
  /** what asks the cluster can only tell of now */
  const untold = $derived(
    past && ((view === "keys" && rewind.facts !== null && rewind.facts.keys === undefined) || view === "kubernetes"),
  );
  let width = $state(1280);
  let height = $state(800);
  const { alone } = preferences;
  /** one view and what belongs to it: a window of its own, or before an audience */
  const bare = $derived(alone !== null || screen.presenting);
  /** beside the view, unless that is the debrief itself */
  const drillPane = $derived(
    !drills.shown || alone !== null || (view === "drills" && drills.drill?.phase === "over")
      ? "hidden"
      : preferences.get("drillSide"),
  );
  /** the first page and its tours stand where a drill does; an audience is shown a tour, and not the offers */
  const guiding = $derived(
    alone === null &&
      welcome.shown !== "nothing" &&
      (!screen.presenting || welcome.shown === "tour" || welcome.asked > 0),
  );
  const taskPane = $derived(guiding ? "left" : drillPane);
  /** beside these a narrow window has room for what is selected, and for what happened only when it is wide */
  const tight = $derived(taskPane !== "hidden" && width < (guiding ? 1500 : 1200));
  const brief = $derived(bare || tight || preferences.get("inspector") === "hidden");
  const inspector = $derived(
    brief
      ? screen.selection === null
        ? "hidden"
        : preferences.get("inspector") === "left"
          ? "left"
          : "right"
      : preferences.get("inspector"),
  );
  const panes = $derived(
    arrange(
      {
        inspector,
        drill: taskPane,
        drillWidth: preferences.get("drillWidth"),
        dock: alone !== null ? "none" : preferences.get("dockSide"),
        dockOpen: preferences.get("dockOpen"),
        sideWidth: preferences.get("sideWidth"),
        dockHeight: preferences.get("dockHeight"),
        dockWidth: preferences.get("dockWidth"),
      },
      width - (bare ? 0 : 72),
      height - (bare ? 44 : 80),
    ),
  );

  onMount(fetchTheRest);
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

  // Shells are found again after each snapshot and known lost when the connection is.
  $effect(() => {
    void lab.epoch;
    const connected = lab.online;
    // what the sessions read while they connect must not bring this about again
    untrack(() => terminals.reconnect(connected));
  });

  $effect(() => {
    void lab.epoch;
    untrack(() => void rewind.onSnapshot());
  });

  // the lab of a drill is followed from its first snapshot on, and its shell comes to the front
  $effect(() => {
    void lab.epoch;
    if (lab.present?.lab.id?.startsWith("drill~") === true) drills.follow();
  });
  $effect(() => {
    const host = drills.shown ? drills.drill?.host : undefined;
    if (host !== undefined) untrack(() => terminals.active === "" && (terminals.active = host));
  });

  // what was chosen while the host was away, or before there was one that keeps it
  $effect(() => {
    if (lab.online) untrack(() => preferences.keep());
  });

  // members tell of watchers and leases while those are on the screen, and a selected lease stays there in every view
  const watches = $derived(view === "watchers" || screen.selection?.kind === "lease");
  $effect(() => {
    void lab.epoch;
    if (!watches || !lab.connected) return;
    return lab.look("watching");
  });
  // while the lab is away what it told last stays, marked as old like the rest
  $effect(() => {
    if (!watches) watching.clear();
  });

  // xterm holds resolved colours: they follow the theme.
  $effect(() => {
    void preferences.get("theme");
    void preferences.get("contrast");
    void preferences.get("terminalSize");
    untrack(() => terminals.restyle());
  });
  $effect(() => {
    const wishes = ["(prefers-color-scheme: dark)", "(prefers-contrast: more)"].map((query) => matchMedia(query));
    const restyle = (): void => terminals.restyle();
    for (const wish of wishes) wish.addEventListener("change", restyle);
    return () => {
      for (const wish of wishes) wish.removeEventListener("change", restyle);
    };
  });
</script>

<svelte:window onkeydown={takeKey} bind:innerWidth={width} bind:innerHeight={height} />

<div class="frame" class:bare class:past>
  {#if !bare}<Rail />{/if}
  <TopBar />
  {#if !bare || past}<TimeStrip />{/if}
  <div
    class="work"
    style:grid-template-columns={panes.columns}
    style:grid-template-rows={panes.rows}
    style:grid-template-areas={panes.areas}
  >
    <Banner />
    {#if alone === "terminal"}
      <Dock {stale} at="main" size={0} max={0} />
    {:else}
      <main class:stale>
        {#if untold}<NotThen name={text.views[view]} />{:else if view === "cluster"}<ClusterView />{:else}<Later
            load={viewParts[view]}
          />{/if}
      </main>
    {/if}
    {#if taskPane !== "hidden"}
      <section
        class="drill {taskPane}"
        data-pane="drill"
        aria-label={guiding ? text.actions.welcome : text.side.drill}
        class:stale
      >
        <Splitter
          label={guiding ? text.side.resizeWelcome : text.side.resizeDrill}
          axis="x"
          value={panes.drill}
          min={DRILL_MIN}
          max={panes.drillMax}
          edge={taskPane === "left" ? "end" : "start"}
          onchange={(value) => preferences.set("drillWidth", value)}
        />
        <Later load={guiding ? welcomePart : drillPart} />
      </section>
    {/if}
    {#if inspector !== "hidden"}<Inspector
        {stale}
        size={panes.side}
        max={panes.sideMax}
        edge={inspector === "left" ? "end" : "start"}
        {brief}
      />{/if}
    {#if panes.dockAt !== "none"}<Dock {stale} at={panes.dockAt} size={panes.dock} max={panes.dockMax} />{/if}
  </div>
</div>

<Notices />
<!-- a landmark of its own: the menu lies outside all others -->
{#if screen.menu !== null}<section aria-label={screen.menu.label}><MenuLayer menu={screen.menu} /></section>{/if}
{#if screen.dialog !== null}<Later load={dialogPart} />{/if}
<DropRecording />
{#if screen.paletteOpen}<Palette />{/if}
{#if screen.presenting}<PresenterLayer />{/if}

<style>
  .frame {
    height: 100%;
    display: grid;
    grid-template: 44px 36px minmax(0, 1fr) / 72px minmax(0, 1fr);
    overflow: hidden;
  }
  .work {
    display: grid;
    min-height: 0;
    min-width: 0;
  }
  .frame.bare {
    grid-template: 44px minmax(0, 1fr) / minmax(0, 1fr);
  }
  .frame.bare.past {
    grid-template: 44px 36px minmax(0, 1fr) / minmax(0, 1fr);
  }
  /* unmistakable from afar: a frame around all of it */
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
  .drill.left {
    border-right: 1px solid var(--line);
  }
  .drill.right {
    border-left: 1px solid var(--line);
  }
  main {
    grid-area: main;
    position: relative;
    min-width: 0;
    min-height: 0;
    overflow: hidden;
  }
  .stale {
    filter: grayscale(1) opacity(0.62);
  }
</style>
