<!-- Supplies the encryption configuration and the K3s or RKE2 token of a backup. -->
<script lang="ts">
  import { decodeText } from "../../../core/base/platform/decode-text.ts";
  import type { OpenBackup } from "../../../core/contract/backups/state.ts";
  import { chooseFile } from "../../parts/choose-file.ts";
  import Dialog from "../../parts/Dialog.svelte";
  import { useApp } from "../../state/app.svelte.ts";
  import { Attempt } from "../../state/attempt.svelte.ts";
  import { backupsText } from "../../text/backups.ts";
  import { capitalized } from "../../text/wording.ts";
  import type { Inspection } from "./inspection.svelte.ts";
  import { BackupsStore } from "./store.svelte.ts";

  const { backup, inspection, onclose }: { backup: OpenBackup; inspection: Inspection; onclose: () => void } = $props();
  const backups = useApp().feature(BackupsStore);
  const t = backupsText.keys;
  const BYTES_MAX = 64 * 1024;
  const TONES = { error: "bad", warning: "warn", info: "plain", passed: "good", "not-checked": "warn" } as const;
  const inputs = [
    { which: "encryptionConfig", has: "hasEncryptionConfig", rule: "encryption-keys", attempt: new Attempt() },
    { which: "token", has: "hasToken", rule: "token", attempt: new Attempt() },
  ] as const;

  async function readText(file: File): Promise<string> {
    if (file.size > BYTES_MAX) throw new Error(t.tooLarge(file.name));
    const text = decodeText(new Uint8Array(await file.arrayBuffer()));
    if (text.includes("\0")) throw new Error(t.notText(file.name));
    return text;
  }

  async function choose({ which, attempt }: (typeof inputs)[number]): Promise<void> {
    const file = await chooseFile("");
    if (file === undefined) return;
    await attempt.run(async () => {
      await inspection.unlock(which, await readText(file));
      backups.comparison = null;
      await backups.refresh();
    });
  }
</script>

<Dialog title={t.title} wide {onclose}>
  {#each inputs as input (input.which)}
    {const { title, about, choose: label } = $derived(t[input.which])}
    {const report = $derived(backup[input.has] ? inspection.check.value : null)}
    {const finding = $derived(report?.findings.find(({ rule }) => rule === input.rule))}
    <div class="input">
      <h3>
        {title}
        <span role="status">
          {#if backup[input.has]}<span class="badge accent">{t.loaded}</span>{/if}
        </span>
      </h3>
      <button class="btn" aria-label={label} data-testid="backup-{input.which}" onclick={() => void choose(input)}>
        {backupsText.choose}
      </button>
      <p class="small muted">{about}</p>
      {#if input.attempt.failure !== ""}
        <p class="small bad" role="alert">{capitalized(input.attempt.failure)}</p>
      {:else if report !== null}
        <p class="small {TONES[finding?.status ?? 'info']}" role="status">{finding?.message ?? t.notNeeded}</p>
      {/if}
    </div>
  {/each}
  <p class="small muted">{t.hint}</p>
  <footer><button class="btn main" onclick={onclose}>{t.done}</button></footer>
</Dialog>

<style>
  .input {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    align-items: center;
    gap: var(--s1) var(--s3);
    padding: var(--s3);
    border: 1px solid var(--line);
    border-radius: var(--radius);
    overflow-wrap: anywhere;
  }
  .input p {
    grid-column: 1 / -1;
  }
  footer {
    display: flex;
    justify-content: flex-end;
  }
</style>
