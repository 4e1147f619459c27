<!-- Renders a lazily loaded component, or a message if it cannot be loaded. -->
<script lang="ts">
  import type { Load } from "../lazy.ts";
  import { lab } from "../state/app.ts";
  import { text } from "../text/index.ts";
  import Empty from "./Empty.svelte";

  interface Props {
    readonly load: Load;
  }
  const { load }: Props = $props();
</script>

{#await load()}
  {#if lab.away}<Empty title={text.later.away} hint={text.later.awayHint} />{/if}
{:then part}
  <part.default />
{:catch}
  <Empty title={text.later.missing} hint={text.later.missingHint}>
    <button class="btn" onclick={() => location.reload()}>{text.later.reload}</button>
  </Empty>
{/await}
