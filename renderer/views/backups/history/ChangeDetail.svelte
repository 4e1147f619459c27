<!-- One change: when it was written and by which program, its diff, its undo, and the export of the state before it. -->
<script lang="ts">
  import { untrack } from "svelte";
  import type { TimelineRow } from "../../../../core/contract/backups/timeline.ts";
  import Icon from "../../../parts/Icon.svelte";
  import { useApp } from "../../../state/app.svelte.ts";
  import { historyText } from "../../../text/backup-history.ts";
  import DetailHead from "../DetailHead.svelte";
  import DiffPane from "../DiffPane.svelte";
  import KeysButton from "../KeysButton.svelte";
  import { Query } from "../../../state/query.svelte.ts";
  import { diffNotes } from "../report-text.ts";

  interface Props {
    readonly id: string;
    readonly row: TimelineRow;
    readonly onundo: () => void;
    readonly onexport: () => void;
    readonly onkeys: () => void;
  }
  const { id, row, onundo, onexport, onkeys }: Props = $props();
  const { lab } = useApp();
  const t = historyText.detail;
  const query = new Query<string>();

  $effect(() => {
    const args = { id, key: row.key, revision: row.revision };
    if (lab.online) untrack(() => void query.run(async () => (await lab.call("backups.diffChange", args)).diff));
    return () => query.clear();
  });
</script>

<section aria-label={t.label} data-testid="history-change">
  <DetailHead object={row}>
    <div class="facts">
      <div class="grow small muted">
        <p>{t.what(row)}</p>
        {#if row.manager !== ""}<p>{t.manager(row.manager)}</p>{/if}
      </div>
      <button class="btn main" aria-haspopup="dialog" disabled={!lab.online} onclick={onundo}>{t.undo}</button>
      {#if row.change !== "created"}
        <button class="btn" aria-haspopup="dialog" disabled={!lab.online} onclick={onexport}>
          <Icon name="save" size={14} />{t.export}
        </button>
      {/if}
      <KeysButton problems={diffNotes(query.value ?? "")} {onkeys} />
    </div>
  </DetailHead>
  <DiffPane diff={query.value} failure={query.failure} empty={t.noVisibleChange} />
</section>

<style>
  section {
    flex: 1;
    display: flex;
    flex-direction: column;
    min-height: 0;
  }
  .facts {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--s1) var(--s2);
    margin-top: var(--s1);
    overflow-wrap: anywhere;
  }
  .grow {
    flex-basis: 100%;
  }
</style>
