<!-- A program in the picture. As on the ring, color shows its health, and a thick outline that it leads. -->
<script lang="ts">
  import type { LabState } from "../../../core/contract/state.ts";
  import { componentActions, etcdActions, powerActions } from "../../actions/control-plane.ts";
  import { useApp } from "../../state/app.svelte.ts";
  import type { Action } from "../../state/screen.svelte.ts";
  import { pictureText as t } from "../../text/control-plane.ts";
  import Countdown from "./Countdown.svelte";
  import { type Box, Layer } from "./layout.ts";
  import { isElection, leaseOf } from "./leases.ts";
  import { isSame, keyOf, type Link, type PeerLink } from "./topology.ts";
  import { statusOf } from "./status.ts";

  interface Props {
    readonly box: Box;
    readonly labState: LabState;
    readonly links: readonly Link[];
    readonly now: number;
    readonly peers: readonly PeerLink[];
    /** The picture is one tab stop, and the arrow keys move within it. */
    readonly isTabStop: boolean;
    readonly onpoint: (isPointed: boolean) => void;
    readonly onfocus: () => void;
  }
  const { box, labState, links, peers, now, isTabStop, onpoint, onfocus }: Props = $props();
  const app = useApp();
  const { lab, screen } = app;
  const id = $props.id();
  /** How long a restart is marked. */
  const RESTART_MS = 60_000;
  const { endpoint } = $derived(box);
  const { host, name } = $derived(endpoint);
  const status = $derived(statusOf(labState, lab.clusterStatus, endpoint, now));
  const lease = $derived(screen.shows("leases") ? leaseOf(labState.controlPlane?.leases ?? [], endpoint) : undefined);
  const step = $derived(
    labState.controlPlane?.step.stepping && screen.shows("watch-queue") ? labState.controlPlane.step : null,
  );
  const held = $derived(step?.held.filter(({ to }) => isSame(to, endpoint)).length ?? 0);
  const delivery = $derived(step?.delivered.at(-1));
  const woke = $derived(
    delivery !== undefined && isSame(delivery.event.to, endpoint) && delivery.reconciliations.length > 0,
  );
  const isRestarted = $derived(
    labState.controlPlane?.restarts?.some(({ program, at }) => isSame(program, endpoint) && now - at < RESTART_MS) ===
      true,
  );
  const waiting = $derived(
    labState.controlPlane?.story?.steps.filter(
      ({ outcome, path }) => outcome === "waiting" && isSame(path.at(-1)!, endpoint),
    ).length ?? 0,
  );
  /** There is room for one note below a box. */
  const note = $derived.by(() => {
    if (woke || held > 0) return { words: woke ? t.woke : t.held(held), look: woke ? "woke" : "held" };
    if (waiting > 0) return { words: t.waiting(waiting), look: "warn" };
    if (status.faults !== "") return { words: status.faults.split(", ")[0]!, look: "warn" };
    return isRestarted
      ? { words: box.layer >= Layer.servers ? t.restartedInFull : t.restarted, look: "warn" }
      : undefined;
  });
  const connections = $derived(
    name === "etcd"
      ? t.peers(
          peers
            .filter(({ hosts }) => hosts.includes(host))
            .map(({ hosts, kind }) => ({ host: hosts.find((one) => one !== host)!, kind })),
        )
      : t.connections(links.filter(({ from }) => isSame(from, endpoint))),
  );
  const description = $derived(
    [connections, isRestarted ? t.restartedInFull : "", held > 0 ? t.held(held) : ""]
      .filter((words) => words !== "")
      .join("\n"),
  );
  const hasMenu = $derived(name !== "client" && screen.shows("component-buttons"));
  const isSelected = $derived(name === "etcd" && screen.selection?.kind === "member" && screen.selection.host === host);

  function actions(): Action[] {
    if (name === "client") return [];
    if (name === "etcd") return etcdActions(app, host);
    return [...componentActions(app, host, name), ...(name === "kubelet" ? powerActions(app, host) : [])];
  }

  function openMenu(event: MouseEvent & { currentTarget: HTMLElement }): void {
    event.preventDefault();
    const { left, bottom } = event.currentTarget.getBoundingClientRect();
    const menu = { x: left, y: bottom + 4, label: t.program(endpoint), actions: actions() };
    if (menu.actions.length > 0) screen.openMenu({ ...menu, returnTo: event.currentTarget });
  }

  function onclick(event: MouseEvent & { currentTarget: HTMLElement }): void {
    if (hasMenu) openMenu(event);
    else if (name === "etcd") screen.selection = isSelected ? null : { kind: "member", host };
  }

  function onkeydown(event: KeyboardEvent): void {
    if (event.key.toLowerCase() !== "i" || event.ctrlKey || event.metaKey || event.altKey) return;
    const action = actions().find(({ keys }) => keys === "I");
    if (action !== undefined && (action.blocked ?? "") === "") action.run();
  }
</script>

<li style:left="{box.x}px" style:top="{box.y}px" style:width="{box.width}px" style:height="{box.height}px">
  <button
    class={["box", name, { leads: status.leads, marked: woke || isSelected, operable: hasMenu || name === "etcd" }]}
    data-tone={status.tone}
    data-testid="component-{keyOf(endpoint)}"
    tabindex={isTabStop ? 0 : -1}
    aria-label={t.box(endpoint, [status.state, status.faults])}
    aria-describedby={id}
    aria-haspopup={hasMenu ? "menu" : undefined}
    aria-pressed={name === "etcd" && !hasMenu ? isSelected : undefined}
    aria-keyshortcuts={name === "client" ? undefined : "I"}
    title={description || undefined}
    {onclick}
    {onkeydown}
    {onfocus}
    oncontextmenu={openMenu}
    onpointerenter={() => onpoint(true)}
    onpointerleave={() => onpoint(false)}
  >
    <span class="name">{t.names[name]}</span>
    <span class="state">{status.state}</span>
  </button>
  <span class="unseen" {id}>{description}</span>
  {#if lease !== undefined}
    <span class="lease" title={t.leaseHint(lease)} data-testid={isElection(lease) ? undefined : `lease-${lease.name}`}>
      <span class="unseen">{t.lease}</span><Countdown {lease} {now} />
    </span>
  {/if}
  {#if note !== undefined}
    <span class="badge {note.look}" aria-hidden="true" data-testid={woke ? "woke" : undefined}>{note.words}</span>
  {/if}
</li>

<style>
  li {
    position: absolute;
  }
  .box {
    display: flex;
    flex-direction: column;
    align-items: center;
    justify-content: center;
    width: 100%;
    height: 100%;
    border: 1px solid var(--edge);
    border-radius: 8px;
    text-align: center;
    line-height: 13px;
  }
  .etcd {
    border-radius: 19px;
  }
  .operable {
    cursor: pointer;
  }
  .operable:hover {
    border-color: var(--ink-3);
  }
  .name {
    font-size: var(--t-small);
    font-weight: 500;
    letter-spacing: -0.01em;
  }
  :is(.kube-apiserver, .etcd) .name {
    font-size: var(--t-body);
    font-weight: 600;
    line-height: 15px;
  }
  .state {
    font-size: 10px;
    white-space: nowrap;
  }
  [data-tone="good"] {
    background: var(--good-fill);
  }
  [data-tone="warn"] {
    background: var(--warn-fill);
  }
  [data-tone="bad"] {
    border-color: var(--bad);
    color: var(--bad);
    background: var(--bad-soft);
  }
  [data-tone="idle"] {
    border: 1px dashed var(--ink-3);
    color: var(--ink-2);
    background: var(--surface);
  }
  .client {
    border-style: solid;
    color: var(--ink);
  }
  .box.leads {
    border: 2.5px solid var(--ink);
  }
  .etcd.leads {
    border-width: 3px;
  }
  .box:focus-visible {
    border-radius: 8px;
  }
  .etcd:focus-visible {
    border-radius: 19px;
  }
  .marked {
    outline: 3px solid var(--accent);
    outline-offset: 1px;
  }
  .lease {
    position: absolute;
    top: -19px;
    left: 50%;
    display: flex;
    translate: -50% 0;
  }
  .badge {
    position: absolute;
    z-index: 1;
    top: calc(100% + 1px);
    left: 50%;
    height: 14px;
    padding: 0 4px;
    border: 1px solid currentColor;
    border-radius: 7px;
    font-size: 10px;
    line-height: 12px;
    translate: -50% 0;
    pointer-events: none;
  }
  .held {
    color: var(--watch-event);
    background: var(--raised);
  }
  .woke {
    border-color: var(--accent-fill);
    color: var(--accent-ink);
    background: var(--accent-fill);
  }
</style>
