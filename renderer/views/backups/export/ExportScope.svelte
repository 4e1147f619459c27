<!-- The ways to select what is exported, and the fields of the chosen one. -->
<script lang="ts">
  import { onMount } from "svelte";
  import type { HelmReleaseName } from "../../../../core/contract/backups/state.ts";
  import Segments from "../../../parts/Segments.svelte";
  import { useApp } from "../../../state/app.svelte.ts";
  import { backupsText } from "../../../text/backups.ts";
  import { type Inspection, SEARCH_CHARS_MAX } from "../inspection.svelte.ts";
  import { Query } from "../../../state/query.svelte.ts";
  import type { ExportChoice, Scope } from "./choice.svelte.ts";

  const { choice, inspection }: { choice: ExportChoice; inspection: Inspection } = $props();
  const { lab } = useApp();
  const t = backupsText.export;
  const { id, contents, matches, isKubernetes } = $derived(inspection);
  const { scope, namespace } = $derived(choice);
  const groups = $derived(backupsText.groups(contents));
  const releases = new Query<readonly HelmReleaseName[]>();
  const namespaces = $derived(contents?.namespaces.toSorted((a, b) => (a.name < b.name ? -1 : 1)) ?? []);
  const isPlainPrefix = (kind: string): boolean =>
    kind.endsWith("/") && !contents?.backup.prefixes.some((prefix) => kind.startsWith(`${prefix}/`));
  const offer = (scope: Scope, label: string, applies = true): [Scope, string][] => (applies ? [[scope, label]] : []);
  const scopes = $derived([
    ...offer("keys", t.selected(choice.keys.length), choice.keys.length > 0),
    ...offer("search", t.matches(matches.value?.total ?? 0), choice.before === undefined),
    ...offer("deletion", t.deletedKeys(choice.deletedKeys), choice.deletedKeys > 0),
    ...offer("namespace", t.scopes.namespace, isKubernetes),
    ...offer("labels", t.scopes.labels, isKubernetes),
    ...offer("helm", t.scopes.helm, isKubernetes),
    ...offer("prefix", t.scopes.prefix, !isKubernetes || contents?.kinds.some(({ name }) => isPlainPrefix(name))),
  ]);

  onMount(() => void releases.run(async () => (await lab.call("backups.helmReleases", { id })).releases));
</script>

{#snippet field(name: keyof typeof t.fields)}
  <input
    class="field grow"
    aria-label={t.fields[name][0]}
    placeholder={t.fields[name].join(", such as ")}
    maxlength={SEARCH_CHARS_MAX}
    autocomplete="off"
    spellcheck="false"
    bind:value={choice[name]}
  />
{/snippet}

<div><Segments label={t.scope} choices={scopes} value={scope} onchange={(one) => (choice.scope = one)} /></div>
{#if scope === "namespace" || scope === "labels"}
  <div>
    <select
      class="field"
      aria-label={groups.namespace}
      bind:value={() => (scope === "labels" ? namespace || null : namespace), (one) => (choice.namespace = one)}
    >
      <option value="" disabled>{t.chooseNamespace}</option>
      <option value={null}>{groups.allNamespaces}</option>
      {#if namespace && !namespaces.some(({ name }) => name === namespace)}<option>{namespace}</option>{/if}
      {#each namespaces as { name, keys } (name)}
        <option value={name}>{keys === 0 ? t.deletedNamespace(name) : name}</option>
      {/each}
    </select>
    {#if scope === "labels"}{@render field("types")}{@render field("labels")}{/if}
  </div>
{:else if scope === "helm"}
  <select class="field" aria-label={t.scopes.helm} bind:value={choice.release}>
    <option value={null} disabled>
      {releases.failure || (releases.value?.length === 0 ? t.noReleases : t.chooseRelease)}
    </option>
    {#each releases.value ?? [] as release (release)}
      <option value={release}>{release.namespace}/{release.name}</option>
    {/each}
  </select>
{:else if scope === "prefix"}
  <div>{@render field("prefix")}</div>
{/if}

<style>
  div {
    display: flex;
    gap: var(--s2);
  }
  select {
    flex: none;
    width: 220px;
    text-overflow: ellipsis;
  }
</style>
