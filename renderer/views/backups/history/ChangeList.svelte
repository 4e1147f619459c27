<!-- The changes, newest first. A cascade is one row, which expands. -->
<script lang="ts">
  import type { TimelineRow } from "../../../../core/contract/backups/timeline.ts";
  import Icon from "../../../parts/Icon.svelte";
  import PagedRows from "../../../parts/PagedRows.svelte";
  import type { Paged } from "../../../state/paged.svelte.ts";
  import { historyText as t } from "../../../text/backup-history.ts";
  import ListHead from "../ListHead.svelte";
  import NameColumns from "../NameColumns.svelte";
  import type { History } from "./history.svelte.ts";

  const { history, rows, timed }: { history: History; rows: Paged<TimelineRow>; timed: boolean } = $props();
  const TONES = { created: "good", changed: "warn", deleting: "bad", deleted: "bad", written: "" } as const;
  const { opened, expanded } = $derived(history);

  function onkeydown(event: KeyboardEvent): void {
    if (opened === null) return;
    const { row, at } = opened;
    const isOpen = expanded.includes(row.parent ?? row.id);
    if (event.key !== (isOpen ? "ArrowLeft" : "ArrowRight") && (event.key !== "Enter" || row.cascade === 0)) return;
    event.preventDefault();
    event.stopPropagation();
    history.toggle(row, at);
  }
</script>

<ListHead>
  <span class="when" class:timed>{timed ? t.columns.time : t.columns.revision}</span>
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
      {@const isOpen = expanded.includes(change.id)}
      <span class="when small muted cut" class:timed class:follows={change.parent !== null}>{t.point(change)}</span>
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
  .when {
    flex: 0 0 100px;
    padding-left: 14px;
  }
  .timed {
    flex-basis: 186px;
  }
  .follows {
    padding-left: 26px;
    background: linear-gradient(var(--accent), var(--accent)) 17px 0 / 2px 100% no-repeat;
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
