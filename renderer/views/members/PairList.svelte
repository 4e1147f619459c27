<!-- The decoded key-value pairs of a leaf page, or the children of a branch page. -->
<script lang="ts">
  import type { PairRow } from "../../../core/contract/members/data-dir.ts";
  import { count } from "../../derive/format.ts";
  import VirtualList from "../../parts/VirtualList.svelte";
  import { text } from "../../text/index.ts";

  interface Props {
    readonly pairs: readonly PairRow[];
    readonly label: string;
    readonly onnearend?: () => void;
    readonly onchild?: (page: number) => void;
  }
  const { pairs, label, onnearend, onchild }: Props = $props();
  const t = text.member.disk;
  let chosen = $state<string | null>(null);
  const detail = $derived(pairs.find((pair) => pair.rawKey === chosen));

  function choose(pair: PairRow): void {
    chosen = pair.rawKey;
  }
</script>

<VirtualList
  items={pairs}
  keyOf={(pair) => pair.rawKey}
  {label}
  selected={chosen}
  testid="pairs"
  onchoose={choose}
  {...onnearend === undefined ? {} : { onnearend }}
>
  {#snippet row(pair)}
    <span class="key mono cut" title={pair.key}>{pair.key}</span>
    <span class="bytes muted">{count(pair.bytes)} B</span>
    <span class="words mono muted cut" title={pair.words}>{pair.words}</span>
  {/snippet}
</VirtualList>
{#if detail !== undefined}
  <p class="detail small">
    <b class="strong mono">{detail.key}</b>&ensp;<span class="mono">{detail.words}</span>
    {#if detail.child > 0 && onchild !== undefined}
      <button class="btn" onclick={() => onchild(detail.child)}>
        {t.toChild(detail.child)}
      </button>
    {/if}
  </p>
{/if}

<style>
  .key {
    flex: 0 1 24%;
    padding-left: 14px;
    min-width: 60px;
  }
  .bytes {
    flex: 0 0 76px;
    text-align: right;
    font-size: var(--t-small);
    padding-right: var(--s3);
  }
  .words {
    flex: 1 1 120px;
    padding-right: var(--s3);
  }
  .detail {
    padding: var(--s1) var(--s4) var(--s2);
    border-top: 1px solid var(--line);
    background: var(--surface);
    overflow-wrap: anywhere;
    max-height: 40%;
    overflow: auto;
    flex: none;
  }
</style>
