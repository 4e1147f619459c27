<!-- The terminal dock: one tab per host, and a splitter to resize it. -->
<script lang="ts">
  import { untrack } from "svelte";
  import Icon from "../parts/Icon.svelte";
  import Splitter from "../parts/Splitter.svelte";
  import { hostHealthOf } from "../derive/member-health.ts";
  import { useApp } from "../state/app.svelte.ts";
  import { DOCK_MIN } from "./arrangement.ts";
  import PastPane from "../terminal/PastPane.svelte";
  import TerminalSearch from "../terminal/TerminalSearch.svelte";
  import { text } from "../text/index.ts";

  interface Props {
    readonly stale: boolean;
    readonly size: number;
    readonly max: number;
    /** "main": the dock has its own window. "fill": it is a drill's workspace. */
    readonly at: "bottom" | "right" | "fill" | "main";
    readonly onheight?: (height: number) => void;
  }
  const { stale, size, max, at: where, onheight }: Props = $props();
  const { lab, preferences, terminals } = useApp();
  const open = $derived(where === "main" || terminals.open);
  const front = $derived(terminals.front);
  const t = text.terminal;
  let tabs = $state<HTMLDivElement>();

  // Load the terminal's code once there is a leader, so that it does not delay the cluster view, but no later than
  // this.
  const LOAD_MS_MAX = 1500;
  const AGAIN_MS_MAX = 30_000;
  const known = $derived(lab.connected && lab.state !== null);
  const led = $derived(lab.clusterStatus !== null && lab.clusterStatus.leader !== null);
  $effect(() => {
    if (!open || !known || terminals.ready) return;
    const wait =
      terminals.failures > 0
        ? Math.min(AGAIN_MS_MAX, 500 * 2 ** terminals.failures)
        : led || where === "fill"
          ? 0
          : LOAD_MS_MAX;
    const timer = setTimeout(() => requestAnimationFrame(() => setTimeout(() => void terminals.load())), wait);
    return () => clearTimeout(timer);
  });

  function choose(host: string): void {
    terminals.show(host);
  }

  /**
   * Untracked: state that the session reads while connecting must not remount it, which would drop the keyboard focus.
   */
  function inFront(pane: HTMLElement): () => void {
    return untrack(() => terminals.session(front).mount(pane));
  }

  function onkeydown(event: KeyboardEvent): void {
    const hosts = lab.members.map((member) => member.host);
    const at = hosts.indexOf(front);
    const to = { ArrowRight: at + 1, ArrowLeft: at - 1 + hosts.length, Home: 0, End: hosts.length - 1 }[event.key];
    const host = to === undefined ? undefined : hosts[to % hosts.length];
    if (host === undefined) return;
    event.preventDefault();
    terminals.active = host;
    requestAnimationFrame(() => tabs?.querySelector<HTMLElement>("[aria-selected=true]")?.focus());
  }
</script>

<section class="dock at-{where}" data-pane="terminals" aria-label={t.label}>
  {#if open && where === "bottom"}
    <Splitter
      label={t.resize}
      axis="y"
      value={size}
      min={DOCK_MIN.bottom}
      {max}
      onchange={(value) => onheight?.(value)}
    />
  {:else if open && where === "right"}
    <Splitter
      label={t.resizeWidth}
      axis="x"
      value={size}
      min={DOCK_MIN.right}
      {max}
      onchange={(value) => preferences.set("dockWidth", value)}
    />
  {/if}
  <div class="head">
    <div class={["tabs", { stale }]} role="tablist" tabindex="-1" aria-label={t.label} bind:this={tabs} {onkeydown}>
      {#each lab.members as member (member.host)}
        {const { tone, label } = $derived(hostHealthOf(member, lab.state!, lab.clusterStatus))}
        <button
          role="tab"
          id="tab-{member.host}"
          aria-selected={member.host === front}
          aria-controls={open && member.host === front ? "terminal-pane" : undefined}
          aria-label={t.tab(member.host, label)}
          tabindex={member.host === front ? 0 : -1}
          data-testid="terminal-tab-{member.host}"
          onclick={() => choose(member.host)}
        >
          <span class="dot {tone}"></span>{member.host}
        </button>
      {/each}
    </div>
    <span class="grow"></span>
    {#if lab.past !== null}
      <span class="muted">{text.rewind.terminal(front)}</span>
    {:else if terminals.searching && terminals.ready && open && front !== ""}
      <TerminalSearch session={terminals.session(front)} />
    {:else if open}
      <button
        class="btn quiet icon"
        aria-label={t.search}
        title="{t.search} (Ctrl Shift F)"
        onclick={() => terminals.openSearch()}
      >
        <Icon name="search" size={14} />
      </button>
    {/if}
    {#if where !== "main" && where !== "fill"}
      <button class="btn quiet" aria-expanded={open} title={open ? t.hide : t.show} onclick={() => terminals.toggle()}>
        {t.title} <kbd>Ctrl `</kbd>
      </button>
    {/if}
  </div>
  {#if open}
    {#if front === ""}
      <p class="none muted small">{t.noHosts}</p>
    {:else}
      <div
        class={["pane", { stale }]}
        id="terminal-pane"
        role="tabpanel"
        aria-labelledby="tab-{front}"
        data-testid="terminal"
      >
        {#if lab.past !== null}
          <PastPane host={front} />
        {:else if terminals.ready}
          {#key front}<div class="home" {@attach inFront}></div>{/key}
        {:else if terminals.failures > 0}
          <p class="none warn small" role="status">{t.notLoaded}</p>
        {/if}
      </div>
    {/if}
  {/if}
</section>

<style>
  .dock {
    grid-area: dock;
    border-top: 1px solid var(--line);
    background: var(--sunken);
    display: flex;
    flex-direction: column;
    min-height: 0;
    min-width: 0;
    position: relative;
  }
  .dock.at-main {
    grid-area: main;
  }
  .dock.at-right {
    border-top: 0;
    border-left: 1px solid var(--line);
  }
  .head {
    display: flex;
    align-items: center;
    height: 32px;
    padding: 0 var(--s2);
    border-bottom: 1px solid var(--line);
    flex: none;
    font-size: var(--t-small);
    min-width: 0;
  }
  .tabs {
    display: flex;
    align-self: stretch;
    gap: 2px;
  }
  .tabs button {
    display: flex;
    align-items: center;
    gap: 6px;
    padding: 0 10px;
    color: var(--ink-2);
    position: relative;
  }
  .tabs button:hover {
    color: var(--ink);
  }
  .tabs button[aria-selected="true"] {
    color: var(--ink);
    font-weight: 500;
  }
  .tabs button[aria-selected="true"]::after {
    content: "";
    position: absolute;
    left: 8px;
    right: 8px;
    bottom: -1px;
    height: 2px;
    background: var(--accent);
  }
  .tabs button:focus-visible {
    box-shadow: inset 0 0 0 2px var(--accent);
  }
  .dot {
    width: 6px;
    height: 6px;
  }
  .btn {
    height: 24px;
  }
  .pane {
    flex: 1;
    min-height: 0;
    padding: var(--s2) 0 var(--s1) var(--s4);
  }
  .home {
    height: 100%;
    min-width: 0;
    overflow: hidden;
  }
  .home :global(.xterm-home) {
    height: 100%;
  }
  .home :global(.xterm) {
    height: 100%;
  }
  .home :global(.xterm .xterm-viewport) {
    background: none;
    overflow: hidden;
  }
  .tabs.stale .dot {
    color: var(--ink-3);
  }
  .pane.stale {
    filter: grayscale(1) opacity(0.62);
  }
  .none {
    padding: var(--s3) var(--s4);
  }
</style>
