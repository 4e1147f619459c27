<!-- Shows the runbook as it would be saved. -->
<script lang="ts">
  import { untrack } from "svelte";
  import Dialog from "../../../parts/Dialog.svelte";
  import DialogFooter from "../../../parts/DialogFooter.svelte";
  import { useApp } from "../../../state/app.svelte.ts";
  import { rehearsalText } from "../../../text/rehearsal.ts";
  import Markdown from "../../drills/Markdown.svelte";
  import { Query } from "../../../state/query.svelte.ts";

  const { id, onsave, onclose }: { id: string; onsave: () => void; onclose: () => void } = $props();
  const { lab } = useApp();
  const t = rehearsalText.runbook;
  const runbook = new Query<string>();
  void runbook.run(async () => (await lab.call("rehearsal.runbook", { id: untrack(() => id) })).text);
</script>

<Dialog title={t.title} broad {onclose}>
  <!-- svelte-ignore a11y_no_noninteractive_tabindex (it scrolls) -->
  <div class="text scroll small" role="region" aria-label={t.preview} tabindex="0" data-testid="runbook-text">
    {#if runbook.value !== null}
      <Markdown text={runbook.value} />
    {:else}
      <p class="bad" role="alert">
        {runbook.failure}
      </p>
    {/if}
  </div>
  <DialogFooter oncancel={onclose}><button class="btn main" onclick={onsave}>{t.save}</button></DialogFooter>
</Dialog>

<style>
  .text {
    height: 60vh;
    padding-right: var(--s2);
  }
</style>
