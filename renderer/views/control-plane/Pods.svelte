<!-- Each node's pods and requests, and the tray of the pods that have no node. -->
<script lang="ts">
  import type { StoredNode } from "../../../core/contract/control-plane/workloads.ts";
  import { workloadText as t } from "../../text/workloads.ts";
  import type { Layout, Rectangle } from "./layout.ts";
  import { type Chip, chipsIn, fitted, podName, widthOf } from "./pod-chips.ts";
  import type { DrawnPod } from "./pods.ts";

  interface Props {
    readonly layout: Layout;
    readonly tray: Rectangle;
    readonly nodes: readonly StoredNode[];
    readonly pods: readonly DrawnPod[];
    /** No etcd member runs, so the state and the requests of the nodes are unknown. */
    readonly isStale: boolean;
    /** The hosts that are powered off. etcd may still have their pods, but those use nothing. */
    readonly off: readonly string[];
  }
  const { layout, tray, nodes, pods, isStale, off }: Props = $props();
  /** The tray has its title above its pods, and the reason below them. */
  const [TITLE, REASON, PADDING] = [21, 26, 5];
  /** A chip's padding and its sign. */
  const CHIP_EXTRA = 20;

  const waiting = $derived(pods.filter(({ state }) => state === "waiting"));
  const reason = $derived(waiting.map(({ stored }) => stored!.reason).find((words) => words !== "") ?? "");
  const chips = $derived([
    ...chipsIn(
      {
        x: tray.x + PADDING,
        y: tray.y + TITLE,
        width: tray.width - 2 * PADDING,
        height: tray.height - TITLE - REASON - 2,
      },
      waiting,
    ),
    ...layout.hosts.flatMap(({ host, podArea }) =>
      chipsIn(
        podArea,
        pods.filter((pod) => pod.host === host),
      ),
    ),
  ]);

  function labelOf({ kind, pods: own, width }: Chip): string {
    if (kind === "rest") return t.more(own.length);
    if (kind === "state") return t.count(own.length);
    if (kind === "pod") return podName(own[0]!, width - CHIP_EXTRA);
    const count = t.times(own.length);
    return fitted(own[0]!.prefix + own[0]!.group, width - CHIP_EXTRA - widthOf(count)) + count;
  }
</script>

{#each layout.hosts as { host, x, y, width, podArea } (host)}
  {const node = $derived(nodes.find((one) => one.host === host))}
  {#if node !== undefined}
    <div
      class="node"
      role="group"
      aria-label={t.node(node)}
      data-testid="pods-{host}"
      style:left="{x}px"
      style:top="{y}px"
      style:width="{width}px"
      style:height="{podArea.y + podArea.height - y}px"
    >
      {#if !isStale && !(node.ready && off.includes(host))}
        <span class={["state", { bad: !node.ready, warn: node.ready && node.cordoned }]} title={t.nodeHint(node)}>
          {t.nodeState(node, width > 150)}
        </span>
      {/if}
      {#if !isStale && !off.includes(host)}
        <div class="requests" title={t.requestsHint}>
          {#each
            [
              ["cpu", node.cpu],
              ["memory", node.memory],
            ] as const as [resource, percent] (resource)
          }
            <span class="bar" data-testid="requested-{resource}-{host}">
              <i style:width="{Math.max(0, Math.min(100, percent))}%"></i>
              <span>{t.requested(resource, percent, width > 190)}</span>
            </span>
          {/each}
        </div>
      {/if}
    </div>
  {/if}
{/each}
<div
  class="tray"
  role="group"
  aria-label={t.tray}
  data-testid="pod-tray"
  style:left="{tray.x}px"
  style:top="{tray.y}px"
  style:width="{tray.width}px"
  style:height="{tray.height}px"
>
  <span class="title">{t.tray}</span>
  {#if waiting.length > 0}<span class="reason warn" title={reason || undefined}>{t.reason(reason)}</span>{/if}
</div>
{#if chips.length > 0}
  <ul aria-label={t.pods}>
    {#each chips as chip (chip.key)}
      {const [first] = $derived(chip.pods)}
      <li
        class={chip.kind === "rest" ? "rest" : first!.state}
        title={t.podHint(chip.pods)}
        data-testid="pod"
        data-host={first!.host}
        data-state={chip.kind === "rest" ? undefined : first!.state}
        style:left="{chip.x}px"
        style:top="{chip.y}px"
        style:width="{chip.width}px"
        style:height="{chip.height}px"
      >
        <span aria-hidden="true">{chip.kind === "rest" ? "" : t.signs[first!.state]} {labelOf(chip)}</span>
        <span class="unseen">{t.podHint(chip.pods)}</span>
      </li>
    {/each}
  </ul>
{/if}

<style>
  .node,
  .tray,
  li {
    position: absolute;
    font-size: 10px;
    white-space: nowrap;
  }
  .state {
    position: absolute;
    top: 5px;
    right: 7px;
    line-height: 14px;
  }
  .state:not(.bad, .warn) {
    color: var(--ink-3);
  }
  .state:is(.bad, .warn) {
    font-weight: 600;
  }
  .requests {
    position: absolute;
    top: 22px;
    inset-inline: 5px;
    display: flex;
    gap: 2px;
  }
  .bar {
    position: relative;
    flex: 1;
    height: 13px;
    border-radius: 3px;
    font-size: 9px;
    line-height: 13px;
    letter-spacing: -0.02em;
    text-align: center;
    background: var(--hover);
  }
  .bar i {
    position: absolute;
    inset: 0 auto 0 0;
    border-radius: inherit;
    background: var(--usage-live);
  }
  .bar span {
    position: relative;
  }
  .tray {
    display: flex;
    flex-direction: column;
    justify-content: space-between;
    padding: 4px 6px 3px;
    border: 1px dashed var(--ink-3);
    border-radius: 10px;
  }
  .title {
    font-size: var(--t-micro);
    font-weight: 600;
    line-height: 14px;
    color: var(--ink-2);
  }
  .reason {
    line-height: 12px;
    white-space: normal;
  }
  li {
    z-index: 1;
    padding: 0 4px;
    border: 1px solid var(--line-strong);
    border-radius: 4px;
    font-size: 10.5px;
    line-height: 15px;
    background: var(--surface);
    transition:
      left var(--flight),
      top var(--flight),
      width var(--flight);
  }
  .running {
    border-color: var(--good);
    background: var(--good-fill);
  }
  .waiting,
  .starting,
  .stopping {
    border: 1px dashed var(--warn);
    background: var(--warn-soft);
  }
  .unstored {
    border-color: var(--warn);
    background: var(--warn-fill);
  }
  .failed,
  .missing {
    border-color: var(--bad);
    color: var(--bad);
    background: var(--bad-soft);
  }
  .missing {
    border-style: dashed;
  }
  .completed,
  .rest {
    color: var(--ink-2);
  }
</style>
