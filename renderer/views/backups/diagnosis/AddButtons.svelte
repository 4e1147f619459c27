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
    disabled={!lab.online}
    onclick={() => void diagnosis.choose("files")}
  >
    {t.add.files}
  </button>
  <button class="btn" disabled={!lab.online} onclick={() => void diagnosis.choose("directory")}>
    {t.add.directory}
  </button>
  <button class="btn" aria-haspopup="dialog" disabled={!lab.online} onclick={() => (diagnosis.dialog = "paste")}>
    {t.add.paste}
  </button>
</div>

<style>
  div {
    display: flex;
    flex-wrap: wrap;
    gap: var(--s2);
  }
</style>
