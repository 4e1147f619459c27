<!-- The title of an object's details: its name and etcd key, and the controls that follow them. -->
<script lang="ts">
  import type { Snippet } from "svelte";
  import type { BackupObjectName } from "../../../core/contract/backups/report.ts";

  const { object, children }: { object: BackupObjectName; children?: Snippet } = $props();
</script>

<div class="head">
  <h2 title={object.name}>{object.name}</h2>
  {#if object.resource !== ""}<p class="mono faint cut" title={object.key}>{object.key}</p>{/if}
  {@render children?.()}
</div>

<style>
  .head {
    flex: none;
    padding: var(--s2) var(--s4);
    border-bottom: 1px solid var(--line);
  }
  h2 {
    display: -webkit-box;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 2;
    line-clamp: 2;
    overflow: hidden;
    overflow-wrap: anywhere;
  }
  p {
    font-size: var(--t-micro);
  }
</style>
