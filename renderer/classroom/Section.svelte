<!-- A section of the Class tab: a heading with buttons, above its content. -->
<script lang="ts">
  import type { Snippet } from "svelte";

  interface Props {
    readonly title: string;
    readonly testid: string;
    readonly buttons?: Snippet;
    readonly children: Snippet;
  }
  const { title, testid, buttons, children }: Props = $props();
  const id = $props.id();
</script>

<section aria-labelledby={id} data-testid={testid}>
  <header>
    <h2 {id}>{title}</h2>
    {@render buttons?.()}
  </header>
  {@render children()}
</section>

<style>
  section {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--s2);
    scroll-margin-top: var(--s3);
    overflow-wrap: anywhere;
  }
  header {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--s2);
  }
  h2 {
    font-size: var(--t-title);
    margin-right: var(--s2);
  }
</style>
