<!-- A program in the picture. As on the ring, color shows its health, and a thick outline that it leads. -->
<script lang="ts">
  import type { LabState } from "../../../core/contract/state.ts";
  import { componentActions } from "../../actions/control-plane.ts";
  import { memberMenu } from "../../actions/index.ts";
  import { shows } from "../../parts/visible.svelte.ts";
  import { lab, screen } from "../../state/app.ts";
  import type { Action } from "../../state/screen.svelte.ts";
  import { pictureText as t } from "../../text/control-plane.ts";
  import Countdown from "./Countdown.svelte";
  import type { Box } from "./layout.ts";
  import { isElection, leaseOf } from "./leases.ts";
  import { isSame, keyOf, type Link } from "./topology.ts";
  import { statusOf } from "./status.ts";

  interface Props {
    readonly box: Box;
    readonly labState: LabState;
    readonly links: readonly Link[];
    readonly now: number;
    readonly pictureWidth: number;
    /** The picture is one tab stop, and the arrow keys move within it. */
    readonly isTabStop: boolean;
    readonly onpoint: (isPointed: boolean) => void;
    readonly onfocus: () => void;
  }
  const { box, labState, links, now, pictureWidth, isTabStop, onpoint, onfocus }: Props = $props();
  const id = $props.id();
  /** Half the width of the longest note. Nearer to an edge than this, notes are not centered. */
  const NOTE_REACH = 110;
  const center = $derived(box.x + box.width / 2);
  const { endpoint } = $derived(box);
  const { host, name } = $derived(endpoint);
  const status = $derived(statusOf(labState, lab.clusterStatus, endpoint, now));
  const lease = $derived(shows("leases") ? leaseOf(labState.controlPlane?.leases ?? [], endpoint) : undefined);
  const step = $derived(
    labState.controlPlane?.step.stepping && shows("watch-queue") ? labState.controlPlane.step : null,
  );
  const held = $derived(step?.held.filter(({ to }) => isSame(to, endpoint)).length ?? 0);
  const delivery = $derived(step?.delivered.at(-1));
  const woke = $derived(
    delivery !== undefined && isSame(delivery.event.to, endpoint)
      ? [...new Set(delivery.reconciliations.map(({ controller }) => controller))]
      : [],
  );
  const own = $derived(links.filter(({ from }) => isSame(from, endpoint)));
  const hasMenu = $derived(name !== "client" && name !== "etcd" && shows("component-buttons"));
  const isSelected = $derived(name === "etcd" && screen.selection?.kind === "member" && screen.selection.host === host);

  function actions(): Action[] {
    if (name === "client") return [];
    if (name !== "etcd") return componentActions(host, name);
    const member = lab.member(host);
    return member === undefined ? [] : memberMenu(member);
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
    class="box {name}"
    class:leads={status.leads}
    class:marked={woke.length > 0 || isSelected}
    class:operable={hasMenu || name === "etcd"}
    data-tone={status.tone}
    data-testid="component-{keyOf(endpoint)}"
    tabindex={isTabStop ? 0 : -1}
    aria-label={[t.program(endpoint), status.state, status.faults].filter((words) => words !== "").join(", ")}
    aria-describedby={id}
    aria-haspopup={hasMenu ? "menu" : undefined}
    aria-pressed={name === "etcd" ? isSelected : undefined}
    aria-keyshortcuts={name === "client" ? undefined : "I"}
    title={t.connections(own) || undefined}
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
  <span class="unseen" {id}>{t.connections(own)}</span>
  {#if lease !== undefined}
    <span class="lease" title={t.leaseHint(lease)} data-testid={isElection(lease) ? undefined : `lease-${lease.name}`}>
      <span class="unseen">{t.lease}</span><Countdown {lease} {now} />
    </span>
  {/if}
  <span class="notes" class:first={center < NOTE_REACH} class:last={center > pictureWidth - NOTE_REACH}>
    {#if status.faults !== ""}<span class="badge warn" aria-hidden="true">{status.faults}</span>{/if}
    {#if held > 0}<span class="badge held">{t.held(held)}</span>{/if}
    {#if woke.length > 0}<span class="badge woke" data-testid="woke">{t.woke(woke)}</span>{/if}
  </span>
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
  /* Leaves room for the Lease. */
  .kube-controller-manager,
  .kube-scheduler,
  .kubelet,
  .client {
    padding-top: 6px;
  }
  .etcd {
    border-radius: 50%;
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
    border: 1px dashed var(--line-strong);
    color: var(--ink-3);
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
    border-width: 3.5px;
  }
  .box:focus-visible {
    border-radius: 8px;
  }
  .etcd:focus-visible {
    border-radius: 50%;
  }
  .marked {
    outline: 3px solid var(--accent);
    outline-offset: 1px;
  }
  .lease {
    position: absolute;
    top: -12px;
    left: 50%;
    display: flex;
    translate: -50% 0;
  }
  .notes {
    position: absolute;
    display: flex;
    width: 100%;
    z-index: 1;
    top: calc(100% - 4px);
    flex-direction: column;
    align-items: center;
    gap: 2px;
    pointer-events: none;
  }
  .badge {
    border: 1px solid currentColor;
    border-radius: 9px;
    line-height: 14px;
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
  .first .woke {
    align-self: flex-start;
  }
  .last .woke {
    align-self: flex-end;
  }
  .woke:first-child {
    margin-top: 10px;
  }
</style>
