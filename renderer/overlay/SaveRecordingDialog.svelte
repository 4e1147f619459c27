<!-- Saves a range of the recording to a file that can be shared: a replay for any browser, or a recording. -->
<script lang="ts">
  import { onDestroy, untrack } from "svelte";
  import { NOTE_CHARS_MAX, type Omission } from "../../core/contract/recording/facts.ts";
  import { clock, span } from "../derive/format.ts";
  import { LEAD_MS } from "../derive/time-marks.ts";
  import Dialog from "../parts/Dialog.svelte";
  import DialogFooter from "../parts/DialogFooter.svelte";
  import { download, fileName } from "../parts/download.ts";
  import Segments from "../parts/Segments.svelte";
  import { makeRecordingFile, makeRecordingFileWithSecrets, makeReplayFile } from "../rewind/save.ts";
  import { useApp } from "../state/app.svelte.ts";
  import type { DialogRequest } from "../state/screen.svelte.ts";
  import { text } from "../text/index.ts";
  import { savingText as t } from "../text/saving.ts";
  import RangeEnd from "./RangeEnd.svelte";

  const { request, onclose }: { request: DialogRequest & { kind: "save-recording" }; onclose: () => void } = $props();
  const { lab, rewind, screen } = useApp();
  const FORMATS = {
    replay: { make: makeReplayFile, extension: "html" },
    recording: { make: makeRecordingFile, extension: "qrec" },
  };

  // Fixed when the dialog opens, so that the saved range is the one that the user chose.
  const all = untrack(() => ({ from: rewind.from, to: rewind.to, marks: rewind.marks, displayed: lab.past?.at }));
  const holdsBackup = untrack(() => lab.present?.lab.rehearsal === true);
  const time = untrack(() => rewind.time);
  const sinceStart = (at: number): number => time.between(all.from, at);
  const length = Math.ceil(sinceStart(all.to) / 1000);
  const secondOf = (at: number): number => Math.max(0, Math.floor(sinceStart(at) / 1000));
  /** @param leadMs how long before a mark the range starts or ends */
  const choicesOf = (leadMs: number): [number, string][] => [
    ...all.marks.map(({ at, text }): [number, string] => [secondOf(at - leadMs), `${span(sinceStart(at))} ${text}`]),
    ...(all.displayed === undefined ? [] : [[secondOf(all.displayed), t.displayed] satisfies [number, string]]),
  ];
  const starts: [number, string][] = [[0, t.start], ...choicesOf(LEAD_MS)];
  const ends: [number, string][] = [...choicesOf(0), [length, t.end]];

  let format = $state(untrack(() => request.format));
  // Nothing but the lab's own start precedes the first command or fault.
  let first = $state(Math.min(length - 1, secondOf((all.marks[0]?.at ?? 0) - LEAD_MS)));
  let last = $state(length);
  let note = $state(untrack(() => rewind.facts?.note ?? ""));
  let withoutSecrets = $state(true);
  let withoutTerminals = $state(holdsBackup);
  let withoutKeys = $state(holdsBackup);
  let withoutValues = $state(holdsBackup);
  let failure = $state("");
  /** The finished share of the saving; null before it begins. */
  let share = $state<number | null>(null);
  const closing = new AbortController();
  onDestroy(() => closing.abort());
  const keepsSecrets = $derived(format === "recording" && !withoutSecrets);
  const range = $derived({
    from: time.after(all.from, first * 1000),
    to: Math.min(all.to, time.after(all.from, last * 1000)),
  });

  function setFirst(second: number): void {
    first = Math.min(second, length - 1);
    last = Math.max(last, first + 1);
  }

  function setLast(second: number): void {
    last = Math.max(second, 1);
    first = Math.min(first, last - 1);
  }

  async function save(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    failure = "";
    const leftOut: Omission[] = [
      ...(withoutTerminals || withoutKeys ? (["terminals"] as const) : []),
      ...(withoutKeys ? (["keys"] as const) : []),
      ...(withoutValues ? (["values"] as const) : []),
    ];
    const { make, extension } = FORMATS[format];
    const name = fileName(rewind.facts?.lab ?? lab.present?.lab.name ?? "", range.from, extension);
    share = 0;
    try {
      const wanted = { ...range, note: note.trim(), leftOut };
      const blob = await rewind.makeFile(keepsSecrets ? makeRecordingFileWithSecrets : make, wanted, (done, all) => {
        closing.signal.throwIfAborted();
        share = done / all;
      });
      closing.signal.throwIfAborted();
      screen.notice(download(blob, name), "plain");
      onclose();
    } catch (error) {
      failure = error instanceof Error ? error.message : String(error);
    } finally {
      share = null;
    }
  }
</script>

<Dialog title={t.title} wide {onclose}>
  <form onsubmit={save}>
    <div class="group format">
      <Segments
        label={t.format}
        choices={[
          ["replay", t.formats.replay],
          ["recording", t.formats.recording],
        ]}
        value={format}
        onchange={(one) => (format = one)}
      />
      <p class="small muted">{t.purposes[format]}</p>
    </div>
    <div class="group">
      <RangeEnd label={t.from} {length} value={first} choices={starts} onchange={setFirst} />
      <RangeEnd label={t.to} {length} value={last} choices={ends} onchange={setLast} />
      <p class="small muted" data-testid="save-span">
        {t.length(span((last - first) * 1000), clock(range.from), clock(range.to))}
      </p>
    </div>
    <label>
      {t.note}<textarea
        class="field"
        rows="2"
        maxlength={NOTE_CHARS_MAX}
        bind:value={note}
        data-testid="recording-note"
      ></textarea>
    </label>
    <fieldset>
      <legend>{t.leaveOut}</legend>
      {#if format === "recording"}
        <label class="check">
          <input type="checkbox" bind:checked={withoutSecrets} data-testid="leave-secrets" /><span>
            {t.leaveSecrets}
          </span>
        </label>
      {/if}
      <label class="check">
        <input type="checkbox" bind:checked={withoutTerminals} data-testid="leave-terminals" /><span>
          {t.leaveTerminals}
        </span>
      </label>
      {#if format === "recording"}
        <label class="check">
          <input type="checkbox" bind:checked={withoutValues} data-testid="leave-values" /><span>{t.leaveValues}</span>
        </label>
      {/if}
      <label class="check">
        <input type="checkbox" bind:checked={withoutKeys} data-testid="leave-keys" /><span>{t.leaveKeys}</span>
      </label>
    </fieldset>
    {#if holdsBackup}<p class="small warn">{text.labs.backupCopy.recording}</p>{/if}
    <div class="group small muted" data-testid="save-contents">
      {#each t.contents[format] as [name, contents] (name)}
        <p><b class="strong plain">{name}:</b> {contents}</p>
      {/each}
    </div>
    <DialogFooter oncancel={onclose}>
      <button class="btn main" disabled={share !== null} data-testid="recording-go">{t.save}</button>
      <p class="status grow small {failure === '' ? 'muted' : 'bad'}" role="status">
        {share === null ? failure : t.saving(share)}
      </p>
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
  }
  .group {
    display: grid;
    gap: var(--s1);
  }
  .format {
    justify-items: start;
  }
  .status {
    order: -1;
    align-self: center;
  }
  .field {
    color: var(--ink);
    font-family: inherit;
  }
  fieldset {
    border: 0;
    padding: 0;
    display: grid;
    gap: var(--s1);
    font-size: var(--t-small);
    color: var(--ink-2);
  }
  legend {
    padding: 0 0 var(--s1);
  }
  .check {
    display: flex;
    align-items: baseline;
    gap: var(--s2);
    color: var(--ink);
  }
  .check input {
    flex: none;
    translate: 0 2px;
    accent-color: var(--accent-fill);
  }
  p {
    overflow-wrap: anywhere;
  }
</style>
