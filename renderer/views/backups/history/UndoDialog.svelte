<!-- Plans the undo of some changes, lets the user decide its conflicts, and saves its script. -->
<script lang="ts">
  import { untrack } from "svelte";
  import type { Reply } from "../../../../core/contract/commands.ts";
  import Dialog from "../../../parts/Dialog.svelte";
  import { download } from "../../../parts/download.ts";
  import { useApp } from "../../../state/app.svelte.ts";
  import { historyText } from "../../../text/backup-history.ts";
  import { backupsText } from "../../../text/backups.ts";
  import Command from "../Command.svelte";
  import type { Inspection } from "../inspection.svelte.ts";
  import Pending from "../Pending.svelte";
  import { Query } from "../../../state/query.svelte.ts";
  import { BackupsStore } from "../store.svelte.ts";
  import UndoPlan from "./UndoPlan.svelte";

  interface Props {
    readonly inspection: Inspection;
    /** The revisions with which it begins. */
    readonly selected: readonly number[];
    readonly onkeys: () => void;
    readonly onclose: () => void;
  }
  const { inspection, selected, onkeys, onclose }: Props = $props();
  const { id } = untrack(() => inspection);
  const inOrder = (all: readonly number[]): number[] => [...new Set(all)].sort((a, b) => a - b);
  let revisions = $state.raw(untrack(() => inOrder(selected)));
  const app = useApp();
  const { lab } = app;
  const backups = app.feature(BackupsStore);
  const t = historyText.undo;
  const query = new Query<Reply<"backups.undo">>();
  /** in the order in which they were chosen */
  let force: readonly string[] = [];
  let saved = $state("");
  const script = $derived(query.value?.plan.script ?? null);

  function plan(): void {
    saved = "";
    void query.run(() => lab.call("backups.undo", { id, revisions, force }));
  }

  function choose(choice: string, isChosen: boolean): void {
    const { choices } = query.value!.plan;
    const keyOf = (one: string): string | undefined => choices.find(({ id: other }) => other === one)?.key;
    // A later choice for the same object may be offered only because of this choice.
    const dropped = force.slice(force.indexOf(choice)).filter((one) => keyOf(one) === keyOf(choice));
    force = isChosen ? [...force, choice] : force.filter((one) => !dropped.includes(one));
    plan();
  }

  function save(): void {
    saved = script!.file;
    download(new Blob([query.value!.script], { type: "application/octet-stream" }), saved);
  }

  $effect(() => {
    void [revisions, inspection.unlocks];
    // Another plan offers other choices.
    force = [];
    untrack(plan);
    return () => {
      if (query.busy) backups.cancel(id);
      query.clear();
    };
  });
</script>

<Dialog title={t.title(revisions)} broad {onclose}>
  <div class="content" data-testid="undo-dialog">
    <div class="plan" aria-busy={query.busy}>
      {#if query.value === null}
        <Pending {query} title={t.running} ids={[id]} onretry={plan} />
      {:else}
        <UndoPlan
          plan={query.value.plan}
          onchoose={choose}
          onadd={(more) => (revisions = inOrder([...revisions, ...more]))}
          {onkeys}
        />
      {/if}
    </div>
    {#if script !== null}
      <div class="commands small" data-testid="undo-commands">
        {#each ["dryRun", "apply", "takeBack"] as const as name (name)}
          {#if name !== "takeBack" || script.takesBack !== "none"}
            <div><span class="muted">{t.commands[name]}</span><Command command={script[name]} /></div>
          {/if}
        {/each}
      </div>
      {#if script.takesBack !== "all"}<p class="small muted">{t.notTakenBack[script.takesBack]}</p>{/if}
    {/if}
  </div>
  <footer class="small">
    <p class={["grow", { muted: saved === "" }]} role="status">{saved === "" ? t.hint : t.saved(saved)}</p>
    <button class="btn" onclick={onclose}>{backupsText.close}</button>
    <button class="btn main" disabled={script === null || query.busy} data-testid="undo-save" onclick={save}>
      {t.save}
    </button>
  </footer>
</Dialog>

<style>
  /* A fixed height keeps the controls in place while the plan changes. */
  .content {
    display: flex;
    flex-direction: column;
    gap: var(--s2);
    min-width: 0;
    height: clamp(300px, 100vh - 230px, 560px);
  }
  .plan {
    flex: 1;
    display: flex;
    min-height: 0;
    border: 1px solid var(--line);
    border-radius: var(--radius);
    background: var(--sunken);
  }
  .commands {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(220px, 1fr));
    gap: var(--s2);
  }
  footer {
    display: flex;
    align-items: center;
    gap: var(--s2);
  }
</style>
