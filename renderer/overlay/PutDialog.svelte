<!-- Writes a key through the leader. -->
<script lang="ts">
  import { untrack } from "svelte";
  import { base64OfText } from "../derive/bytes.ts";
  import Dialog from "../parts/Dialog.svelte";
  import { lab, screen } from "../state/app.ts";
  import type { DialogRequest } from "../state/screen.svelte.ts";
  import { text } from "../text/index.ts";

  const { request, onclose }: { request: Extract<DialogRequest, { kind: "put" }>; onclose: () => void } = $props();
  const t = text.keys;
  let key = $state(untrack(() => request.key));
  let value = $state(untrack(() => request.value));
  let failure = $state("");
  let underWay = $state(false);

  async function put(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    if (key === "") {
      failure = t.missingKey;
      return;
    }
    underWay = true;
    try {
      const name = base64OfText(key);
      await lab.call("keys.put", { key: name, value: base64OfText(value) });
      screen.selection = { kind: "key", key: name };
      onclose();
    } catch (error) {
      failure = error instanceof Error ? error.message : String(error);
    } finally {
      underWay = false;
    }
  }
</script>

<Dialog title={request.editing ? t.editTitle : t.putTitle} wide {onclose}>
  <form onsubmit={put}>
    <label>
      {t.keyLabel}<input
        class="field mono"
        bind:value={key}
        readonly={request.editing}
        autocomplete="off"
        spellcheck="false"
        data-testid="put-key"
      />
    </label>
    <label>
      {t.valueLabel}<textarea class="field" rows="8" bind:value spellcheck="false" data-testid="put-value"></textarea>
    </label>
    <p class="small {failure === '' ? 'muted' : 'bad'}" role="status">
      {failure === "" ? (request.binary ? t.binaryEdit : t.putHint) : failure}
    </p>
    <footer>
      <button type="button" class="btn" onclick={onclose}>{text.dialog.cancel}</button>
      <button class="btn main" disabled={underWay || !lab.connected} data-testid="put-go">{t.putGo}</button>
    </footer>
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
  .field {
    color: var(--ink);
  }
  footer {
    display: flex;
    justify-content: flex-end;
    gap: var(--s2);
  }
</style>
