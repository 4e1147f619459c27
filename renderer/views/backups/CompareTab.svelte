<!-- Chooses a second backup, and compares the two with the lower revision as the old one. -->
<script lang="ts">
  import { untrack } from "svelte";
  import type { OpenBackup } from "../../../core/contract/backups/state.ts";
  import { count } from "../../derive/format.ts";
  import { focusView } from "../../frame/pane-focus.ts";
  import Empty from "../../parts/Empty.svelte";
  import Icon from "../../parts/Icon.svelte";
  import { useApp } from "../../state/app.svelte.ts";
  import { backupsText } from "../../text/backups.ts";
  import Changes from "./Changes.svelte";
  import Opening from "./Opening.svelte";
  import Pending from "./Pending.svelte";
  import Progress from "./Progress.svelte";
  import { BackupsStore } from "./store.svelte.ts";

  const { backup }: { backup: OpenBackup } = $props();
  const app = useApp();
  const { lab } = app;
  const backups = app.feature(BackupsStore);
  const t = backupsText.compare;
  const { other } = $derived(backups);
  const candidates = $derived(backups.all?.filter(({ id, state }) => id !== backup.id && state === "ready") ?? []);
  const id = $derived(backup.id);
  const otherId = $derived(other?.state === "ready" ? other.id : "");
  const comparison = $derived.by(() => {
    const sides = Object.values(backups.comparison?.pair ?? {});
    return sides.includes(id) && sides.includes(otherId) ? backups.comparison : null;
  });
  const nameOf = (side: string): string => (side === id ? backup.name : (other?.name ?? ""));

  // The size reports are quick, and have the revisions.
  $effect(() => {
    if (otherId === "" || comparison !== null || !lab.online) return;
    const [mine, second] = [backups.inspect(id), backups.inspect(otherId)];
    if (second.size.value === null && second.size.failure === "" && !second.size.busy)
      untrack(() => void second.measure());
    if (mine.size.busy || second.size.busy) return;
    const newer = (mine.size.value?.backup.revision ?? 0) > (second.size.value?.backup.revision ?? Infinity);
    untrack(() => (newer ? backups.compare(otherId, id) : backups.compare(id, otherId)));
  });

  function choose(second: string): void {
    focusView();
    backups.compareWith(second);
  }
</script>

{#snippet side(role: "old" | "new")}
  {const name = $derived(nameOf(comparison!.pair[role]))}
  {const revision = $derived(comparison!.result.value?.report[role].revision)}
  <p class="side">
    <span class="faint small">{t.sides[role]}</span>
    <b class="strong cut" title={name}>{name}</b>
    {#if revision !== undefined}<span class="muted small nowrap">{t.revision} {count(revision)}</span>{/if}
  </p>
{/snippet}

{#if other === undefined}
  <Empty title={t.empty} hint={t.emptyHint}>
    <div class="ways">
      <button
        class="btn main"
        data-testid="backup-second"
        disabled={!lab.online}
        onclick={() => void backups.choose(true)}
      >
        {t.choose}
      </button>
      {#each candidates as { id, name } (id)}
        <button class="btn" title={name} onclick={() => choose(id)}><span class="cut">{t.with(name)}</span></button>
      {/each}
    </div>
  </Empty>
{:else if other.state !== "ready"}
  <Opening backup={other} />
{:else if comparison === null}
  <Progress title={t.running} progress={other.progress} oncancel={() => choose("")} />
{:else}
  {const { pair, result } = $derived(comparison)}
  <div class="bar" data-testid="backup-sides">
    {@render side("old")}
    <span class="faint"><Icon name="arrow" size={14} /></span>
    {@render side("new")}
    <span class="grow"></span>
    <button class="btn" onclick={() => backups.compare(pair.new, pair.old)}>
      <Icon name="reorder" size={14} />{t.swap}
    </button>
    <button class="btn" onclick={() => choose("")}>{t.another}</button>
  </div>
  {#if result.value === null}
    <Pending query={result} title={t.running} ids={[pair.old, pair.new]} onretry={() => comparison.load()} />
  {:else}
    <Changes {comparison} {...result.value} oldName={nameOf(pair.old)} />
  {/if}
{/if}

<style>
  .ways {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--s2);
    padding-top: var(--s2);
  }
  .ways .btn {
    justify-content: center;
  }
  .bar {
    flex: none;
    display: flex;
    align-items: center;
    gap: var(--s2);
    padding: var(--s2) var(--s4);
    background: var(--surface);
  }
  /* Equal shares, so that a long name does not squeeze a short one. */
  .side {
    flex: 100 1 0;
    max-width: max-content;
    display: flex;
    align-items: baseline;
    gap: var(--s2);
    min-width: 0;
  }
</style>
