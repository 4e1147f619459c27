<!-- The ways to add an input without dropping it. -->
<script lang="ts">
  import { useApp } from "../../../state/app.svelte.ts";
  import { diagnosisText as t } from "../../../text/diagnosis.ts";
  import { DiagnosisStore } from "./store.svelte.ts";

  const app = useApp();
  const { lab } = app;
  const diagnosis = app.feature(DiagnosisStore);
</script>

<div>
  <button
    class={["btn", { main: diagnosis.isEmpty }]}
    aria-haspopup="dialog"
    disabled={!lab.online}
    onclick={() => (diagnosis.dialog = "paste")}
  >
    {t.add.paste}
  </button>
  {#each ["files", "directory"] as const as kind (kind)}
    <button class="btn" disabled={!lab.online} onclick={() => void diagnosis.choose(kind)}>{t.add[kind]}</button>
  {/each}
</div>

<style>
  div {
    display: flex;
    flex-wrap: wrap;
    gap: var(--s2);
  }
</style>
