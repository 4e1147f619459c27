<!-- The name, namespace and kind of an object, as columns of a list. Without an object, their headings. -->
<script lang="ts">
  import type { Snippet } from "svelte";
  import type { BackupObjectName } from "../../../core/contract/backups/report.ts";
  import { backupsText } from "../../text/backups.ts";

  /** `children` follow the name. */
  const { object, children }: { object?: BackupObjectName; children?: Snippet } = $props();
  const { name, namespace, resource } = $derived(object ?? backupsText.objects.columns);
</script>

<span class="name"><span class="cut" title={name}>{name}</span>{@render children?.()}</span>
{#if resource !== ""}
  <span class={["namespace cut", { value: object !== undefined }]} title={namespace}>{namespace}</span>
  <span class={["resource cut", { value: object !== undefined }]} title={resource}>{resource}</span>
{/if}

<style>
  .name {
    flex: 1;
    display: flex;
    align-items: center;
    gap: 6px;
    min-width: 0;
    padding-right: var(--s2);
  }
  .namespace,
  .resource {
    flex: 0 0 18%;
    padding-right: var(--s2);
  }
  .resource {
    flex-basis: 25%;
  }
  .value {
    color: var(--ink-2);
    font-size: var(--t-small);
  }
</style>
