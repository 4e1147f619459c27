<!-- Lines of logs and places in files, each with its source. -->
<script lang="ts">
  import type { Evidence } from "../../../../core/contract/diagnosis/report.ts";
  import { diagnosisText as t } from "../../../text/diagnosis.ts";

  const { evidence }: { evidence: readonly Evidence[] } = $props();
</script>

<ul>
  {#each evidence as one, at (at)}
    <li>
      <p class="micro muted">{t.place(one)}</p>
      <p class={["small", { mono: one.line !== undefined }]}>{one.text}</p>
    </li>
  {/each}
</ul>

<style>
  ul {
    display: grid;
    gap: var(--s2);
  }
  li {
    padding-left: var(--s2);
    border-left: 2px solid var(--line-strong);
  }
</style>
