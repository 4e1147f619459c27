<!-- Writes a key through the leader. It keeps the key's lease, and asks before it replaces a value that was not displayed. -->
<script lang="ts">
  import { untrack } from "svelte";
  import type { KeyDetail } from "../../core/contract/keys/state.ts";
  import { base64OfText, printableKey } from "../derive/bytes.ts";
  import { editableOf, valueOf } from "../derive/editable-value.ts";
  import Dialog from "../parts/Dialog.svelte";
  import { useApp } from "../state/app.svelte.ts";
  import type { DialogRequest } from "../state/screen.svelte.ts";
  import { text } from "../text/index.ts";
  import DialogFooter from "../parts/DialogFooter.svelte";
  import { Attempt } from "../state/attempt.svelte.ts";

  const { request, onclose }: { request: Extract<DialogRequest, { kind: "put" }>; onclose: () => void } = $props();
  const { lab, screen } = useApp();
  const t = text.keys;
  const { key: editedKey, found } = untrack(() => request);
  const isEdit = editedKey !== "";
  const { text: original, encoding } = editableOf(found?.value ?? "");
  let key = $state(printableKey(editedKey));
  let value = $state(original);
  /** What etcd has instead of `found`; undefined until a put has met a difference. */
  let other = $state.raw<KeyDetail | null | undefined>(undefined);
  const attempt = new Attempt();
  const lease = $derived((other === undefined ? found : other)?.lease ?? "0");
  const hint = $derived(
    [t.encodings[encoding], lease === "0" || lease === "" ? "" : t.keepsLease(lease)].join(" ").trim() || t.putHint,
  );

  /** @param expected the key as the user has seen it */
  async function put(expected: KeyDetail | null): Promise<void> {
    const bytes = valueOf({ text: value, encoding });
    if (key === "" || bytes === undefined) {
      attempt.failure = key === "" ? t.missingKey : t.badEscape;
      return;
    }
    await attempt.run(async () => {
      // The field shows a binary key with escapes, so an edit must use the original bytes.
      const name = isEdit ? editedKey : base64OfText(key);
      const { found: current } = await lab.call("keys.get", { key: name, revision: 0 });
      if (current?.value !== expected?.value) {
        other = current;
        return;
      }
      await lab.call("keys.put", { key: name, value: bytes, ...(current && { modRevision: current.modRevision }) });
      screen.selection = { kind: "key", key: name };
      onclose();
    });
  }
</script>

<Dialog title={isEdit ? t.editTitle : t.putTitle} wide {onclose}>
  <form onsubmit={(event) => (event.preventDefault(), void put(found))}>
    <label>
      {t.keyLabel}<input
        class="field mono"
        bind:value={key}
        oninput={() => (other = undefined)}
        readonly={isEdit}
        autocomplete="off"
        spellcheck="false"
        data-testid="put-key"
      />
    </label>
    <label>
      {t.valueLabel}<textarea class="field" rows="8" bind:value spellcheck="false" data-testid="put-value"></textarea>
    </label>
    <p class="small {attempt.failure === '' ? 'muted' : 'bad'}" role="status">
      {attempt.failure || hint}
    </p>
    {#if other !== undefined}
      <div class="conflict" role="alert" data-testid="put-conflict">
        <p class="small warn">
          {other === null ? t.deletedMeanwhile : found === null ? t.exists : t.changed(other.modRevision)}
        </p>
        {#if other !== null}
          <textarea
            class="field"
            rows="3"
            readonly
            aria-label={t.currentValue}
            value={editableOf(other.value).text}
          ></textarea>
        {/if}
        <!-- Not in the footer, where a double click on Put would reach it. -->
        <button
          type="button"
          class="btn danger"
          aria-disabled={attempt.busy}
          disabled={!lab.connected}
          onclick={() => void put(other ?? null)}
        >
          {other === null ? t.createAgain : t.replace}
        </button>
      </div>
    {/if}
    <DialogFooter oncancel={onclose}>
      <!-- A disabled button would lose the focus. -->
      <button class="btn main" aria-disabled={attempt.busy} disabled={!lab.connected} data-testid="put-go">
        {t.putGo}
      </button>
    </DialogFooter>
  </form>
</Dialog>

<style>
  form,
  label {
    display: grid;
    gap: var(--s1);
  }
  form {
    gap: var(--s3);
  }
  label {
    font-size: var(--t-small);
    color: var(--ink-2);
  }
  .conflict {
    display: grid;
    gap: var(--s2);
  }
  .conflict .btn {
    justify-self: start;
  }
  .field {
    color: var(--ink);
  }
</style>
