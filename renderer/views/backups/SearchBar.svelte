<!-- The search over a backup's objects: words, kind, namespace, and whether they were deleted. -->
<script lang="ts">
  import type { BackupSearch } from "../../../core/contract/backups/selection.ts";
  import type { NamedUsage } from "../../../core/contract/backups/report.ts";
  import Segments from "../../parts/Segments.svelte";
  import { backupsText } from "../../text/backups.ts";
  import { type Inspection, SEARCH_CHARS_MAX } from "./inspection.svelte.ts";

  const { inspection }: { inspection: Inspection } = $props();
  const t = backupsText.objects;
  const shows = Object.entries(t.shows) as [BackupSearch["show"], string][];
  const { search } = $derived(inspection);
  const report = $derived(inspection.contents);
  const groups = $derived(backupsText.groups(report));
  const sorted = (list: readonly NamedUsage[] = []): string[] => list.map(({ name }) => name).sort();
  const namespacesOf = (kind: string): string[] =>
    sorted(kind === "" ? report?.namespaces : report?.kinds.find(({ name }) => name === kind)?.namespaces);
  const kinds = $derived(sorted(report?.kinds));
  const kind = $derived(search.kind);
  const namespaces = $derived(namespacesOf(kind));

  function setKind(kind: string): void {
    const keeps = search.namespace !== null && namespacesOf(kind).includes(search.namespace);
    void inspection.find({ kind, namespace: keeps ? search.namespace : null });
  }
</script>

<input
  class="field"
  type="search"
  aria-label={groups.search}
  placeholder={groups.search}
  maxlength={SEARCH_CHARS_MAX}
  autocomplete="off"
  spellcheck="false"
  data-testid="backup-search"
  bind:value={() => search.text, (text) => void inspection.find({ text: (inspection.typed = text) })}
/>
<select class="field" aria-label={groups.kind} bind:value={() => search.kind, setKind}>
  <option value="">{groups.allKinds}</option>
  {#each kinds as name (name)}<option value={name}>{name}</option>{/each}
</select>
<select
  class="field"
  aria-label={groups.namespace}
  bind:value={() => search.namespace, (namespace) => void inspection.find({ namespace })}
>
  <option value={null}>{groups.allNamespaces}</option>
  {#each namespaces as name (name)}<option value={name}>{name || groups.noNamespace}</option>{/each}
</select>
<Segments label={t.show} choices={shows} value={search.show} onchange={(show) => void inspection.find({ show })} />

<style>
  input {
    flex: 1 1 220px;
  }
  select {
    width: 180px;
    text-overflow: ellipsis;
  }
</style>
