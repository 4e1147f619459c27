<!-- What a CustomResourceDefinition defines: its kind, its versions, its schema, and a link to its objects. -->
<script lang="ts">
  import type { DefinitionSummary } from "../../../core/contract/kubernetes/object-relations.ts";
  import { useApp } from "../../state/app.svelte.ts";
  import { objectsText } from "../../text/objects.ts";
  import { KubernetesStore } from "./store.svelte.ts";

  const { definition }: { definition: DefinitionSummary } = $props();
  const kubernetes = useApp().feature(KubernetesStore);
  const t = objectsText.definition;
  const objects = $derived(kubernetes.resources.find(({ resource }) => resource === definition.resource)?.count ?? 0);
</script>

<div class="small" data-testid="definition">
  <p class="summary">
    <b class="strong">{t.summary(definition)}</b>
    <span class="badge {definition.established ? 'good' : 'warn'}">
      {definition.established ? t.established : t.notEstablished}
    </span>
    {#each definition.versions as version, at (at)}<span class="badge">{t.version(version)}</span>{/each}
    {#if objects === 0}
      <span class="muted">{t.noObjects}</span>
    {:else}
      <button class="btn" onclick={() => kubernetes.open(definition.resource, "")}>{t.objects(objects)}</button>
    {/if}
  </p>
  {#if definition.fields.length === 0}
    <p class="muted">{t.noFields}</p>
  {:else}
    <table aria-label={t.table}>
      <thead class="micro faint">
        <tr>
          {#each Object.values(t.columns) as label (label)}<th scope="col">{label}</th>{/each}
        </tr>
      </thead>
      <tbody>
        {#each definition.fields as { path, type, required, rules }, at (at)}
          <tr>
            <th scope="row" class="mono">{path}</th>
            <td class="muted">{type}</td>
            <td>{[...(required ? [t.required] : []), ...rules].join("; ")}</td>
          </tr>
        {/each}
      </tbody>
    </table>
  {/if}
  {#if definition.moreFields}<p class="muted">{t.moreFields}</p>{/if}
</div>

<style>
  .summary {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--s1) var(--s2);
    padding-bottom: var(--s1);
  }
  table {
    width: 100%;
    border-collapse: collapse;
  }
  th,
  td {
    padding: 2px var(--s3) 2px 0;
    border-bottom: 1px solid var(--line);
    font-weight: 400;
    text-align: left;
    vertical-align: top;
  }
  tbody th,
  td:last-child {
    overflow-wrap: anywhere;
  }
</style>
