<!-- Why an object that is due for deletion still exists. -->
<script lang="ts">
  import type { Wait } from "../../../core/contract/kubernetes/object-relations.ts";
  import { useApp } from "../../state/app.svelte.ts";
  import { objectsText } from "../../text/objects.ts";
  import ObjectLabel from "./ObjectLabel.svelte";

  const { waits }: { waits: readonly Wait[] } = $props();
  const { lab, screen } = useApp();
  const t = objectsText.waits;
</script>

<ul class="small" aria-label={objectsText.waiting} data-testid="waiting-for">
  {#each waits as wait, at (at)}
    <li>
      {#if wait.on === "finalizer"}
        <b class="strong">{objectsText.waiting} {t.finalizer} <code>{wait.finalizer}</code>.</b>
        {t.remover(wait.finalizer)}
        {#if wait.count > 0}
          <div class="objects">
            {t.blockers(wait.count)}
            {#each wait.blockers as blocker (blocker.key)}
              <span class="objects">
                <ObjectLabel object={blocker} />
                {#each blocker.finalizers as name, index (index)}
                  <span class="badge">
                    {objectsText.finalizer(name)}
                  </span>
                {/each}
              </span>
            {/each}
            {#if wait.count > wait.blockers.length}{t.moreBlockers(wait.count - wait.blockers.length)}{/if}
          </div>
        {/if}
      {:else if wait.on === "kubelet"}
        <b class="strong">{objectsText.waiting} {t.kubelet(wait.node)}.</b>
        {t.grace(Math.ceil((wait.until - screen.now) / 1000))}
        {t.node[wait.nodeState]}
      {:else if wait.on === "api-service"}
        <div class="objects">
          <b class="strong">{objectsText.waiting} {t.apiService}</b><ObjectLabel object={wait.service} tab="object" />
        </div>
        {t.apiServiceWhy} <span class="muted">{wait.message}</span>
      {:else if wait.on === "condition"}
        <span class="muted"><b class="strong">{wait.type}:</b> {wait.message}</span>
      {:else}
        <b class="strong">{objectsText.waiting} {t.garbageCollector}.</b> {t.garbageCollectorWhy}
      {/if}
    </li>
  {:else}
    <li>{t.nothing}</li>
  {/each}
  {#if lab.state?.lab.rehearsal === true}<li>{t.rehearsal}</li>{/if}
</ul>

<style>
  ul {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--s1);
    margin-bottom: var(--s2);
    padding: 6px 10px;
    border-left: 3px solid var(--warn);
    border-radius: var(--radius-s);
    background: var(--warn-soft);
    overflow-wrap: anywhere;
  }
  .objects {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 var(--s2);
    min-width: 0;
  }
</style>
