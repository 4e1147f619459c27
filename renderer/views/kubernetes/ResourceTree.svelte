<!-- Resources and their namespaces as a tree, with object counts. Selecting a row lists its objects. -->
<script lang="ts">
  import { SvelteSet } from "svelte/reactivity";
  import { count } from "../../derive/format.ts";
  import LongName from "../../parts/LongName.svelte";
  import Tree, { type TreeRow } from "../../parts/Tree.svelte";
  import { useApp } from "../../state/app.svelte.ts";
  import { kubernetesText as t } from "../../text/kubernetes.ts";
  import { KubernetesStore } from "./store.svelte.ts";

  const kubernetes = useApp().feature(KubernetesStore);

  interface Row extends TreeRow {
    readonly resource: string;
    readonly namespace: string;
    readonly objects: number;
  }
  const expanded = new SvelteSet<string>();

  const idOf = (resource: string, namespace: string): string =>
    namespace === "" ? resource : `${resource} ${namespace}`;

  /** kubectl's notation, widgets.example.com, has the distinguishing part before the API group. */
  const labelOf = (resource: string): string => resource.replace(/^([^/]*\.[^/]*)\/(.*)$/, "$2.$1");

  function rowOf(resource: string, namespace: string, objects: number, leaf: boolean): Row {
    const id = idOf(resource, namespace);
    const title = namespace === "" ? `/registry/${resource}` : `/registry/${resource}/${namespace}`;
    const open = leaf ? undefined : expanded.has(resource);
    return {
      id,
      testid: `resource-${id}`,
      title,
      depth: namespace === "" ? 0 : 1,
      open,
      leaf,
      resource,
      namespace,
      objects,
    };
  }

  const rows = $derived(
    kubernetes.resources.flatMap(({ resource, count: total, namespaces }) => [
      rowOf(resource, "", total, namespaces.length === 0),
      ...(expanded.has(resource) ? namespaces.map(([name, objects]) => rowOf(resource, name, objects, true)) : []),
    ]),
  );
</script>

<Tree
  {rows}
  selected={idOf(kubernetes.resource, kubernetes.namespace)}
  labels={{ tree: t.tree, expand: t.openResource, collapse: t.closeResource }}
  testid="resource-tree"
  onchoose={({ resource, namespace }) => kubernetes.open(resource, namespace)}
  ontoggle={({ resource }) => expanded.delete(resource) || expanded.add(resource)}
>
  {#snippet content(row)}
    <span class="name grow">
      {#if row.namespace === ""}
        <span class="cut">{labelOf(row.resource)}</span>
      {:else}
        <LongName text={row.namespace} />
      {/if}
    </span><span class="faint n">
      {count(row.objects)}
    </span>
  {/snippet}
  {#snippet footer()}
    {#if kubernetes.others > 0}<p class="faint micro">{t.others(kubernetes.others)}</p>{/if}
  {/snippet}
</Tree>

<style>
  .name {
    display: flex;
  }
  .n {
    flex: none;
    padding-left: var(--s1);
  }
  p {
    padding: var(--s2) var(--s3);
  }
</style>
