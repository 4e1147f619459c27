<!-- A titled part of a report: a list of sentences, or other content. Without either, it is not shown. -->
<script lang="ts">
  import type { Snippet } from "svelte";
  import { inDiagnosisTerms } from "../control-terms.ts";
  import Prose from "../Prose.svelte";

  interface Props {
    readonly title: string;
    readonly tone?: "bad" | "warn" | "plain";
    readonly sentences?: readonly string[];
    readonly children?: Snippet;
  }
  const { title, tone = "plain", sentences = [], children }: Props = $props();
</script>

{#if sentences.length > 0 || children !== undefined}
  <div role="group" aria-label={title}>
    <h3 class={tone}>{title}</h3>
    {@render children?.()}
    {#if sentences.length > 0}
      <ul>
        {#each sentences as sentence, at (at)}
          <li><Prose text={inDiagnosisTerms(sentence)} /></li>
        {/each}
      </ul>
    {/if}
  </div>
{/if}

<style>
  div {
    display: flex;
    flex-direction: column;
    gap: var(--s2);
    padding: var(--s3) var(--s4);
    border: 1px solid var(--line);
    border-radius: 8px;
    background: var(--surface);
  }
  ul {
    display: grid;
    gap: var(--s1);
    padding-left: var(--s4);
    list-style: disc;
  }
</style>
