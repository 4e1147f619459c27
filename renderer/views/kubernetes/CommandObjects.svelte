<!-- What a command did to objects: the tree of a deletion, and links to the scheduling of the pods that it created. -->
<script lang="ts">
  import type { FollowedRequest } from "../../../core/contract/kubernetes/state.ts";
  import { base64OfText } from "../../derive/bytes.ts";
  import { useApp } from "../../state/app.svelte.ts";
  import { objectsText } from "../../text/objects.ts";
  import DeleteTree from "./DeleteTree.svelte";
  import ObjectLabel from "./ObjectLabel.svelte";
  import { KubernetesStore } from "./store.svelte.ts";

  const { followed }: { followed: readonly FollowedRequest[] } = $props();
  const app = useApp();
  const { screen } = app;
  const kubernetes = app.feature(KubernetesStore);
  const PODS_MAX = 4;
  const t = objectsText.scheduling;
  const deletes = $derived(
    followed
      .filter(({ depth, request }) => depth === 0 && (request.verb === "delete" || request.deletions !== undefined))
      .map(({ request }) => request),
  );
  // A server-side apply creates an object with a patch, so this looks at the transactions.
  const pods = $derived(
    followed.flatMap(({ request: { resource, name, operations } }) =>
      operations
        .filter(({ op, asked, outcome }) => resource === "pods" && op === "put" && asked === 0 && outcome === "done")
        .map(({ key }) => ({ kind: "", name: name || key.split("/").at(-1)!, key: base64OfText(key) })),
    ),
  );
  const commandId = $derived(kubernetes.commandShown?.id);
</script>

{#if deletes.length > 0}
  {#key commandId}<DeleteTree requests={deletes} />{/key}
{/if}
{#if pods.length > 0 && screen.shows("scheduling")}
  <p class="small" data-testid="scheduling-links">
    {t.links}
    {#each pods.slice(0, PODS_MAX) as pod, at (at)}<ObjectLabel object={pod} tab="scheduling" />{/each}
    {#if pods.length > PODS_MAX}<span class="muted">{t.morePods(pods.length - PODS_MAX)}</span>{/if}
  </p>
{/if}

<style>
  p {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 var(--s3);
    padding-top: var(--s1);
  }
</style>
