<!-- What etcd stores: each workload with its desired and actual count, and its pods. It marks where the hosts differ. -->
<script lang="ts">
  import type { StoredView } from "../../../core/contract/control-plane/workloads.ts";
  import { workloadText } from "../../text/workloads.ts";
  import type { Rectangle } from "./layout.ts";
  import { fitted, widthOf } from "./pod-chips.ts";
  import { type DrawnPod, prefixes } from "./pods.ts";
  import { type StoredRow, storedRows } from "./stored-rows.ts";

  interface Props {
    readonly area: Rectangle;
    readonly stored: StoredView;
    readonly pods: readonly DrawnPod[];
    /** etcd has no quorum, so nothing here can change. */
    readonly isFrozen: boolean;
    /** No member runs, so its data may have changed or gone since the lab read it. */
    readonly isStale: boolean;
  }
  const { area, stored, pods, isFrozen, isStale }: Props = $props();
  const t = workloadText.stored;
  const [TITLE, ROW, PADDING, INDENT] = [24, 16, 8, 8];

  const title = $derived(isStale ? t.staleTitle : t.title);
  const lines = $derived(Math.floor((area.height - TITLE - 4) / ROW) - Number(stored.isPartial === true));
  const rows = $derived(storedRows(stored, pods, Math.max(2, lines)));
  const prefixOf = $derived(prefixes(stored.workloads));

  function cellsOf(row: StoredRow): { kind: string; name: string; value: string; tone: string; hint: string } {
    if (row.kind === "more") return { kind: t.more(row.count), name: "", value: "", tone: "", hint: "" };
    if (row.kind === "workload") {
      const { kind, name, desired, actual } = row.workload;
      return {
        kind,
        name: (row.depth === 0 ? prefixOf(row.workload) : "") + name,
        value: t.counts(actual, desired),
        tone: actual === desired ? "" : "warn",
        hint: t.workloadHint(row.workload),
      };
    }
    const [first] = row.pods;
    const tone =
      first!.state === "missing" || first!.state === "failed"
        ? "bad"
        : ["running", "completed"].includes(first!.state)
          ? ""
          : "warn";
    const name = row.pods.length === 1 ? (row.depth === 0 ? first!.prefix : "") + first!.name : "";
    return {
      kind: t.pods(row.pods.length),
      name,
      value: t.podState(row.pods),
      tone,
      hint: workloadText.podHint(row.pods),
    };
  }
</script>

<section
  aria-label={title}
  class={{ stale: isStale }}
  data-testid="stored"
  style:left="{area.x}px"
  style:top="{area.y}px"
  style:width="{area.width}px"
  style:height="{area.height}px"
>
  <h2>
    {title}{#if isFrozen}<span class="bad">{isStale ? t.stale : t.frozen}</span>{/if}
  </h2>
  {#if stored.isPartial === true}<p class="warn nowrap">{t.partial}</p>{/if}
  {#if rows.length === 0}
    <p class="muted">{t.empty}</p>
  {:else}
    <ul>
      {#each rows as row (row.key)}
        {const { kind, name, value, tone, hint } = $derived(cellsOf(row))}
        {const room = $derived(area.width - 2 * PADDING - row.depth * INDENT - widthOf(kind + value) - 6)}
        <li style:padding-left="{row.depth * INDENT}px" title={hint || undefined}>
          <span class="muted">{kind}</span>
          <span class="name">{fitted(name, room)}</span>
          <span class="value {tone}">{value}</span>
        </li>
      {/each}
    </ul>
  {/if}
</section>

<style>
  section {
    position: absolute;
    padding: 4px 7px;
    border: 1px solid var(--line-strong);
    border-radius: 10px;
    font-size: 10.5px;
    line-height: 16px;
    background: var(--surface);
  }
  .stale {
    border-style: dashed;
    color: var(--ink-3);
  }
  h2 {
    display: flex;
    justify-content: space-between;
    font-size: var(--t-micro);
    font-weight: 600;
    line-height: 19px;
    white-space: nowrap;
    color: var(--ink-2);
  }
  li {
    display: flex;
    gap: 3px;
    white-space: nowrap;
  }
  .name {
    flex: 1;
    font-weight: 500;
  }
  .value:is(.warn, .bad) {
    font-weight: 600;
  }
</style>
