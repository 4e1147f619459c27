<!-- The list of labs, with buttons for the selected one. -->
<script lang="ts">
  import { roughDuration } from "../../../core/base/text/duration.ts";
  import { act } from "../../actions/act.ts";
  import { size } from "../../derive/format.ts";
  import Icon from "../../parts/Icon.svelte";
  import VirtualList from "../../parts/VirtualList.svelte";
  import { useApp } from "../../state/app.svelte.ts";
  import type { LabsPage } from "../../state/screen.svelte.ts";
  import { text } from "../../text/index.ts";
  import type { LabSummary } from "../../../core/contract/labs/state.ts";

  const app = useApp();
  const { lab, labs, screen } = app;
  const t = text.labs;
  let chosen = $state("");
  const selected = $derived(labs.find(chosen) ?? labs.shown);

  function used({ usedAt, windows, state }: LabSummary): string {
    if (windows > 0 || state === "elsewhere") return t.inUse;
    return usedAt === 0 ? t.never : t.ago(roughDuration(screen.now - usedAt));
  }

  const tone = (one: LabSummary): string =>
    one.shown ? "accent" : one.state === "running" ? "good" : one.state === "elsewhere" ? "warn" : "";

  function go(name: Exclude<LabsPage["name"], "list" | "create" | "import">): void {
    if (selected !== undefined) screen.dialog = { kind: "labs", page: { name, id: selected.id } };
  }

  /** Why an operation is unavailable for the selected lab; "" if it is available. */
  function barred(what: "open" | "clone" | "rename" | "save" | "stop" | "delete"): string {
    if (!lab.online) return text.actions.offline;
    if (selected === undefined) return t.blocked.choose;
    if (selected.state === "elsewhere") return t.blocked.elsewhere;
    if (what === "open" && selected.shown) return t.blocked.shown;
    if (what === "stop" && selected.state !== "running") return t.blocked.notRunning;
    if ((what === "stop" || what === "delete") && selected.windows > 0) return t.blocked.seen;
    if (what === "delete" && selected.outside) return t.blocked.outside;
    return selected.shape === null && what !== "delete" ? t.blocked.unreadable : "";
  }

  function stop(): void {
    if (selected === undefined) return;
    const { id, name } = selected;
    act(app, t.stop, "labs.stop", { id }, (done) => {
      if (done) screen.notice(t.stopped(name), "plain");
      void labs.load();
    });
  }
</script>

{#snippet button(what: Parameters<typeof barred>[0], label: string, run: () => void, style = "")}
  <button
    class="btn {style}"
    disabled={barred(what) !== ""}
    title={barred(what)}
    data-testid="labs-{what}"
    onclick={run}
  >
    {label}
  </button>
{/snippet}

<div class="table" data-testid="labs">
  {#if labs.failure !== ""}
    <p class="bad small" role="alert">
      <b class="strong">{t.failed}</b>
      {labs.failure} <button class="btn" onclick={() => void labs.load()}>{t.again}</button>
    </p>
  {/if}
  <div class="head micro faint" aria-hidden="true">
    <span class="name">{t.columns.name}</span><span class="shape">{t.columns.shape}</span><span class="size">
      {t.columns.size}
    </span><span class="used">
      {t.columns.used}
    </span><span class="state">{t.columns.state}</span>
  </div>
  {#if labs.loaded}
    <VirtualList
      items={labs.all}
      keyOf={(one) => one.id}
      label={t.list}
      selected={selected?.id ?? null}
      testid="labs-list"
      onchoose={(one) => (chosen = one.id)}
    >
      {#snippet row(item)}
        <span class="name strong cut" title={item.folder}>{item.name}</span>
        <span class="shape">
          {#if item.shape === null}
            <span class="bad cut" title={item.problem}>{t.unreadable}</span>
          {:else}
            <span class="muted cut" title={t.shapeOf(item.shape)}>{t.shapeOf(item.shape)}</span>
            {#if item.shape.rehearsal}
              <span class="badge warn" title={t.backupCopy.about(item.name)}>
                {t.backupCopy.badge}
              </span>
            {:else if item.shape.tls}
              <span class="badge">{t.tls}</span>
            {/if}
            {#if item.shape.auth}<span class="badge">{t.auth}</span>{/if}
            {#if item.realEtcd?.[0] !== undefined}
              <span class="badge" title={item.realEtcd[0].directory}>
                {t.real.badge(item.realEtcd[0].version)}
              </span>
            {:else if item.shape.etcd === "3.6"}
              <span class="badge">{t.oldEtcd}</span>
            {/if}
            {#if item.shape.flags === "3.4"}<span class="badge">{t.oldFlags}</span>{/if}
            {#if item.shape.flavour === "kubeadm"}
              <span class="badge">
                {t.kubeadm}
              </span>
            {:else if item.shape.kubernetes}
              <span class="badge">
                {t.kubernetes}
              </span>
            {/if}
          {/if}
        </span>
        <span class="size muted">{size(item.bytes)}</span>
        <span class="used muted">{used(item)}</span>
        <span class="state"><span class="badge {tone(item)}">{t.stateOf(item)}</span></span>
      {/snippet}
    </VirtualList>
  {:else if labs.failure === ""}
    <p class="muted none" role="status">{t.loading}</p>
  {/if}
</div>
{#if selected?.shape?.rehearsal}<p class="small warn where">{t.backupCopy.about(selected.name)}</p>{/if}
<p class="small muted where">{t.where(labs.directory)}</p>
<footer>
  <button
    class="btn"
    disabled={!lab.online}
    data-testid="labs-new"
    onclick={() => (screen.dialog = { kind: "labs", page: { name: "create" } })}
  >
    <Icon name="plus" size={14} />{t.create}
  </button>
  <button
    class="btn"
    disabled={!lab.online}
    data-testid="labs-import"
    onclick={() => (screen.dialog = { kind: "labs", page: { name: "import" } })}
  >
    {t.importOne}
  </button>
  <span class="grow"></span>
  {@render button("delete", t.remove, () => go("delete"), "danger")}
  {@render button("stop", t.stop, stop)}
  {@render button("save", t.save, () => go("save"))}
  {@render button("rename", t.rename, () => go("rename"))}
  {@render button("clone", t.clone, () => go("clone"))}
  {@render button("open", t.openDots, () => go("open"), "main")}
</footer>

<style>
  .table {
    display: flex;
    flex-direction: column;
    height: min(340px, 46vh);
    border: 1px solid var(--line);
    border-radius: var(--radius);
    overflow: hidden;
    background: var(--sunken);
  }
  .head {
    display: flex;
    align-items: center;
    height: 26px;
    padding-left: 2px;
    border-bottom: 1px solid var(--line);
    scrollbar-gutter: stable;
    overflow: hidden;
    scrollbar-width: thin;
    flex: none;
  }
  .name {
    flex: 1 1 150px;
    min-width: 90px;
    padding-left: var(--s3);
  }
  .shape {
    flex: 1 1 340px;
    min-width: 170px;
    padding-left: var(--s2);
    display: flex;
    gap: var(--s1);
    align-items: center;
  }
  .size {
    flex: 0 0 76px;
    text-align: right;
    font-size: var(--t-small);
  }
  .used {
    flex: 0 0 118px;
    padding-left: var(--s4);
    font-size: var(--t-small);
    white-space: nowrap;
  }
  .state {
    flex: 0 0 124px;
    padding-left: var(--s2);
    display: flex;
    align-items: center;
  }
  .head .size,
  .head .used {
    font-size: inherit;
  }
  .where {
    overflow-wrap: anywhere;
  }
  .none {
    padding: var(--s4);
  }
  footer {
    display: flex;
    flex-wrap: wrap;
    gap: var(--s2);
    align-items: center;
  }
</style>
