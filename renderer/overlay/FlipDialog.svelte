<!-- Flips one bit in a member's file, and explains how the corruption would be detected. -->
<script lang="ts">
  import { untrack } from "svelte";
  import type { DataFile } from "../../core/contract/members/data-dir.ts";
  import type { FileRegion } from "../../core/contract/faults/commands.ts";
  import { act } from "../actions/act.ts";
  import { size } from "../derive/format.ts";
  import Dialog from "../parts/Dialog.svelte";
  import Segments from "../parts/Segments.svelte";
  import { useApp } from "../state/app.svelte.ts";
  import { Query } from "../state/query.svelte.ts";
  import { text } from "../text/index.ts";
  import DialogFooter from "../parts/DialogFooter.svelte";

  const { host: first, onclose }: { host: string; onclose: () => void } = $props();
  const app = useApp();
  const { lab } = app;
  const t = text.flip;
  let host = $state(untrack(() => first));
  const query = new Query<readonly DataFile[]>();
  const { value: files, failure } = $derived(query);
  let file = $state("");
  let region = $state<FileRegion>("middle");
  let offset = $state(0);
  let bit = $state(3);

  const member = $derived(lab.member(host));
  const runs = $derived(member !== undefined && ["running", "starting", "paused"].includes(member.process));
  const chosen = $derived(files?.find((one) => one.name === file));
  const places = $derived<readonly (readonly [FileRegion, string])[]>([
    ...(Object.entries(t.regions[chosen?.kind ?? "other"]) as [FileRegion, string][]),
    ["offset", t.byte],
  ]);

  $effect(() => {
    query.clear();
    void query.run(async (signal) => {
      const all = (await lab.call("disk.files", { host })).files.filter((one) => one.bytes > 0);
      signal.throwIfAborted();
      // Default to the WAL, or else the database.
      file =
        (all.find((one) => one.kind === "wal") ?? all.find((one) => one.kind === "database") ?? all[0])?.name ?? "";
      return all;
    });
  });

  function apply(event: SubmitEvent): void {
    event.preventDefault();
    act(app, t.title, "fault.flip", { host, file, region, offset: region === "offset" ? offset : 0, bit });
    onclose();
  }
</script>

<Dialog title={t.title} wide {onclose}>
  <form onsubmit={apply}>
    <div class="row">
      <label>
        {t.member}<select class="field" bind:value={host} data-testid="flip-host">
          {#each lab.members as one (one.host)}<option value={one.host}>{one.host}</option>{/each}
        </select>
      </label>
      <label class="wide">
        {t.file}
        <select class="field" bind:value={file} disabled={files === null || files.length === 0} data-testid="flip-file">
          {#each files ?? [] as one (one.name)}<option value={one.name}>{one.name} ({size(one.bytes)})</option>{/each}
        </select>
      </label>
    </div>
    {#if failure !== ""}
      <p class="bad small" role="alert">{failure}</p>
    {:else if files === null}
      <p class="muted small" role="status">{t.reading}</p>
    {:else if files.length === 0}
      <p class="muted small" role="status">{t.nothing(host)}</p>
    {/if}
    <div class="row end">
      <div>
        <span class="muted small">{t.where}</span><Segments
          label={t.where}
          choices={places}
          value={region}
          onchange={(one) => (region = one)}
        />
      </div>
      {#if region === "offset"}
        <label>
          {t.offset}<input
            class="field right"
            type="number"
            min="0"
            max={Math.max(0, (chosen?.bytes ?? 1) - 1)}
            bind:value={offset}
            data-testid="flip-offset"
          />
        </label>
      {/if}
      <label>
        {t.bit}<input class="field right" type="number" min="0" max="7" bind:value={bit} data-testid="flip-bit" />
      </label>
    </div>
    <p class="muted small">{t.hints[chosen?.kind ?? "other"]}</p>
    <p class="small {runs ? 'warn' : 'muted'}" data-testid="flip-notice">{runs ? t.running(host) : t.stopped(host)}</p>
    <DialogFooter oncancel={onclose}>
      <button class="btn main" disabled={!lab.connected || chosen === undefined} data-testid="flip-go">{t.go}</button>
    </DialogFooter>
  </form>
</Dialog>

<style>
  form {
    display: grid;
    gap: var(--s3);
  }
  label {
    display: grid;
    gap: var(--s1);
    font-size: var(--t-small);
    color: var(--ink-2);
    width: 84px;
  }
  .row {
    display: flex;
    gap: var(--s3);
    flex-wrap: wrap;
  }
  .row > div {
    display: grid;
    gap: var(--s1);
  }
  .end {
    align-items: end;
  }
  .wide {
    flex: 1;
  }
  .field {
    color: var(--ink);
    width: 100%;
  }
</style>
