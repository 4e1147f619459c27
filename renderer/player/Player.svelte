<!-- A saved replay: the UI's status bar, time strip, pictures and terminals, which play the recording in this page. -->
<script lang="ts">
  import { onMount } from "svelte";
  import { LESSON_PARTS, type LessonPart } from "../../core/contract/lessons/parts.ts";
  import { RECORDING_ID } from "../../core/contract/replay-file/template.ts";
  import { bytesOf } from "../derive/bytes.ts";
  import { hasControlPlane } from "../derive/control-plane.ts";
  import { LEAD_MS } from "../derive/time-marks.ts";
  import { arrange } from "../frame/arrangement.ts";
  import Dock from "../frame/Dock.svelte";
  import Notices from "../frame/Notices.svelte";
  import TimeStrip from "../frame/TimeStrip.svelte";
  import TopBar from "../frame/TopBar.svelte";
  import Tooltip from "../glossary/Tooltip.svelte";
  import Empty from "../parts/Empty.svelte";
  import MenuLayer from "../parts/MenuLayer.svelte";
  import Segments from "../parts/Segments.svelte";
  import { savePictureActions } from "../save-picture/actions.ts";
  import SaveButton from "../save-picture/SaveButton.svelte";
  import SavedPicture from "../save-picture/SavedPicture.svelte";
  import { useApp } from "../state/app.svelte.ts";
  import { text } from "../text/index.ts";
  import { savingText } from "../text/saving.ts";
  import Ring from "../views/cluster/Ring.svelte";
  import Picture from "../views/control-plane/Picture.svelte";
  import StepQueue from "../views/step-mode/StepQueue.svelte";

  const app = useApp();
  const { lab, preferences, rewind, screen, terminals } = app;
  const t = savingText.player;
  /** They act on a live lab. */
  const CONTROLS: readonly LessonPart[] = ["heal", "member-buttons", "zone-buttons", "component-buttons"];
  const BARS_HEIGHT = 80;
  const day = new Intl.DateTimeFormat("en-GB", { day: "numeric", month: "long", year: "numeric" });

  let width = $state(1280);
  let height = $state(800);
  let dockHeight = $state(0);
  let failed = $state(false);
  const { facts } = $derived(rewind);
  const isKubernetes = $derived(lab.state !== null && hasControlPlane(lab.state));
  const panes = $derived(
    arrange(
      {
        inspector: "hidden",
        dock: facts?.leftOut.includes("terminals") === true ? "none" : "bottom",
        dockOpen: terminals.open,
        dockHeight,
        presentsPicture: true,
        dockWidth: 0,
        sideWidth: 0,
      },
      width,
      height - BARS_HEIGHT,
    ),
  );
  /** The host on which the latest command was typed, or is being typed. */
  const typingHost = $derived(
    (rewind.commands.findLast(({ at }) => at - LEAD_MS <= (rewind.at ?? 0)) ?? rewind.commands[0])?.host,
  );

  screen.parts = new Set(LESSON_PARTS.filter((part) => !CONTROLS.includes(part)));
  $effect(() => {
    if (typingHost !== undefined) terminals.active = typingHost;
  });

  async function open(): Promise<void> {
    const bytes = bytesOf(document.getElementById(RECORDING_ID)!.textContent);
    await rewind.open(new File([bytes], t.heading));
    failed = lab.past === null;
    if (!preferences.still) rewind.play();
  }
  onMount(() => void open().catch(() => (failed = true)));

  function onkeydown(event: KeyboardEvent): void {
    if (event.ctrlKey && event.code === "Backquote") terminals.toggle();
    else if (event.key === " " && event.target === document.body) rewind.toggle();
  }
</script>

<svelte:head>
  <title>{facts === null ? t.heading : t.title(facts.lab)}</title>
</svelte:head>
<svelte:window {onkeydown} bind:innerWidth={width} bind:innerHeight={height} />

{#if failed}
  <main class="view"><Empty title={t.failed} hint={t.failedHint} /></main>
{:else if facts !== null && lab.past !== null}
  <div class="player">
    <TopBar />
    <TimeStrip inReplay />
    <div class="work" style:grid-template-rows={panes.rows} style:grid-template-areas={panes.areas}>
      <main class="view">
        <div class="pane-head">
          <h1>{t.heading}</h1>
          <p class="grow small" data-testid="replay-note">
            {facts.note}
            <span class="muted">{t.about(day.format(facts.from))}</span>
          </p>
          {#if isKubernetes}
            <Segments
              label={text.cluster.layout}
              choices={[
                ["control-plane", text.cluster.controlPlane],
                ["etcd", text.cluster.etcdRing],
              ]}
              value={screen.overviewTab}
              onchange={(tab) => (screen.overviewTab = tab)}
            />
          {/if}
          <SaveButton actions={() => savePictureActions(app)} />
        </div>
        <SavedPicture>
          {#if isKubernetes && screen.overviewTab === "control-plane"}<Picture />{:else}<Ring />{/if}
        </SavedPicture>
        {#if lab.mail.stepping}<StepQueue />{/if}
      </main>
      {#if panes.dockAt !== "none"}
        <Dock
          stale={false}
          at={panes.dockAt}
          size={panes.dock}
          max={panes.dockMax}
          onheight={(value) => (dockHeight = value)}
        />
      {/if}
    </div>
  </div>
{/if}
<Notices inReplay />
{#if screen.menu !== null}
  <section aria-label={screen.menu.label}><MenuLayer menu={screen.menu} /></section>
{/if}
<Tooltip />

<style>
  .player {
    height: 100%;
    display: grid;
    grid-template: 44px 36px minmax(0, 1fr) / minmax(0, 1fr);
  }
  /* There is no command palette. */
  .player :global(.find) {
    display: none;
  }
  .work {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
  }
  main {
    grid-area: main;
    container: cluster / size;
    overflow: hidden;
  }
  .pane-head {
    height: auto;
    min-height: 36px;
  }
  p {
    max-height: 64px;
    margin-block: var(--s1);
    overflow: auto;
    overflow-wrap: anywhere;
  }
  p span {
    margin-left: var(--s2);
  }
</style>
