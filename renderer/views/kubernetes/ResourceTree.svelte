<!-- Resources with their counts; Right opens the namespaces of one, Enter shows its objects. -->
<script lang="ts">
  import { count } from "../../derive/format.ts";
  import Icon from "../../parts/Icon.svelte";
  import { kubernetesText as t } from "../../text/kubernetes.ts";
  import { kubernetes } from "./store.svelte.ts";

  interface Row {
    readonly id: string;
    readonly resource: string;
    readonly namespace: string;
    readonly label: string;
    readonly count: number;
    readonly depth: number;
    readonly opens: boolean;
  }
  let box: HTMLDivElement;
  let open = $state.raw<ReadonlySet<string>>(new Set());
  let cursor = $state("");

  const rows = $derived(
    kubernetes.resources.flatMap(({ resource, count: all, namespaces }): Row[] => [
      { id: resource, resource, namespace: "", label: resource, count: all, depth: 0, opens: namespaces.length > 0 },
      ...(open.has(resource)
        ? namespaces.map(([namespace, of]): Row => ({
            id: `${resource} ${namespace}`,
            resource,
            namespace,
            label: namespace,
            count: of,
            depth: 1,
            opens: false,
          }))
        : []),
    ]),
  );
  const current = $derived(
    kubernetes.namespace === "" ? kubernetes.resource : `${kubernetes.resource} ${kubernetes.namespace}`,
  );
  const focused = $derived(
    rows.some((row) => row.id === cursor)
      ? cursor
      : rows.some((row) => row.id === current)
        ? current
        : (rows[0]?.id ?? ""),
  );

  function toggle(resource: string): void {
    const next = new Set(open);
    if (!next.delete(resource)) next.add(resource);
    open = next;
  }

  function choose(row: Row): void {
    cursor = row.id;
    kubernetes.open(row.resource, row.namespace);
  }

  function move(row: Row | undefined): void {
    if (row === undefined) return;
    cursor = row.id;
    requestAnimationFrame(() => box.querySelector<HTMLElement>("[tabindex='0']")?.focus());
  }

  function onkeydown(event: KeyboardEvent): void {
    const at = rows.findIndex((row) => row.id === focused);
    const row = rows[at];
    if (row === undefined) return;
    switch (event.key) {
      case "ArrowDown":
        move(rows[at + 1]);
        break;
      case "ArrowUp":
        move(rows[at - 1]);
        break;
      case "Home":
        move(rows[0]);
        break;
      case "End":
        move(rows.at(-1));
        break;
      case "ArrowRight":
        if (row.opens && !open.has(row.resource)) toggle(row.resource);
        else move(rows[at + 1]);
        break;
      case "ArrowLeft":
        if (row.depth === 0 && open.has(row.resource)) toggle(row.resource);
        else move(rows.find((one) => one.id === row.resource));
        break;
      case "Enter":
      case " ":
        choose(row);
        break;
      default:
        return;
    }
    event.preventDefault();
  }
</script>

<div
  class="scroll tree"
  role="tree"
  aria-label={t.tree}
  tabindex="-1"
  bind:this={box}
  data-testid="resource-tree"
  {onkeydown}
>
  {#each rows as row (row.id)}
    <div
      class="row"
      role="treeitem"
      tabindex={row.id === focused ? 0 : -1}
      aria-level={row.depth + 1}
      aria-selected={row.id === current}
      aria-expanded={row.opens ? open.has(row.resource) : undefined}
      style:padding-left="{6 + row.depth * 12}px"
      title={row.namespace === "" ? `/registry/${row.resource}` : `/registry/${row.resource}/${row.namespace}`}
      data-testid="resource-{row.id}"
      onclick={() => choose(row)}
      onkeydown={() => undefined}
    >
      {#if row.opens}
        <button
          class="twist"
          tabindex="-1"
          aria-label={open.has(row.resource) ? t.closeResource : t.openResource}
          onclick={(event) => {
            event.stopPropagation();
            toggle(row.resource);
          }}
        >
          <Icon name={open.has(row.resource) ? "down" : "right"} size={12} />
        </button>
      {:else}<span class="twist"></span>{/if}
      <span class="cut grow">{row.label}</span><span class="faint n">{count(row.count)}</span>
    </div>
  {/each}
  {#if kubernetes.others > 0}<p class="faint micro more">{t.others(kubernetes.others)}</p>{/if}
</div>

<style>
  .tree {
    border-right: 1px solid var(--line);
    padding: var(--s1) 0;
    overflow-x: hidden;
  }
  .row {
    display: flex;
    align-items: center;
    gap: 2px;
    height: 26px;
    padding-right: var(--s2);
    font-size: var(--t-small);
    border-left: 2px solid transparent;
  }
  .row:hover {
    background: var(--hover);
  }
  .row[aria-selected="true"] {
    background: var(--accent-soft);
    border-left-color: var(--accent);
  }
  .row:focus-visible {
    box-shadow: inset 0 0 0 2px var(--accent);
    border-radius: 0;
  }
  .twist {
    width: 16px;
    height: 20px;
    display: grid;
    place-items: center;
    color: var(--ink-3);
    flex: none;
  }
  .n {
    flex: none;
    padding-left: var(--s1);
  }
  .more {
    padding: var(--s2) var(--s3);
  }
</style>
