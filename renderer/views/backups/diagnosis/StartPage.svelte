<!-- The diagnosis without inputs: what it takes, and how to add it. -->
<script lang="ts">
  import { diagnosisText as t } from "../../../text/diagnosis.ts";
  import Command from "../Command.svelte";
  import DropArea from "../DropArea.svelte";
  import AddButtons from "./AddButtons.svelte";
</script>

<div class="scroll">
  <DropArea icon="search" title={t.start.title} hint={t.start.hint} privacy={t.start.privacy}>
    <Command command={t.collect} />
    <AddButtons />
  </DropArea>
  <p class="small muted">{t.start.otherInputs}</p>
</div>

<style>
  div {
    display: grid;
    gap: var(--s6);
    width: min(820px, 100%);
    margin: auto;
    padding: var(--s6);
    text-align: center;
  }
</style>
