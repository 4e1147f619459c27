<!-- An object's kind and name. It links to the object's page if the object has a key. -->
<script lang="ts">
  import type { ObjectLink } from "../../../core/contract/kubernetes/object-relations.ts";
  import LongName from "../../parts/LongName.svelte";
  import { useApp } from "../../state/app.svelte.ts";
  import { openObject } from "./object-page.svelte.ts";
  import type { ObjectTab } from "./store.svelte.ts";

  const { object, tab = "owners" }: { object: Omit<ObjectLink, "namespace">; tab?: ObjectTab } = $props();
  const app = useApp();
</script>

<span class="object">
  {#if object.kind !== ""}<span class="muted">{object.kind}</span>{/if}
  {#if object.key === ""}
    <b class="strong"><LongName text={object.name} /></b>
  {:else}
    <button class="strong" onclick={() => openObject(app, object.key, tab)}><LongName text={object.name} /></button>
  {/if}
</span>

<style>
  .object {
    display: inline-flex;
    align-items: center;
    gap: 6px;
    min-width: 0;
    max-width: 100%;
    height: 24px;
    white-space: nowrap;
  }
  b,
  button {
    display: flex;
    align-items: center;
    min-width: 24px;
    height: 24px;
  }
  button {
    color: var(--accent);
    font-weight: 600;
  }
  button:hover {
    text-decoration: underline;
  }
</style>
