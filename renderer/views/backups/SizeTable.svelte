<!-- The numbers of the size report, by kind, namespace or key. Each name leads to its objects. -->
<script lang="ts">
  import { SvelteSet } from "svelte/reactivity";
  import type { BackupSearch } from "../../../core/contract/backups/selection.ts";
  import type { NamedUsage, SizeReport } from "../../../core/contract/backups/report.ts";
  import { count, size } from "../../derive/format.ts";
  import Icon from "../../parts/Icon.svelte";
  import Segments from "../../parts/Segments.svelte";
  import { useApp } from "../../state/app.svelte.ts";
  import { backupsText } from "../../text/backups.ts";
  import { SEARCH_CHARS_MAX } from "./inspection.svelte.ts";
  import { BackupsStore } from "./store.svelte.ts";

  const { report }: { report: SizeReport } = $props();
  const backups = useApp().feature(BackupsStore);
  const t = backupsText.size;
  const groups = $derived(backupsText.groups(report));
  type Grouping = keyof typeof t.groupings;

  interface Row {
    readonly label: string;
    readonly usage: NamedUsage;
    /** Keys, or the revisions or writes of one key. */
    readonly number: number;
    readonly search: Partial<BackupSearch>;
    readonly expandable?: boolean;
    readonly nested?: boolean;
  }

  /** A cluster can have thousands of namespaces. */
  const STEP = 200;
  const groupings = $derived(
    Object.entries({ ...t.groupings, kinds: groups.kinds }).filter(
      ([name]) => name !== "namespaces" || report.backup.prefixes.length > 0,
    ) as [Grouping, string][],
  );
  const expanded = new SvelteSet<string>();
  let grouping = $state<Grouping>("kinds");
  let limit = $state(STEP);

  const group = (usage: NamedUsage, search: Partial<BackupSearch>): Row => ({
    label: usage.name || groups.noNamespace,
    usage,
    number: usage.keys,
    search,
  });
  const key = (usage: NamedUsage, number: number): Row => ({
    label: usage.name,
    usage,
    number,
    search: { text: usage.name.slice(0, SEARCH_CHARS_MAX) },
  });
  const ROWS: Record<Grouping, () => Row[]> = {
    kinds: () =>
      report.kinds.flatMap((kind) => [
        { ...group(kind, { kind: kind.name }), expandable: kind.namespaces.some(({ name }) => name !== "") },
        ...(expanded.has(kind.name) ? kind.namespaces : []).map((usage) => ({
          ...group(usage, { kind: kind.name, namespace: usage.name }),
          nested: true,
        })),
      ]),
    namespaces: () => report.namespaces.map((usage) => group(usage, { namespace: usage.name })),
    largest: () => report.largestKeys.map((usage) => key(usage, usage.keys + usage.historyRecords)),
    written: () => report.mostWrittenKeys.map((usage) => key(usage, usage.writes)),
  };
  const rows = $derived(ROWS[grouping]());
</script>

<div class="numbers">
  <Segments label={t.groupBy} choices={groupings} value={grouping} onchange={(one) => (grouping = one)} />
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <div class="scroll" tabindex="0" role="region" aria-label={t.table}>
    <table class="small" data-testid="backup-sizes">
      <thead class="micro faint">
        <tr>
          <th scope="col" class="first">{grouping === "kinds" ? groups.kind.toLowerCase() : t.columns[grouping][0]}</th>
          <th scope="col">{t.columns[grouping][1]}</th>
          <th scope="col">{t.columns.live}</th>
          <th scope="col">{t.columns.history}</th>
        </tr>
      </thead>
      <tbody>
        {#each rows.slice(0, limit) as { label, usage, number, search, expandable, nested }, at (at)}
          <tr>
            <th scope="row">
              <div class={["name", { nested, indented: grouping === "kinds" && expandable !== true }]}>
                {#if expandable}
                  <button
                    class="expand faint"
                    aria-expanded={expanded.has(label)}
                    aria-label={groups.namespacesOf(label)}
                    onclick={() => expanded.delete(label) || expanded.add(label)}
                  >
                    <Icon name={expanded.has(label) ? "down" : "right"} size={12} />
                  </button>
                {/if}
                <button
                  class="link {grouping === 'largest' || grouping === 'written' ? 'key' : 'cut'}"
                  title={label}
                  onclick={() => backups.showObjects(search)}
                >
                  {#each label.split(/(?<=\/)/) as segment, at (at)}
                    {#if at > 0}<wbr />{/if}{segment}
                  {/each}
                </button>
                {#if usage.keys === 0}<span class="badge warn">{backupsText.objects.deleted}</span>{/if}
              </div>
            </th>
            <td>{count(number)}</td>
            <td>{size(usage.liveBytes)}</td>
            <td>{size(usage.historyBytes)}</td>
          </tr>
        {/each}
      </tbody>
    </table>
    {#if rows.length === 0}<p class="small muted">{t.noRows}</p>{/if}
    {#if rows.length > limit}
      <p>
        <button class="btn" onclick={() => (limit += STEP)}>{t.showMore(rows.length - limit)}</button>
      </p>
    {/if}
  </div>
</div>

<style>
  .numbers {
    display: grid;
    grid-template: auto minmax(0, 1fr) / minmax(0, 1fr);
    justify-items: start;
    gap: var(--s1);
    min-height: 0;
  }
  .scroll {
    width: 100%;
    scroll-padding-top: 32px;
  }
  table {
    width: 100%;
    table-layout: fixed;
    border-spacing: 0;
  }
  th,
  td {
    height: var(--row);
    padding: 0 var(--s1);
    border-bottom: 1px solid var(--line);
    font-weight: inherit;
    text-align: right;
  }
  td {
    color: var(--ink-2);
    white-space: nowrap;
  }
  thead th {
    position: sticky;
    top: 0;
    width: 62px;
    background: var(--surface);
  }
  thead .first {
    width: auto;
    text-align: left;
  }
  tbody tr:hover {
    background: var(--hover);
  }
  .name {
    display: flex;
    align-items: center;
    gap: var(--s1);
    text-align: left;
  }
  .indented {
    padding-left: 24px;
  }
  .nested {
    padding-left: 36px;
  }
  .expand {
    flex: none;
    padding: var(--s1);
  }
  .link:hover {
    color: var(--accent);
    text-decoration: underline;
  }
  .key {
    padding-block: var(--s1);
    overflow-wrap: anywhere;
  }
  p {
    padding: var(--s2) var(--s1);
  }
</style>
