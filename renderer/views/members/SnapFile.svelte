<!-- A Raft snapshot file: its index and term, its voters and learners, and its membership data as JSON. -->
<script lang="ts">
  import type { Damage } from "../../../core/contract/snapshots/damage.ts";
  import type { SnapFileView } from "../../../core/contract/members/data-dir.ts";
  import { prettyJson } from "../../derive/bytes.ts";
  import { count } from "../../derive/format.ts";
  import DamageNote from "../../parts/DamageNote.svelte";
  import Empty from "../../parts/Empty.svelte";
  import { useApp } from "../../state/app.svelte.ts";
  import { Query } from "../../state/query.svelte.ts";
  import { text } from "../../text/index.ts";
  import Term from "../../glossary/Term.svelte";

  const { host, file }: { host: string; file: string } = $props();
  const { lab } = useApp();
  const t = text.member.disk;
  const query = new Query<{ snap: SnapFileView | null; damage: Damage | null }>();
  const { value: answer, failure } = $derived(query);
  const names = (ids: readonly string[]): string =>
    ids.map((id) => lab.hostOf(id) || id).join(", ") || text.cluster.none;

  lab.whileConnected(
    () => void query.run(() => lab.call("disk.snap", { host, file })),
    () => [host, file],
  );
</script>

{#if failure !== ""}
  <Empty title={text.member.failed} hint={failure} />
{:else if answer === null}
  <Empty title={text.member.loading} />
{:else}
  {#if answer.damage !== null}<DamageNote damage={answer.damage} />{/if}
  {#if answer.snap !== null}
    {const snap = $derived(answer.snap)}
    <dl class="kv" data-testid="snap-file">
      <dt><Term id="raft-snapshot" label={t.snapFacts.index} /></dt>
      <dd>{count(snap.index)}</dd>
      <dt><Term id="term" label={t.snapFacts.term} /></dt>
      <dd>{snap.term}</dd>
      <dt><Term id="voter" label={t.snapFacts.voters} /></dt>
      <dd>{names(snap.voters)}</dd>
      <dt><Term id="learner" label={t.snapFacts.learners} /></dt>
      <dd>{names(snap.learners)}</dd>
      <dt>{t.snapFacts.crc}</dt>
      <dd class="mono">{snap.crc}</dd>
      <dt>{t.snapFacts.size}</dt>
      <dd>{count(snap.bytes)} B</dd>
    </dl>
    <h2>
      {t.snapData}
      {#if snap.dataBytes > snap.data.length}<span class="faint small">{t.cut(snap.dataBytes)}</span>{/if}
    </h2>
    <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
    <pre class="scroll" tabindex="0" role="region" aria-label={t.snapData}>{prettyJson(snap.data) ?? snap.data}</pre>
  {/if}
{/if}

<style>
  .kv {
    padding-top: var(--s2);
  }
  h2 {
    padding: var(--s2) var(--s4) var(--s1);
  }
  pre {
    flex: 1;
    min-height: 60px;
    margin: 0 var(--s4) var(--s3);
    padding: var(--s2) 10px;
    line-height: 17px;
    background: var(--sunken);
    border: 1px solid var(--line);
    border-radius: var(--radius);
    white-space: pre-wrap;
    overflow-wrap: anywhere;
  }
</style>
