<!-- A member's data directory: the files on the left, and the selected file's contents on the right. -->
<script lang="ts">
  import type { Reply } from "../../../core/contract/commands.ts";
  import { size } from "../../derive/format.ts";
  import Empty from "../../parts/Empty.svelte";
  import Loading from "../../parts/Loading.svelte";
  import VirtualList from "../../parts/VirtualList.svelte";
  import { useApp } from "../../state/app.svelte.ts";
  import { Query } from "../../state/query.svelte.ts";
  import { text } from "../../text/index.ts";
  import DatabaseFile from "./DatabaseFile.svelte";
  import DatabaseUsage from "./DatabaseUsage.svelte";
  import SnapFile from "./SnapFile.svelte";
  import WalFile from "./WalFile.svelte";

  const { host }: { host: string } = $props();
  const { lab, screen } = useApp();
  const t = text.member.disk;
  const BACKEND = "member/snap/db";
  const query = new Query<Reply<"disk.files">>();
  const { directory, files, more } = $derived(query.value ?? { directory: "", files: [], more: 0 });
  let chosen = $state<string | null>(null);
  const process = $derived(lab.member(host)?.process ?? "");
  const file = $derived(files.find((one) => one.name === chosen));
  /** Only a running member reports the sizes of its database. */
  const usage = $derived(chosen === BACKEND && process === "running" ? (lab.member(host)?.raft ?? null) : null);

  const load = (): void => void query.refresh(() => lab.call("disk.files", { host }));
  lab.whileConnected(load, () => [host, process]);

  const shortName = (name: string): string => name.replace(/^member\//, "").replace(/0{6,}([0-9a-f])/g, "…$1");
</script>

{#if query.failure !== ""}
  <Empty title={text.member.failed} hint={query.failure}>
    <button class="btn" onclick={load}>{text.member.again}</button>
  </Empty>
{:else if query.value === null}
  <Loading title={text.member.loading} />
{:else if files.length === 0}
  <Empty title={t.empty} hint={t.emptyHint} command={t.emptyCommand} />
{:else}
  <div class="panes">
    <div class="files">
      <p class="head small">
        <b class="mono cut" title={t.of(directory)}>{directory}</b><span class="grow"></span
        ><button class="btn quiet" disabled={!lab.connected} onclick={load}>
          {text.member.again}
        </button>
      </p>
      <VirtualList
        items={files}
        keyOf={(one) => one.name}
        label={t.files}
        selected={chosen}
        testid="disk-files"
        onchoose={(one) => (chosen = one.name)}
      >
        {#snippet row(one)}
          <span class="name mono cut" title={one.name}>{shortName(one.name)}</span>
          <span class="bytes muted small">
            {one.name !== BACKEND || screen.shows("database-internals") ? size(one.bytes) : ""}
          </span>
        {/snippet}
      </VirtualList>
      {#if more > 0}<p class="faint micro more">{t.more(more)}</p>{/if}
    </div>
    <div class="content">
      {#if file === undefined}
        <Empty title={t.choose} />
      {:else}
        {#key file.name}
          {#if file.kind === "wal"}
            <WalFile {host} file={file.name} />
          {:else if file.kind === "database"}
            {#if usage !== null}<DatabaseUsage {host} raft={usage} />{/if}
            {#if usage === null || screen.shows("database-internals")}<DatabaseFile {host} file={file.name} />{/if}
          {:else if file.kind === "snap"}
            <SnapFile {host} file={file.name} />
          {:else}
            <Empty title={shortName(file.name)} hint={t.other} command={t.hexdump(`${directory}/${file.name}`)} />
          {/if}
        {/key}
      {/if}
    </div>
  </div>
{/if}

<style>
  .panes {
    flex: 1;
    min-height: 0;
    display: grid;
    grid-template-columns: minmax(150px, 208px) minmax(0, 1fr);
    border-top: 1px solid var(--line);
  }
  .files {
    display: flex;
    flex-direction: column;
    min-height: 0;
    border-right: 1px solid var(--line);
  }
  .head {
    display: flex;
    align-items: center;
    gap: var(--s1);
    padding: 0 var(--s1) 0 var(--s4);
    height: 30px;
    min-width: 0;
  }
  .head b {
    font-size: 11px;
  }
  .name {
    flex: 1;
    padding-left: 14px;
    font-size: 11px;
  }
  .bytes {
    flex: 0 0 58px;
    text-align: right;
    padding-right: var(--s2);
  }
  .more {
    padding: var(--s1) var(--s4);
  }
  .content {
    display: flex;
    flex-direction: column;
    min-height: 0;
    min-width: 0;
  }
</style>
