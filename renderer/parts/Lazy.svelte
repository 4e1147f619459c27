<!-- Renders a lazily loaded component, or a message if it cannot be loaded. -->
<script lang="ts">
  import type { Component } from "svelte";
  import type { Load } from "../lazy.ts";
  import { useApp } from "../state/app.svelte.ts";
  import { Query } from "../state/query.svelte.ts";
  import { text } from "../text/index.ts";
  import Empty from "./Empty.svelte";

  interface Props {
    readonly load: Load;
  }
  const { load }: Props = $props();
  const { lab } = useApp();
  /**
   * `Part` is absent if loading failed. An await block would mount the component again whenever an effect changes
   * something from which `load` is derived, and so lose its focus and its state.
   */
  const query = new Query<{ readonly load: Load; readonly Part: Component | undefined }>();
  const result = $derived(query.value);

  $effect(() => void query.run(async () => ({ load, Part: (await load(lab).catch(() => undefined))?.default })));
</script>

{#if result === null || result.load !== load}
  {#if lab.away}<Empty title={text.later.away} hint={text.later.awayHint} />{/if}
{:else if result.Part !== undefined}
  <result.Part />
{:else}
  <Empty title={text.later.missing} hint={text.later.missingHint}>
    <button class="btn" onclick={() => location.reload()}>{text.later.reload}</button>
  </Empty>
{/if}
