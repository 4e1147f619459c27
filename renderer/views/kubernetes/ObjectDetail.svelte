<!-- An object's page. Its tabs show the stored object, its owners, and a pod's scheduling or a CRD's definition. -->
<script lang="ts">
  import { untrack } from "svelte";
  import type { ObjectDetail } from "../../../core/contract/kubernetes/state.ts";
  import { printableKey } from "../../derive/bytes.ts";
  import Icon from "../../parts/Icon.svelte";
  import LongName from "../../parts/LongName.svelte";
  import Segments from "../../parts/Segments.svelte";
  import { useApp } from "../../state/app.svelte.ts";
  import { kubernetesText as t } from "../../text/kubernetes.ts";
  import { objectsText } from "../../text/objects.ts";
  import Definition from "./Definition.svelte";
  import { LiveAnswer } from "./object-page.svelte.ts";
  import OwnerTree from "./OwnerTree.svelte";
  import Scheduling from "./Scheduling.svelte";
  import { KubernetesStore, type ObjectTab } from "./store.svelte.ts";
  import StoredObject from "./StoredObject.svelte";

  const props: { name: string } = $props();
  const app = useApp();
  const { lab, screen } = app;
  const kubernetes = app.feature(KubernetesStore);
  const key = untrack(() => props.name);
  const answer = new LiveAnswer(app, async () => (await lab.call("kubernetes.object", { key, revision: 0 })).found);
  /** Null if the object has been deleted. */
  const found = $derived(answer.value);

  const tabs = $derived(found ? tabsOf(found) : []);
  const tab = $derived(
    (tabs.find(([one]) => kubernetes.chosenTab.key === key && one === kubernetes.chosenTab.tab) ?? tabs[0])?.[0],
  );
  const asked = $derived(
    found?.pod !== undefined && screen.isAskedFor("scheduling")
      ? "scheduling"
      : screen.isAskedFor("owner-tree")
        ? "owners"
        : screen.isAskedFor("object-bytes")
          ? "both"
          : undefined,
  );
  const suggested = $derived(
    found?.deleting ? "owners" : found?.pod?.node === "" ? "scheduling" : found?.definition && "definition",
  );

  // The tab stays when the reason for it ends, such as when a pending pod is bound.
  $effect(() => {
    if (asked !== undefined) choose(asked);
    else if (suggested !== undefined && untrack(() => kubernetes.chosenTab.key) !== key) choose(suggested);
  });

  function choose(tab: ObjectTab): void {
    kubernetes.chosenTab = { key, tab };
  }

  function tabsOf({ yaml, pod, definition }: ObjectDetail): (readonly [ObjectTab, string])[] {
    const hasBytes = yaml !== "" && screen.shows("object-bytes");
    const all = [
      ["both", t.both, hasBytes],
      ["object", t.object, true],
      ["bytes", t.bytes, hasBytes],
      ["definition", objectsText.tabs.definition, definition !== undefined],
      ["owners", objectsText.tabs.owners, screen.shows("owner-tree")],
      ["scheduling", objectsText.tabs.scheduling, pod !== undefined && screen.shows("scheduling")],
    ] as const;
    return all.flatMap(([one, label, exists]) => (exists ? [[one, label] as const] : []));
  }
</script>

<section class="detail" aria-label={t.detail} tabindex="-1" data-testid="object-detail">
  <div class="bar">
    <h2>
      {#if found}<span class="kind cut">{found.kind || found.resource}</span>{/if}
      <LongName text={found?.name ?? printableKey(key).split("/").at(-1)!} />
    </h2>
    {#if tab !== undefined && tabs.length > 1}
      <Segments label={t.looks} choices={tabs} value={tab} onchange={choose} />
    {/if}
    <button
      class="btn quiet icon"
      aria-label={t.close}
      title={t.close}
      data-testid="object-close"
      onclick={() => (kubernetes.key = "")}
    >
      <Icon name="kill" size={14} />
    </button>
  </div>
  {#if answer.failure !== "" && !found}
    <p class="bad small page" role="alert"><b class="strong">{t.failed}</b> {answer.failure}</p>
  {:else if !found}
    <p class="muted small page">{found === null ? t.gone : t.loading}</p>
  {:else if tab === "both" || tab === "object" || tab === "bytes"}
    <div class="scroll grow"><StoredObject {found} look={tab} /></div>
  {:else}
    <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
    <div class="scroll grow page" role="region" tabindex="0" aria-label={tabs.find(([one]) => one === tab)?.[1]}>
      {#if tab === "owners"}
        <OwnerTree object={found} />
      {:else if found.pod !== undefined}
        <Scheduling uid={found.uid} pod={found.pod} />
      {:else if found.definition !== undefined}
        <Definition definition={found.definition} />
      {/if}
    </div>
  {/if}
</section>

<style>
  .detail {
    display: flex;
    flex-direction: column;
    min-height: 0;
    min-width: 0;
    border-left: 1px solid var(--line);
    border-top: 1px solid var(--line);
    background: var(--surface);
    container-type: inline-size;
  }
  .bar {
    position: relative;
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 var(--s2);
    padding: var(--s1) 44px var(--s1) var(--s4);
    flex: none;
  }
  h2 {
    display: flex;
    flex: 1 1 170px;
    align-items: center;
    gap: var(--s1);
    min-width: 0;
    height: var(--control);
    white-space: nowrap;
  }
  .kind {
    flex-shrink: 1000;
    min-width: 3ch;
  }
  /* The tabs get a line of their own. */
  @container (max-width: 560px) {
    .bar {
      padding-right: var(--s2);
    }
    h2 {
      flex-basis: 100%;
      padding-right: var(--s8);
    }
  }
  .icon {
    position: absolute;
    top: var(--s1);
    right: var(--s2);
  }
  .page {
    padding: var(--s1) var(--s4) var(--s2);
  }
  .detail:focus-visible,
  .page:focus-visible {
    box-shadow: inset 0 0 0 2px var(--accent);
    border-radius: 0;
  }
</style>
