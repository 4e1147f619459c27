<!-- Saves part of the recording to a file that can be shared. -->
<script lang="ts">
  import { untrack } from "svelte";
  import type { Omission } from "../../core/contract/recording.ts";
  import { NOTE_CHARS_MAX } from "../../core/contract/recording.ts";
  import { clock, size, span } from "../derive/format.ts";
  import Dialog from "../parts/Dialog.svelte";
  import Segments from "../parts/Segments.svelte";
  import { download, fileName } from "../rewind/save.ts";
  import { lab, rewind, screen } from "../state/app.ts";
  import { text } from "../text/index.ts";
  import DialogFooter from "../parts/DialogFooter.svelte";

  const { onclose }: { onclose: () => void } = $props();
  const t = text.rewind;
  const AROUND_MS = 15_000;
  type Part = "whole" | "five" | "one" | "around";

  // Fixed when the dialog opens, so that the saved range is the one that the user chose.
  const all = untrack(() => ({ from: rewind.from, to: rewind.to }));
  const shown = untrack(() => lab.past?.at ?? null);
  const minutes = (count: number): { from: number; to: number } => ({
    from: Math.max(all.from, all.to - count * 60_000),
    to: all.to,
  });
  const parts: Readonly<Record<Part, { from: number; to: number }>> = {
    whole: all,
    five: minutes(5),
    one: minutes(1),
    around: {
      from: Math.max(all.from, (shown ?? all.to) - AROUND_MS),
      to: Math.min(all.to, (shown ?? all.to) + AROUND_MS),
    },
  };
  const choices: readonly (readonly [Part, string])[] = [
    ["whole", t.whole],
    ...(all.to - all.from > 5 * 60_000 ? [["five", t.lastFive] as const] : []),
    ...(all.to - all.from > 60_000 ? [["one", t.lastOne] as const] : []),
    ...(shown === null ? [] : [["around", `${t.around} ${clock(shown)}`] as const]),
  ];

  const holdsBackup = untrack(() => lab.present?.lab.rehearsal === true);

  let part = $state<Part>("whole");
  let note = $state("");
  let withoutTerminals = $state(holdsBackup);
  let withoutKeys = $state(holdsBackup);
  let withoutValues = $state(holdsBackup);
  let failure = $state("");
  const chosen = $derived(parts[part]);

  async function save(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    failure = "";
    const leftOut: Omission[] = [
      ...(withoutTerminals || withoutKeys ? (["terminals"] as const) : []),
      ...(withoutKeys ? (["keys"] as const) : []),
      ...(withoutValues ? (["values"] as const) : []),
    ];
    try {
      const blob = await rewind.makeFile({ ...chosen, note: note.trim(), leftOut });
      const name = fileName(rewind.facts?.lab ?? lab.present?.lab.name ?? "", chosen.from);
      download(blob, name);
      screen.notice(`${t.saved(name)} ${size(blob.size)}`, "plain");
      onclose();
    } catch (error) {
      failure = error instanceof Error ? error.message : String(error);
    }
  }
</script>

<Dialog title={t.saveTitle} wide {onclose}>
  <form onsubmit={save}>
    <div class="line">
      <span class="label">{t.span}</span>
      <Segments label={t.span} {choices} value={part} onchange={(one) => (part = one)} />
      <span class="mono small muted" data-testid="save-span">
        {t.length(span(chosen.to - chosen.from), clock(chosen.from), clock(chosen.to))}
      </span>
    </div>
    <label>
      {t.noteLabel}<textarea
        class="field"
        rows="2"
        maxlength={NOTE_CHARS_MAX}
        bind:value={note}
        data-testid="recording-note"></textarea>
    </label>
    <fieldset>
      <legend>{t.leaveOut}</legend>
      <label class="check">
        <input type="checkbox" bind:checked={withoutTerminals} data-testid="leave-terminals" /><span>
          {t.leaveTerminals}
        </span>
      </label>
      <label class="check">
        <input type="checkbox" bind:checked={withoutValues} data-testid="leave-values" /><span>{t.leaveValues}</span>
      </label>
      <label class="check">
        <input type="checkbox" bind:checked={withoutKeys} data-testid="leave-keys" /><span>{t.leaveKeys}</span>
      </label>
    </fieldset>
    {#if holdsBackup}<p class="small warn">{text.labs.backupCopy.recording}</p>{/if}
    <p class="small {failure === '' ? 'muted' : 'bad'}" role="status">
      {#if failure !== ""}{failure}{:else if rewind.saving !== null}{t.saving(
          rewind.saving.done,
          rewind.saving.all,
        )}{:else}{t.privacy}{/if}
    </p>
    <DialogFooter oncancel={onclose}>
      <button class="btn main" disabled={rewind.saving !== null} data-testid="recording-go">{t.saveGo}</button>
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
  .line {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--s1) var(--s3);
  }
  .label {
    font-size: var(--t-small);
    color: var(--ink-2);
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
