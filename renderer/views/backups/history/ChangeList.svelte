<!-- The changes, newest first. A cascade is one row, which expands. -->
<script lang="ts">
  import type { InferredTime } from "../../../../core/contract/backups/history.ts";
  import type { TimelineRow } from "../../../../core/contract/backups/timeline.ts";
  import { zone } from "../../../derive/format.ts";
  import Icon from "../../../parts/Icon.svelte";
  import PagedRows from "../../../parts/PagedRows.svelte";
  import type { Paged } from "../../../state/paged.svelte.ts";
  import { historyText as t } from "../../../text/backup-history.ts";
  import ListHead from "../ListHead.svelte";
  import NameColumns from "../NameColumns.svelte";
  import RowCheck from "../RowCheck.svelte";
  import type { History } from "./history.svelte.ts";

  interface Props {
    readonly history: History;
    readonly rows: Paged<TimelineRow>;
    /** null if the history has no times */
    readonly end: InferredTime | null;
  }
  const { history, rows, end }: Props = $props();
  const timed = $derived(end !== null);
  const named = $derived(end === null ? "" : zone(Date.parse(end.estimate)));
  const TONES = { created: "good", changed: "warn", deleting: "bad", deleted: "bad", written: "" } as const;
  const { opened, expanded, checked } = $derived(history);

  function onkeydown(event: KeyboardEvent): void {
    if (opened === null) return;
    const { row, at } = opened;
    if (event.key === " ") {
      event.preventDefault();
      return history.toggleChecked(row.revision);
    }
    const isOpen = expanded.includes(row.parent ?? row.id);
    if (event.key !== (isOpen ? "ArrowLeft" : "ArrowRight") && (event.key !== "Enter" || row.cascade === 0)) return;
    event.preventDefault();
    event.stopPropagation();
    history.toggle(row, at);
  }
</script>

<ListHead>
  <span class="check"></span>
  <span class={["when", { timed }]}>{timed ? t.columns.time(named) : t.columns.revision}</span>
  <span class="type">{t.columns.change}</span><NameColumns />
</ListHead>
<!-- svelte-ignore a11y_no_static_element_interactions -->
<div class="rows" {onkeydown}>
  <PagedRows
    paged={rows}
    label={t.list}
    selected={opened?.at ?? null}
    testid="history-rows"
    onchoose={(row, at) => (history.opened = { row, at })}
  >
    {#snippet row(change, at)}
      {const isOpen = $derived(expanded.includes(change.id))}
      <RowCheck
        checked={checked.has(change.revision)}
        label={t.isChecked}
        ontoggle={() => history.toggleChecked(change.revision)}
      />
      <span class={["when small muted cut", { timed, follows: change.parent !== null }]}>
        {t.point(change, named)}
      </span>
      <span class="type"><span class="badge {TONES[change.change]}">{change.change}</span></span>
      <NameColumns object={change}>
        {#if change.cascade > 0}
          <!-- An option cannot contain a control. With the keyboard, Right and Left expand and collapse. -->
          <!-- svelte-ignore a11y_click_events_have_key_events -->
          <span
            class="badge accent cascade"
            title={t.cascade(change.cascade, isOpen)}
            onclick={() => history.toggle(change, at)}
          >
            <Icon name={isOpen ? "down" : "right"} size={12} /><span aria-hidden="true">{t.more(change.cascade)}</span>
            <span class="unseen">{t.cascade(change.cascade, isOpen)}</span>
          </span>
        {/if}
      </NameColumns>
    {/snippet}
  </PagedRows>
</div>

<style>
  .rows {
    display: contents;
  }
  .check {
    flex: 0 0 38px;
  }
  .when {
    flex: 0 0 86px;
  }
  .timed {
    flex-basis: 164px;
  }
  .follows {
    padding-left: 12px;
    background: linear-gradient(var(--accent), var(--accent)) 3px 0 / 2px 100% no-repeat;
    line-height: var(--row);
  }
  .type {
    flex: 0 0 72px;
  }
  .cascade {
    flex: none;
    display: flex;
    align-items: center;
    cursor: pointer;
  }
</style>
