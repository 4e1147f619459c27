<!-- A key: its value as text, JSON or hex, its metadata and its history. -->
<script lang="ts">
  import { onMount, untrack } from "svelte";
  import type { KeyRevision } from "../../core/contract/keys/state.ts";
  import type { Reply } from "../../core/contract/commands.ts";
  import { prettyJson, printableKey, textOf } from "../derive/bytes.ts";
  import { count, size as sizeOf } from "../derive/format.ts";
  import Icon from "../parts/Icon.svelte";
  import Segments from "../parts/Segments.svelte";
  import { useApp } from "../state/app.svelte.ts";
  import { Query } from "../state/query.svelte.ts";
  import { ThrottledReload } from "../state/throttled-reload.ts";
  import { text } from "../text/index.ts";
  import KeyHistory from "./KeyHistory.svelte";
  import PanelHead from "./PanelHead.svelte";
  import ValueView from "./ValueView.svelte";
  import type { ValueFormat } from "./value-format.ts";
  import Term from "../glossary/Term.svelte";

  const props: { name: string } = $props();
  const { keys, lab, screen } = useApp();
  // The parent creates a new panel for each key.
  const name = untrack(() => props.name);
  const t = text.keys;
  const HISTORY_MAX = 100;
  const REFRESH_MS = 120;

  const valueQuery = new Query<Reply<"keys.get">>();
  const historyQuery = new Query<void>();
  const stepQuery = new Query<void>();
  /** It stays when a later read fails. */
  let history = $state.raw<Reply<"keys.history"> | null>(null);
  let chosenFormat = $state<ValueFormat | null>(null);
  let at = $state<number | null>(null);

  const found = $derived(valueQuery.value?.found ?? null);
  const historyFailure = $derived(historyQuery.failure || stepQuery.failure);
  const revisions = $derived(history?.revisions ?? []);
  const shown = $derived(at === null ? null : (revisions.find((step) => step.revision === at) ?? null));
  const value = $derived(shown?.value ?? found?.value ?? "");
  const format = $derived.by((): ValueFormat => {
    if (chosenFormat !== null) return chosenFormat;
    const words = textOf(value);
    return words === null ? "hex" : prettyJson(words) === null ? "text" : "json";
  });

  function readValue(): Promise<void> {
    return valueQuery.refresh(() => lab.call("keys.get", { key: name, revision: keys.then }));
  }

  function readHistory(): Promise<void> {
    const { then } = keys;
    return historyQuery.refresh(async (signal) => {
      const read = await lab.call("keys.history", { key: name, limit: HISTORY_MAX });
      signal.throwIfAborted();
      history = then === 0 ? read : { ...read, revisions: read.revisions.filter((step) => step.revision <= then) };
    });
  }

  // Read separately: the history takes longer, and the value is useful without it.
  const readings = [new ThrottledReload(readValue, REFRESH_MS), new ThrottledReload(readHistory, REFRESH_MS)];

  /** Reads again and discards pending responses, which belong to another time or to a closed connection. */
  function read(): void {
    valueQuery.abort();
    historyQuery.abort();
    stepQuery.clear();
    for (const one of readings) one.now();
  }

  // A long history omits older values. Load them when they are selected.
  $effect(() => {
    const from = at === null || !lab.connected ? -1 : revisions.findIndex((step) => step.revision === at);
    const wanted = from < 0 ? undefined : revisions.slice(from, from + 2).find((step) => step.unkept === true);
    if (wanted !== undefined) untrack(() => void readStep(wanted));
  });

  function readStep({ revision, version, deleted }: KeyRevision): Promise<void> {
    return stepQuery.refresh(async (signal) => {
      const then = await lab.call("keys.get", { key: name, revision });
      signal.throwIfAborted();
      const whole = { revision, version, deleted, value: then.found?.value ?? "" };
      history &&= { ...history, revisions: revisions.map((step) => (step.revision === revision ? whole : step)) };
    });
  }

  onMount(() => {
    const stop = lab.on("keys", (change) => {
      if (change.keys.length > 0 && !change.keys.includes(name)) return;
      for (const one of readings) one.soon();
    });
    return () => {
      stop();
      for (const one of readings) one.stop();
    };
  });
  lab.whileConnected(read);
  $effect(() => {
    if (keys.then > 0) untrack(read);
  });

  function edit(): void {
    screen.dialog = { kind: "put", key: name, found };
  }
</script>

<PanelHead title={printableKey(name)} mono onclose={() => (screen.selection = null)} />
{#if valueQuery.failure !== ""}
  <p class="bad small">{t.failed} {valueQuery.failure}</p>
  <button class="btn again" onclick={read}>{t.again}</button>
{:else if valueQuery.value === null}
  <p class="muted small">{t.loading}</p>
{:else}
  {#if screen.shows("toolbar")}
    <div class="bar">
      <button class="btn" disabled={!lab.connected} onclick={edit}><Icon name="edit" size={14} />{t.edit}</button>
      {#if found !== null}
        <button
          class="btn danger"
          disabled={!lab.connected}
          onclick={() => (screen.dialog = { kind: "delete", key: name })}
        >
          <Icon name="trash" size={14} />{t.remove}
        </button>
      {/if}
      <span class="grow"></span>
      <Segments
        label={t.format}
        choices={
          [
            ["text", t.text],
            ["json", t.json],
            ["hex", t.hex],
          ] as const
        }
        value={format}
        onchange={(one) => (chosenFormat = one)}
      />
    </div>
  {/if}
  {#if found === null && shown === null}
    <p class="warn small"><b class="strong">{t.gone}</b> {t.goneHint}</p>
  {:else if shown?.deleted === true}
    <p class="warn small">{t.deleted}, {t.at(shown.revision)}</p>
  {:else if (shown ?? found)?.unkept === true}
    <p class="muted small" data-testid="value-unkept">
      {lab.past === null
        ? t.loading
        : t.unkept(found === null || found.valueBytes < 0 ? t.unread : sizeOf(found.valueBytes))}
    </p>
  {:else}
    <ValueView {value} {format} />
  {/if}
  {#if found !== null}
    <dl class="kv">
      {#if screen.shows("key-revisions")}
        <dt><Term id="create-revision" label={t.created} /></dt>
        <dd>{t.at(found.createRevision)}</dd>
        <dt><Term id="mod-revision" label={t.modified} /></dt>
        <dd>{t.at(found.modRevision)}</dd>
        <dt><Term id="key-version" label={t.version} /></dt>
        <dd>{count(found.version)}</dd>
      {/if}
      <dt>{t.size}</dt>
      <dd>{found.valueBytes < 0 ? t.sizeUnread : text.log.sizeOf(found.valueBytes)}</dd>
      {#if screen.shows("key-leases")}
        <dt><Term id="lease" label={t.lease} /></dt>
        <dd class="mono">{found.lease === "0" || found.lease === "" ? text.cluster.none : found.lease}</dd>
      {/if}
    </dl>
  {/if}
  {#if screen.shows("key-history")}
    {#if historyFailure !== ""}
      <p class="bad small">{t.historyFailed} {historyFailure}</p>
      <button class="btn again" onclick={read}>{t.again}</button>
    {/if}
    {#if history !== null}
      <KeyHistory {...history} {at} onchoose={(revision) => (at = revision === at ? null : revision)} />
    {:else if historyFailure === ""}
      <p class="muted small">{t.loadingHistory}</p>
    {/if}
  {/if}
{/if}

<style>
  p {
    padding: 0 var(--s4) var(--s2);
  }
  .bar {
    display: flex;
    align-items: center;
    gap: 6px;
    padding: 0 var(--s3) var(--s2) var(--s4);
    flex-wrap: wrap;
  }
  .again {
    margin: 0 var(--s4);
  }
</style>
