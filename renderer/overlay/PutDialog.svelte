<!-- Writes a key through the leader. -->
<script lang="ts">
  import { untrack } from "svelte";
  import { base64OfText, printableKey } from "../derive/bytes.ts";
  import Dialog from "../parts/Dialog.svelte";
  import { useApp } from "../state/app.svelte.ts";
  import type { DialogRequest } from "../state/screen.svelte.ts";
  import { text } from "../text/index.ts";
  import DialogFooter from "../parts/DialogFooter.svelte";
  import { Attempt } from "../state/attempt.svelte.ts";

  const { request, onclose }: { request: Extract<DialogRequest, { kind: "put" }>; onclose: () => void } = $props();
  const { lab, screen } = useApp();
  const t = text.keys;
  let key = $state(untrack(() => printableKey(request.key)));
  let value = $state(untrack(() => request.value));
  const attempt = new Attempt();

  async function put(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    if (key === "") {
      attempt.failure = t.missingKey;
      return;
    }
    await attempt.run(async () => {
      // The field shows a binary key with escapes, so an edit must use the original bytes.
      const name = request.editing ? request.key : base64OfText(key);
      await lab.call("keys.put", { key: name, value: base64OfText(value) });
      screen.selection = { kind: "key", key: name };
      onclose();
    });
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
    <p class="small {attempt.failure === '' ? 'muted' : 'bad'}" role="status">
      {attempt.failure === "" ? (request.binary ? t.binaryEdit : t.putHint) : attempt.failure}
    </p>
    <DialogFooter oncancel={onclose}>
      <button class="btn main" disabled={attempt.busy || !lab.connected} data-testid="put-go">{t.putGo}</button>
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
  .field {
    color: var(--ink);
  }
</style>
