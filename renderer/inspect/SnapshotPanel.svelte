<!-- A snapshot file: its metadata, its integrity and its actions. -->
<script lang="ts">
  import type { SnapshotSide } from "../../core/contract/snapshots/state.ts";
  import { clock, count, size } from "../derive/format.ts";
  import DamageNote from "../parts/DamageNote.svelte";
  import Icon from "../parts/Icon.svelte";
  import { useApp } from "../state/app.svelte.ts";
  import { LIVE } from "../state/snapshots.svelte.ts";
  import { text } from "../text/index.ts";
  import PanelHead from "./PanelHead.svelte";
  import Term from "../glossary/Term.svelte";
  import type { GlossaryId } from "../../core/contract/glossary/terms.ts";

  const { host, path }: { host: string; path: string } = $props();
  const { lab, screen, snapshots, terminals } = useApp();
  const t = text.snapshots;
  const KIND_TERMS = { file: "snapshot", database: "backend", raft: "raft-snapshot" } as const;
  const side = $derived<SnapshotSide>({ host, path });
  const snapshot = $derived(snapshots.find({ host, path }));
  const report = $derived(snapshot?.report ?? null);
  const whole = $derived(snapshot !== undefined && snapshot.kind !== "raft" && snapshot.state === "sound");

  const facts = $derived<readonly (readonly [label: string, value: string, term?: GlossaryId])[]>(
    report === null
      ? []
      : snapshot?.kind === "raft"
        ? [
            [t.place, `${count(report.term)}, ${count(report.index)}`, "raft-log"],
            [t.members, report.members.join(", ")],
          ]
        : [
            [t.columns.revision, count(report.revision), "revision"],
            [t.columns.keys, count(report.keys)],
            [t.columns.hash, report.hash],
            [t.columns.size, size(report.size), "db-size"],
            [t.columns.version, report.version === "" ? t.none : report.version],
            [t.place, `${count(report.term)}, ${count(report.index)}`, "raft-log"],
            [t.members, report.members.join(", ") || t.none],
          ],
  );

  function failed(what: string): (error: unknown) => void {
    return (error) => screen.notice(text.notices.failed(what, error instanceof Error ? error.message : String(error)));
  }

  function restore(): void {
    lab
      .call("snapshots.restore", side)
      .then(({ command }) => terminals.type(host, command, "propose"), failed(t.restore));
  }

  function compareNow(): void {
    snapshots.choose("from", side);
    snapshots.choose("to", LIVE);
    void snapshots.compare();
  }
</script>

<PanelHead title={path} mono onclose={() => (screen.selection = null)}>
  {#if snapshot !== undefined}
    <span class="badge {snapshot.state === 'sound' ? 'good' : snapshot.state === 'damaged' ? 'bad' : ''}">
      {t.states[snapshot.state]}
    </span>
  {/if}
</PanelHead>
{#if snapshot === undefined}
  <p class="muted small gone">{t.gone}</p>
{:else}
  <div class="buttons">
    {#if whole && lab.past === null}
      <button
        class="btn"
        disabled={!lab.connected}
        title={t.restoreHint}
        data-testid="snapshot-restore"
        onclick={restore}
      >
        <Icon name="terminal" size={14} />{t.restore}
      </button>
      {#if screen.shows("snapshot-compare")}
        <button
          class="btn"
          disabled={!lab.connected || snapshots.comparing}
          data-testid="snapshot-compare"
          onclick={compareNow}
        >
          {t.compareWith}
        </button>
      {/if}
    {/if}
    <button
      class="btn"
      disabled={!lab.connected || snapshot.state === "checking"}
      data-testid="snapshot-check"
      onclick={() => void lab.call("snapshots.inspect", side).catch(failed(t.check))}
    >
      {t.check}
    </button>
  </div>
  {#if snapshot.damage !== null}<DamageNote damage={snapshot.damage} />{/if}
  <dl class="kv">
    <dt>{t.columns.host}</dt>
    <dd>{host}</dd>
    <dt>{t.kind}</dt>
    <dd><Term id={KIND_TERMS[snapshot.kind]} label={t.kinds[snapshot.kind]} /></dd>
    {#each facts as [name, value, term] (name)}
      <dt><Term id={term} label={name} /></dt>
      <dd class={{ mono: name === t.columns.hash }}>{value}</dd>
    {/each}
    <dt>{t.bytes}</dt>
    <dd>{count(snapshot.bytes)} B</dd>
    <dt>{t.at}</dt>
    <dd class="mono">{clock(snapshot.at)}</dd>
    {#if snapshot.kind === "file"}
      <dt>{t.digest}</dt>
      <dd class={{ bad: snapshot.digest === "wrong" }}>{t.digests[snapshot.digest]}</dd>
    {/if}
  </dl>
{/if}

<style>
  .buttons {
    display: flex;
    flex-wrap: wrap;
    gap: 6px;
    padding: 0 var(--s4) var(--s2);
  }
  .kv {
    padding-bottom: var(--s2);
  }
  .gone {
    padding: 0 var(--s4) var(--s3);
  }
</style>
