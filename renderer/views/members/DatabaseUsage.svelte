<!-- A running member's DB size as a bar: the part in use and the free part, against the quota. -->
<script lang="ts">
  import type { RaftView } from "../../../core/contract/members/state.ts";
  import { size } from "../../derive/format.ts";
  import Term from "../../glossary/Term.svelte";
  import { useApp } from "../../state/app.svelte.ts";
  import { Query } from "../../state/query.svelte.ts";
  import { text } from "../../text/index.ts";
  import { quotaOf } from "./quota.ts";

  const { host, raft }: { host: string; raft: RaftView } = $props();
  const { lab } = useApp();
  const t = text.member.disk.usage;
  const query = new Query<number | null>();
  const quota = $derived(query.value);
  const free = $derived(Math.max(0, raft.dbSize - raft.dbSizeInUse));
  const share = (bytes: number): string => `${(100 * bytes) / Math.max(1, raft.dbSize, quota ?? 0)}%`;

  lab.whileConnected(
    () => void query.run(async () => quotaOf((await lab.call("member.configuration", { host })).effective)),
    () => host,
  );
</script>

<div class="usage" data-testid="database-usage">
  <p><Term id="db-size" label={t.size} /> <b class="strong">{size(raft.dbSize)}</b></p>
  <div class="bar" aria-hidden="true">
    <i class="used" style:width={share(raft.dbSizeInUse)}></i>
    <i class="free" style:width={share(free)}></i>
    {#if quota !== null}<i class="quota" style:left={share(quota)}></i>{/if}
  </div>
  <ul class="small">
    <li><i class="used"></i>{t.used} <b class="strong">{size(raft.dbSizeInUse)}</b></li>
    <li><i class="free"></i>{t.free} <b class="strong">{size(free)}</b></li>
    {#if quota !== null}
      <li><i class="quota"></i><Term id="quota" label={t.quota} /> <b class="strong">{size(quota)}</b></li>
    {/if}
  </ul>
</div>

<style>
  .usage {
    display: grid;
    gap: 6px;
    padding: var(--s2) var(--s4);
    flex: none;
  }
  .bar {
    position: relative;
    display: flex;
    height: 18px;
    background: var(--sunken);
    outline: 1px solid var(--line-strong);
  }
  ul,
  li {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 6px;
  }
  ul {
    column-gap: var(--s4);
  }
  i {
    forced-color-adjust: none;
  }
  li i {
    width: 12px;
    height: 12px;
  }
  .used {
    min-width: 2px;
    background: var(--accent);
  }
  .free {
    background: repeating-linear-gradient(135deg, var(--accent) 0 1px, var(--accent-soft) 1px 5px);
  }
  i.quota {
    width: 3px;
    background: var(--ink);
  }
  .bar .quota {
    position: absolute;
    inset-block: -4px;
  }
</style>
