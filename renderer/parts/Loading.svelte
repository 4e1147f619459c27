<!-- A loading message or, while the backend is unreachable, a note that nothing can be loaded. -->
<script lang="ts">
  import { useApp } from "../state/app.svelte.ts";
  import { text } from "../text/index.ts";
  import Empty from "./Empty.svelte";

  const { title }: { readonly title: string } = $props();
  const { lab } = useApp();
</script>

{#if lab.away}
  <Empty title={text.later.unread} hint={text.later.unreadHint} />
{:else}
  <Empty {title} />
{/if}
