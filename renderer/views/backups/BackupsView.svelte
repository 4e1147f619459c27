<!-- The Backups view: the user's own etcd backups. It does not depend on the lab's cluster. -->
<script lang="ts">
  import { onMount, untrack } from "svelte";
  import Empty from "../../parts/Empty.svelte";
  import Icon from "../../parts/Icon.svelte";
  import Loading from "../../parts/Loading.svelte";
  import { lab, rewind, screen } from "../../state/app.ts";
  import { backupsText as t } from "../../text/backups.ts";
  import { text } from "../../text/index.ts";
  import BackupTabs from "./BackupTabs.svelte";
  import DropZone from "./DropZone.svelte";
  import NotOpened from "./NotOpened.svelte";
  import Opening from "./Opening.svelte";
  import Progress from "./Progress.svelte";
  import { backups } from "./store.svelte.ts";

  /** Other windows open and close backups too, and the backend sends no events about them. */
  const POLL_MS = 2000;
  /** A long name is cut in the middle, because backups often differ only in a timestamp at the end. */
  const TAIL = 14;
  const { all, shown, upload, refused } = $derived(backups);
  const unavailable = $derived(rewind.hostRecording !== null);

  // The inspector would show something of the lab beside the user's file.
  onMount(() => void (screen.selection = null));
  $effect(() => backups.remember());
  $effect(() => {
    void lab.epoch;
    if (!lab.online || unavailable) return;
    untrack(() => void backups.refresh());
    const timer = setInterval(() => document.hidden || void backups.refresh(), POLL_MS);
    return () => clearInterval(timer);
  });
</script>

<section class="view" aria-label={text.views.backups} data-testid="backups">
  <div class="pane-head">
    <h1>{text.views.backups}</h1>
    {#if all !== null && all.length > 0}
      <ul class="files" aria-label={t.files}>
        {#each all as { id, name, state } (id)}
          <li class:current={id === shown?.id}>
            <button
              class="name"
              class:bad={state === "failed"}
              title={name}
              aria-label={name}
              aria-current={id === shown?.id ? "true" : undefined}
              onclick={() => backups.show(id)}
            >
              <span class="cut">{name.slice(0, -TAIL)}</span><span class="tail">{name.slice(-TAIL)}</span>
            </button>
            <button class="close" aria-label={t.closeFile(name)} title={t.close} onclick={() => backups.close(id)}>
              <Icon name="close" size={12} />
            </button>
          </li>
        {/each}
      </ul>
      <button class="btn quiet" data-testid="backup-open" disabled={!lab.online} onclick={() => void backups.choose()}>
        <Icon name="plus" size={14} />{t.openAnother}
      </button>
    {/if}
  </div>
  {#if unavailable}
    <Empty title={t.onlyRecording} hint={t.onlyRecordingHint} command={t.command} />
  {:else if upload !== null}
    <Progress
      title={t.opening(upload.name)}
      progress={upload.done === 0 ? null : { phase: "copying", done: upload.done, total: upload.total }}
      oncancel={upload.cancel}
    />
  {:else if refused !== null}
    <NotOpened {...refused} onclose={() => (backups.refused = null)} />
  {:else if all === null}
    {#if backups.failure === ""}<Loading title={t.loading} />{:else}<Empty
        title={t.listFailed}
        hint={backups.failure}
      />{/if}
  {:else if shown === undefined}
    <DropZone />
  {:else if shown.state === "ready"}
    {#key shown.id}<BackupTabs backup={shown} />{/key}
  {:else}
    <Opening backup={shown} />
  {/if}
</section>

<style>
  .view {
    container-type: inline-size;
  }
  .pane-head {
    height: 44px;
  }
  .files {
    display: flex;
    gap: var(--s1);
    min-width: 0;
    margin-left: var(--s1);
    padding: var(--s1);
    overflow-x: auto;
    scrollbar-width: thin;
  }
  li {
    display: flex;
    align-items: center;
    min-width: 72px;
    max-width: 340px;
    height: var(--control);
    border: 1px solid var(--line);
    border-radius: var(--radius);
    color: var(--ink-2);
    font-size: var(--t-small);
  }
  li.current {
    border-color: var(--line-strong);
    background: var(--raised);
    color: var(--ink);
    font-weight: 500;
  }
  .name {
    flex: 1;
    display: flex;
    align-items: center;
    justify-content: flex-end;
    min-width: 0;
    overflow: hidden;
    height: 100%;
    padding: 0 var(--s1) 0 10px;
  }
  .name span {
    white-space: pre;
  }
  .tail {
    flex: none;
  }
  .close {
    flex: none;
    display: grid;
    place-items: center;
    width: 24px;
    height: 24px;
    border-radius: var(--radius-s);
    color: var(--ink-3);
  }
  li:not(.current):hover,
  .close:hover {
    background: var(--hover);
  }
</style>
