<!-- A line diff of one key's values in a snapshot comparison. A Kubernetes object is compared as YAML. -->
<script lang="ts">
  import type { DifferenceRow, SnapshotDiff } from "../../core/contract/snapshots/state.ts";
  import type { Reply } from "../../core/contract/commands.ts";
  import { printableKey } from "../derive/bytes.ts";
  import { count } from "../derive/format.ts";
  import { useApp } from "../state/app.svelte.ts";
  import { Query } from "../state/query.svelte.ts";
  import { text } from "../text/index.ts";
  import PanelHead from "./PanelHead.svelte";
  import ValueDiff from "./ValueDiff.svelte";

  const { diff, row }: { diff: SnapshotDiff; row: DifferenceRow } = $props();
  const { lab, screen } = useApp();
  const t = text.snapshots;
  const query = new Query<Reply<"snapshots.values">>();
  const { value: values, failure } = $derived(query);

  $effect(() => {
    query.clear();
    void query.run(() => lab.call("snapshots.values", { id: diff.id, key: row.key }));
  });
</script>

<PanelHead title={printableKey(row.key)} mono onclose={() => (screen.selection = null)}>
  <span class="badge {row.kind === 'added' ? 'good' : row.kind === 'removed' ? 'bad' : 'warn'}">
    {t.kindNames[row.kind]}
  </span>
</PanelHead>
<dl class="kv">
  <dt>{t.before}</dt>
  <dd>{row.fromBytes < 0 ? t.absent : `${text.keys.at(row.fromRevision)}, ${count(row.fromBytes)} B`}</dd>
  <dt>{t.after}</dt>
  <dd>{row.toBytes < 0 ? t.absent : `${text.keys.at(row.toRevision)}, ${count(row.toBytes)} B`}</dd>
</dl>
{#if failure !== ""}
  <p class="bad small note" role="alert"><b class="strong">{t.valueFailed}</b> {failure}</p>
{:else if values === null}
  <p class="muted small note" role="status">{t.reading}</p>
{:else}
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <div class="diff mono scroll" tabindex="0" role="region" aria-label={t.difference} data-testid="diff-values">
    <ValueDiff before={values.from} after={values.to} decoded={values.yaml} />
  </div>
{/if}

<style>
  .kv {
    padding-bottom: var(--s2);
  }
  .note {
    padding: 0 var(--s4) var(--s2);
  }
  .diff {
    margin: 0 var(--s3) var(--s3) var(--s4);
    border: 1px solid var(--line);
    border-radius: var(--radius);
    background: var(--sunken);
    font-size: 11px;
    line-height: 16px;
  }
</style>
