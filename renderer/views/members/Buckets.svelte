<!-- The buckets of a database with their sizes, and the selected bucket's key-value pairs, loaded in pages. -->
<script lang="ts">
  import type { Damage } from "../../../core/contract/snapshots/damage.ts";
  import type { BucketView, PairRow } from "../../../core/contract/members/data-dir.ts";
  import { count } from "../../derive/format.ts";
  import DamageNote from "../../parts/DamageNote.svelte";
  import { useApp } from "../../state/app.svelte.ts";
  import { text } from "../../text/index.ts";
  import PairList from "./PairList.svelte";
  import Term from "../../glossary/Term.svelte";

  const { host, file, buckets }: { host: string; file: string; buckets: readonly BucketView[] } = $props();
  const { lab } = useApp();
  const t = text.member.disk;
  const PAGE = 500;
  /** The limit on loaded pairs. Scrolling further drops the first ones. */
  const KEPT_MAX = 5000;
  let bucket = $state("");
  let pairs = $state.raw<readonly PairRow[]>([]);
  let more = $state(false);
  let damage = $state.raw<Damage | null>(null);
  let failure = $state("");
  let reading = $state(false);

  async function read(name: string, after: string): Promise<void> {
    if (reading) return;
    reading = true;
    failure = "";
    try {
      const page = await lab.call("disk.pairs", { host, file, bucket: name, after, limit: PAGE });
      pairs = after === "" ? page.pairs : [...pairs, ...page.pairs].slice(-KEPT_MAX);
      ({ more, damage } = page);
      bucket = name;
    } catch (error) {
      failure = error instanceof Error ? error.message : String(error);
    } finally {
      reading = false;
    }
  }
</script>

<div class="scroll table" role="group" aria-label={t.buckets}>
  <table data-testid="buckets">
    <thead>
      <tr>
        <th><Term id="bucket" label={t.bucketColumns.name} /></th>
        <th class="n">{t.bucketColumns.keys}</th>
        <th class="n">
          {t.bucketColumns.leaves}
        </th>
        <th class="n">
          {t.bucketColumns.branches}
        </th>
        <th class="n">{t.bucketColumns.depth}</th>
      </tr>
    </thead>
    <tbody>
      {#each buckets as one (one.name)}
        <tr class={{ sel: one.name === bucket }}>
          <th scope="row">
            <button
              class="mono"
              aria-pressed={one.name === bucket}
              data-testid="bucket-{one.name}"
              onclick={() => void read(one.name, "")}
            >
              {one.name}
            </button>
          </th>
          <td class="n">{count(one.keys)}</td>
          {#if one.inline}
            <td class="n faint" colspan="3">{t.inline}</td>
          {:else}
            <td class="n">
              {count(one.leafPages)}
            </td>
            <td class="n">
              {count(one.branchPages)}
            </td>
            <td class="n">{one.depth}</td>
          {/if}
        </tr>
      {/each}
    </tbody>
  </table>
</div>
{#if failure !== ""}
  <p class="bad small note" role="alert"><b class="strong">{text.member.failed}</b> {failure}</p>
{/if}
{#if damage !== null}<DamageNote {damage} />{/if}
{#if bucket !== ""}
  <div class="pairs">
    {#if pairs.length === 0 && damage === null}
      <p class="muted small note">{t.pairsNone}</p>
    {:else}
      <PairList
        {pairs}
        label={t.pairs(bucket)}
        onnearend={() => more && void read(bucket, pairs.at(-1)?.rawKey ?? "")}
      />
    {/if}
  </div>
{/if}

<style>
  .table {
    flex: 0 1 auto;
    max-height: 55%;
    padding: 0 var(--s4);
  }
  table {
    width: 100%;
    border-collapse: collapse;
    font-size: var(--t-small);
  }
  thead th {
    color: var(--ink-3);
    font-weight: 500;
    position: sticky;
    top: 0;
    background: var(--background);
    height: 24px;
  }
  th {
    text-align: left;
  }
  .n {
    text-align: right;
    padding-left: var(--s2);
  }
  tbody tr {
    border-top: 1px solid var(--line);
    height: 24px;
  }
  tbody tr:hover {
    background: var(--hover);
  }
  .sel {
    background: var(--accent-soft);
  }
  button {
    width: 100%;
    height: 24px;
  }
  .pairs {
    flex: 1;
    min-height: 90px;
    display: flex;
    flex-direction: column;
    border-top: 1px solid var(--line-strong);
  }
  .note {
    padding: var(--s2) var(--s4);
  }
</style>
