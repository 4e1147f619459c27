<!-- API requests grouped by command, newest first, with the trace of the selected command. -->
<script lang="ts">
  import { isFailure } from "../../../core/contract/kubernetes/request-groups.ts";
  import { clock, milliseconds } from "../../derive/format.ts";
  import Empty from "../../parts/Empty.svelte";
  import LongName from "../../parts/LongName.svelte";
  import VirtualList from "../../parts/VirtualList.svelte";
  import { useApp } from "../../state/app.svelte.ts";
  import { kubernetesText as t } from "../../text/kubernetes.ts";
  import CommandTrace from "./CommandTrace.svelte";
  import RequestTarget from "./RequestTarget.svelte";
  import { KubernetesStore } from "./store.svelte.ts";
  import { untrack } from "svelte";

  const app = useApp();
  const { screen } = app;
  const kubernetes = app.feature(KubernetesStore);
  const runs = $derived(kubernetes.servers.some((server) => server.runs));

  $effect(() => {
    void kubernetes.commandShown?.id;
    return untrack(() => kubernetes.follow());
  });
</script>

<div class={["panes", { single: kubernetes.commands.length === 0 || !screen.shows("command-list") }]}>
  {#if screen.shows("command-list") || kubernetes.commands.length === 0}
    <div class="list">
      {#if screen.shows("toolbar")}
        <label class="all small" title={t.heartbeats}>
          <input type="checkbox" bind:checked={kubernetes.everybody} />{t.controllersToo}
        </label>
      {/if}
      {#if kubernetes.commands.length === 0}
        <Empty
          title={runs ? t.noCommands : t.noCommandsDeaf}
          hint={runs ? t.commandsHint : t.noCommandsDeafHint}
          command={runs ? t.kubectlCommand : ""}
        />
      {:else}
        <VirtualList
          items={kubernetes.commands}
          keyOf={(one) => one.id}
          label={t.commands}
          rowHeight={46}
          selected={kubernetes.commandShown?.id ?? null}
          anchorTop
          testid="command-list"
          onchoose={(one) => (kubernetes.command = one.id === kubernetes.commands[0]?.id ? "" : one.id)}
        >
          {#snippet row(one)}
            <span class="command">
              <span class="first">
                <b class="strong"><LongName text={one.words} tail={10} /></b>
                <span class="faint mono micro">{clock(one.at)}</span>
              </span>
              <span
                class="second small muted"
                title="{one.user}, {one.host}, {t.requests(one.requests.length)}, {milliseconds(one.ms)}"
              >
                <RequestTarget request={one.main} /><span class="grow"></span>
                <span class={isFailure(one.main) ? "badge bad" : "nowrap"}>{t.result(one)}</span>
              </span>
            </span>
          {/snippet}
        </VirtualList>
      {/if}
    </div>
  {/if}
  {#if kubernetes.commands.length > 0}
    <div class="follow"><CommandTrace /></div>
  {/if}
</div>

<style>
  .panes {
    flex: 1;
    min-height: 0;
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(260px, 1fr) minmax(0, 3fr);
    border-top: 1px solid var(--line);
  }
  @container (max-width: 720px) {
    .panes {
      grid-template: minmax(84px, 1fr) minmax(0, 4fr) / minmax(0, 1fr);
    }
  }
  .panes.single {
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
  }
  .list {
    display: flex;
    flex-direction: column;
    min-height: 0;
    min-width: 0;
    border-right: 1px solid var(--line);
  }
  .all {
    display: flex;
    align-items: center;
    gap: 6px;
    margin: var(--s2) var(--s3) var(--s1);
    flex: none;
    align-self: start;
    accent-color: var(--accent-fill);
  }
  .command {
    display: grid;
    flex: 1;
    min-width: 0;
    padding: 0 var(--s3) 0 12px;
    line-height: 18px;
  }
  .first,
  .second {
    display: flex;
    align-items: center;
    gap: var(--s2);
    min-width: 0;
  }
  /* The time gives way to a long command, by wrapping out of sight. */
  .first {
    flex-wrap: wrap;
    justify-content: space-between;
    height: 18px;
    overflow: hidden;
  }
  .first b {
    display: flex;
    min-width: 0;
  }
  .follow {
    min-width: 0;
    min-height: 0;
    display: flex;
    flex-direction: column;
  }
  @container (max-width: 720px) {
    .list {
      border-right: 0;
      border-bottom: 1px solid var(--line);
    }
  }
</style>
