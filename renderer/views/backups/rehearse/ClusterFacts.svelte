<!-- The user's cluster as the rehearsal sees it, and what had to be assumed. -->
<script lang="ts">
  import type { RehearsalView } from "../../../../core/contract/rehearsal/commands.ts";
  import { rehearsalText } from "../../../text/rehearsal.ts";
  import { inSettingsTerms } from "../control-terms.ts";

  const { view }: { view: RehearsalView } = $props();
  const t = rehearsalText.cluster;
  const { cluster, labDifferences } = $derived(view);
</script>

{#snippet sentences(items: readonly string[])}
  <ul class="sentences small">
    {#each items as item, at (at)}<li>{inSettingsTerms(item)}</li>{/each}
  </ul>
{/snippet}

<h2>{t.title}</h2>
<p data-testid="rehearsal-cluster">{t.summary(cluster)}</p>
<ul class="members small">
  {#each [...cluster.members, ...cluster.learners] as { name, host, peerUrls }, at (name)}
    <li>
      <span class="strong">{name}</span>
      {#if host !== name}<span class="muted">{t.on(host)}</span>{/if}
      {#if at >= cluster.members.length}<span class="muted">{t.learner}</span>{/if}
      <span class="mono muted url">{peerUrls[0]}</span>
    </li>
  {/each}
</ul>
{#if cluster.conflicts.length > 0}
  <div data-testid="rehearsal-conflicts">
    <h3 class="small warn">{t.conflicts}</h3>
    {@render sentences(cluster.conflicts)}
  </div>
{/if}
{#if cluster.assumptions.length > 0}
  <div data-testid="rehearsal-assumptions">
    <h3 class="small warn">{t.assumptions}</h3>
    {@render sentences(cluster.assumptions)}
  </div>
{/if}
{#each
  [
    [t.differences(labDifferences.length), labDifferences],
    [t.sources, cluster.sources],
  ] as const as [title, items], at (at)
}
  {#if items.length > 0}
    <details>
      <summary class="small muted">{title}</summary>
      {@render sentences(items)}
    </details>
  {/if}
{/each}

<style>
  ul {
    display: grid;
    gap: var(--s1);
  }
  .members li {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    column-gap: var(--s1);
  }
  .url {
    margin-left: auto;
  }
  .sentences {
    margin-top: var(--s1);
    padding-left: var(--s4);
    list-style: disc;
  }
  summary {
    width: fit-content;
  }
</style>
