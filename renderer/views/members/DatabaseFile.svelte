<!-- A bbolt database: its two meta pages, its buckets and its pages. -->
<script lang="ts">
  import type { Damage } from "../../../core/contract/snapshots/damage.ts";
  import type { DatabaseView } from "../../../core/contract/members/data-dir.ts";
  import { count, size } from "../../derive/format.ts";
  import DamageNote from "../../parts/DamageNote.svelte";
  import Empty from "../../parts/Empty.svelte";
  import Segments from "../../parts/Segments.svelte";
  import { useApp } from "../../state/app.svelte.ts";
  import { Query } from "../../state/query.svelte.ts";
  import { text } from "../../text/index.ts";
  import Buckets from "./Buckets.svelte";
  import Pages from "./Pages.svelte";

  const { host, file }: { host: string; file: string } = $props();
  const { lab } = useApp();
  const t = text.member.disk;
  const query = new Query<{ database: DatabaseView | null; damage: Damage | null }>();
  const { value: answer, failure } = $derived(query);
  let part = $state<"buckets" | "pages">("buckets");
  const load = (): void => void query.run(() => lab.call("disk.database", { host, file }));

  lab.whileConnected(load, () => [host, file]);
</script>

<div class="head">
  <Segments
    label={t.parts}
    choices={
      [
        ["buckets", t.buckets],
        ["pages", t.pages],
      ] as const
    }
    value={part}
    onchange={(one) => (part = one)}
  />
  <span class="grow"></span>
  <button class="btn quiet" disabled={!lab.connected} onclick={load}>{text.member.again}</button>
</div>
{#if failure !== ""}
  <Empty title={text.member.failed} hint={failure}>
    <button class="btn" onclick={load}>{text.member.again}</button>
  </Empty>
{:else if answer === null}
  <Empty title={text.member.loading} />
{:else}
  {#if answer.damage !== null}<DamageNote damage={answer.damage} />{/if}
  {#if answer.database !== null}
    {const database = $derived(answer.database)}
    <p class="facts small muted" data-testid="database-facts">
      {count(database.pages)}
      {t.dbFacts.used}, {count(database.freePages)} {t.dbFacts.free}, {t.dbFacts.page} {count(database.pageSize)} B,
      {t.dbFacts.file}
      {size(database.bytes)}
      {#each database.metas as meta (meta.page)}
        <span class="meta">
          <b class="strong">{t.dbFacts.meta(meta.page)}</b>
          {#if meta.problem !== ""}
            <span class="bad">{meta.problem}</span>
          {:else}
            {t.metaWords(meta.txid, meta.root, meta.freelist)}{#if meta.txid === database.txid}
              <span class="badge accent">{t.current}</span>
            {/if}
          {/if}
        </span>
      {/each}
    </p>
    {#key answer}
      {#if part === "buckets"}<Buckets {host} {file} buckets={database.buckets} />{:else}<Pages {host} {file} />{/if}
    {/key}
  {/if}
{/if}

<style>
  .head {
    display: flex;
    align-items: center;
    gap: var(--s2);
    height: 34px;
    padding: 0 var(--s2) 0 var(--s4);
    flex: none;
  }
  .facts {
    padding: 0 var(--s4) var(--s2);
    line-height: 18px;
    border-bottom: 1px solid var(--line);
    flex: none;
  }
  .meta {
    display: block;
  }
  .badge {
    margin-left: var(--s1);
  }
</style>
