<!-- One object: its YAML at any stored revision, what that revision changed, and its history. -->
<script lang="ts">
  import { untrack } from "svelte";
  import type { BackupObjectDetail, BackupRow } from "../../../core/contract/backups/state.ts";
  import { diffLines, visibleDiffLines } from "../../derive/diff.ts";
  import { count } from "../../derive/format.ts";
  import DiffLines from "../../parts/DiffLines.svelte";
  import Icon from "../../parts/Icon.svelte";
  import Segments from "../../parts/Segments.svelte";
  import VirtualList from "../../parts/VirtualList.svelte";
  import { useApp } from "../../state/app.svelte.ts";
  import { backupsText } from "../../text/backups.ts";
  import { copy } from "../../parts/copy.ts";
  import DetailHead from "./DetailHead.svelte";
  import type { Inspection } from "./inspection.svelte.ts";
  import { Query } from "../../state/query.svelte.ts";
  import { withoutManagedFields } from "./report-text.ts";

  const { inspection, row, onkeys }: { inspection: Inspection; row: BackupRow; onkeys: () => void } = $props();
  const app = useApp();
  const { lab } = app;
  const t = backupsText.object;
  const HISTORY_ROWS = 4;
  const ROW_PX = 24;
  type Mode = keyof typeof t.modes;

  /** `before`: the text of the previous revision, if the changes are shown and the backup has it. */
  const query = new Query<{ readonly detail: BackupObjectDetail; readonly before: string | null }>();
  /** 0: its last value. A deletion shows the value that was deleted. */
  let revision = $state(untrack(() => inspection.opened?.revision ?? 0));
  /** Not in the store, so that values are masked again for the next object and after leaving the tab. */
  let reveal = $state(false);
  let managedFields = $state(false);
  let mode = $state<Mode>("text");
  const { detail, before = null } = $derived(query.value ?? { detail: undefined, before: null });
  const shown = (yaml: string): string => (managedFields || row.resource === "" ? yaml : withoutManagedFields(yaml));
  const text = $derived(shown(detail?.text ?? ""));
  const history = $derived(detail?.history ?? []);
  const deletion = $derived(history.some((one) => one.revision === revision && one.deleted));
  const whyNoDiff = $derived(
    history.some((one) => one.revision < (revision || detail!.revision)) ? t.earlierUnknown : t.oldest,
  );
  const changes = $derived(before === null ? [] : visibleDiffLines(diffLines(shown(before), deletion ? "" : text)));

  async function read(wanted: number, args: { id: string; key: string; reveal: boolean }, compare: boolean) {
    const at = async (revision: number) => (await lab.call("backups.object", { ...args, revision })).detail;
    const detail = await at(wanted);
    const previous = detail.history.find((one) => one.revision < (wanted || detail.revision));
    if (!compare || previous === undefined) return { detail, before: null };
    // A diff from an empty text would show an unknown value as a creation.
    if (previous.bytes === null) return { detail, before: null };
    return { detail, before: previous.deleted ? "" : (await at(previous.revision)).text };
  }

  function show(chosen: number): void {
    revision = chosen;
    inspection.opened = { ...inspection.opened!, revision: chosen === history[0]!.revision ? undefined : chosen };
  }

  $effect(() => {
    void [inspection.unlocks, lab.online];
    const request = [revision, { id: inspection.id, key: row.key, reveal }, mode === "changes"] as const;
    untrack(() => void query.run(() => read(...request)));
  });
</script>

<section aria-label={t.label} data-testid="backup-object">
  <DetailHead object={row}>
    <div class="controls">
      <Segments
        label={t.modesLabel}
        choices={
          [
            ["text", row.resource === "" ? t.value : t.modes.text],
            ["changes", t.modes.changes],
          ] as const
        }
        value={mode}
        onchange={(one) => (mode = one)}
      />
      {#if managedFields || text !== (detail?.text ?? "")}
        <button class="btn quiet" aria-pressed={managedFields} onclick={() => (managedFields = !managedFields)}>
          {t.managedFields}
        </button>
      {/if}
      <span class="grow"></span>
      {#if detail?.masked === true || reveal}
        <button class="btn" data-testid="backup-reveal" onclick={() => (reveal = !reveal)}>
          <Icon name="watchers" size={14} />{reveal ? t.hideValues : t.showValues}
        </button>
      {/if}
      <button class="btn" disabled={text === ""} onclick={() => copy(app, text)}>
        <Icon name="copy" size={14} />{t.copy}
      </button>
    </div>
  </DetailHead>
  {#if row.deletedAt > 0}<p class="note small">{t.deletedAt(row.deletedAt)}</p>{/if}
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <div class="text scroll" tabindex="0" role="region" aria-label={t.modes[mode]} data-testid="backup-yaml">
    {#if query.failure !== ""}<p class="note small" role="alert">{query.failure}</p>{/if}
    {#if detail !== undefined}
      {#each detail.problems as problem, at (at)}<p class="note small">{problem}</p>{/each}
      {#if detail.text === "" && detail.problems.some((problem) => /crypt/i.test(problem))}
        <p class="hint"><button class="btn" aria-haspopup="dialog" onclick={onkeys}>{backupsText.keys.open}</button></p>
      {:else if mode === "text" || (detail.text === "" && detail.problems.length > 0)}
        <pre>{text}</pre>
      {:else if before === null}
        <p class="hint small muted">{query.busy ? "" : whyNoDiff}</p>
      {:else if changes.some(({ kind }) => kind === "new" || kind === "gone")}
        <div class="diff mono"><DiffLines lines={changes} /></div>
      {:else}
        <p class="hint small muted">{detail.masked ? t.noVisibleChange : t.noChange}</p>
      {/if}
    {/if}
  </div>
  {#if history.length > 0}
    <h3 class="small">{t.history} <span class="faint">{t.revisions(history.length)}</span></h3>
    <div class="history small" style:height="{Math.min(HISTORY_ROWS + 0.5, history.length) * ROW_PX}px">
      <VirtualList
        items={history}
        keyOf={(one) => one.revision}
        label={t.history}
        rowHeight={ROW_PX}
        selected={revision || (detail?.revision ?? null)}
        testid="backup-history"
        onchoose={(one) => show(one.revision)}
      >
        {#snippet row(one)}
          <span class="revision grow">{t.revision} {count(one.revision)}</span>
          <span class="what {one.deleted ? 'warn' : 'muted'}">
            {one.deleted ? backupsText.objects.deleted : backupsText.objects.bytes(one.bytes)}
          </span>
        {/snippet}
      </VirtualList>
    </div>
  {/if}
</section>

<style>
  section,
  .history {
    display: flex;
    flex-direction: column;
  }
  section {
    flex: 1;
    min-height: 0;
  }
  .controls {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--s1) var(--s2);
    margin-top: var(--s1);
  }
  .note {
    padding: var(--s2) var(--s4);
    background: var(--warn-soft);
    overflow-wrap: anywhere;
  }
  .text {
    flex: 1;
    background: var(--sunken);
  }
  .text:focus-visible {
    box-shadow: none;
    outline: 2px solid var(--accent);
    outline-offset: -2px;
  }
  pre,
  .hint,
  .diff {
    padding: var(--s2) var(--s4);
    line-height: 18px;
  }
  pre {
    width: max-content;
  }
  .diff {
    padding-inline: 0;
  }
  h3 {
    padding: 6px var(--s4);
    border-top: 1px solid var(--line);
  }
  h3 span {
    margin-left: var(--s1);
    font-weight: 400;
  }
  .history {
    flex: none;
  }
  .revision {
    padding-left: 14px;
  }
  .what {
    padding-right: var(--s3);
  }
</style>
