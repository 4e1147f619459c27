<!-- Numbered steps, each with its command. -->
<script lang="ts">
  import type { FixStep } from "../../../../core/contract/diagnosis/report.ts";
  import { fixBranches } from "../../../../core/contract/diagnosis/fix-branches.ts";
  import Command from "../Command.svelte";
  import { inDiagnosisTerms } from "../control-terms.ts";
  import Prose from "../Prose.svelte";
  import Card from "./Card.svelte";

  const { title, steps }: { title: string; steps: readonly FixStep[] } = $props();
</script>

{#each fixBranches(title, steps) as branch (branch.title)}
  <Card title={branch.title}>
    <ol start={branch.start}>
      {#each branch.steps as { text, command }, at (at)}
        <li>
          <p><Prose text={inDiagnosisTerms(text)} /></p>
          {#if command !== ""}<Command {command} />{/if}
        </li>
      {/each}
    </ol>
  </Card>
{/each}

<style>
  ol {
    padding-left: var(--s5);
    list-style: decimal;
  }
  li + li {
    margin-top: var(--s2);
  }
  p {
    margin-bottom: var(--s1);
  }
</style>
