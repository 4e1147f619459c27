<!-- The inputs that replace a rehearsal's assumptions. -->
<script lang="ts">
  import { untrack } from "svelte";
  import {
    CONFIG_FILE_BYTES_MAX,
    CONFIG_FILES_MAX,
    type RehearsalSettings,
  } from "../../../../core/contract/rehearsal/commands.ts";
  import { DISTRIBUTION_NAMES, DISTRIBUTIONS } from "../../../../core/contract/diagnosis/distributions.ts";
  import Dialog from "../../../parts/Dialog.svelte";
  import DialogFooter from "../../../parts/DialogFooter.svelte";
  import Icon from "../../../parts/Icon.svelte";
  import { Attempt } from "../../../state/attempt.svelte.ts";
  import { rehearsalText } from "../../../text/rehearsal.ts";
  import { capitalized } from "../../../text/wording.ts";
  import type { RehearsalState } from "./rehearsal.svelte.ts";

  interface Props {
    readonly rehearsal: RehearsalState;
    readonly initial: RehearsalSettings;
    readonly onclose: () => void;
  }
  const { rehearsal, initial, onclose }: Props = $props();
  const t = rehearsalText.settings;
  const attempt = new Attempt();
  const settings = $state({ ...untrack(() => initial) });
  let overrideLines = $state(untrack(() => settings.overrides ?? []).join("\n"));
  let picker: HTMLInputElement;
  let addButton: HTMLButtonElement;

  function remove(name: string): void {
    settings.configFiles = settings.configFiles.filter((file) => file.name !== name);
  }

  async function addFiles(): Promise<void> {
    const files = [...(picker.files ?? [])];
    picker.value = "";
    for (const file of files) {
      if (file.size > CONFIG_FILE_BYTES_MAX) throw new Error(t.tooLarge(file.name));
      const bytes = new Uint8Array(await file.arrayBuffer());
      const content = btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(""));
      remove(file.name);
      if (settings.configFiles.length === CONFIG_FILES_MAX) throw new Error(t.tooMany(CONFIG_FILES_MAX));
      settings.configFiles = [...settings.configFiles, { name: file.name, content }];
    }
  }

  async function apply(): Promise<void> {
    const { namespace, etcdDirectory, ...rest } = $state.snapshot(settings);
    const overrides = overrideLines.split("\n").flatMap((line) => line.trim().replace(/^--set\s+/, "") || []);
    await rehearsal.plan({ ...rest, overrides, namespace: namespace.trim(), etcdDirectory: etcdDirectory.trim() });
    onclose();
  }
</script>

<Dialog title={t.title} wide {onclose}>
  <form onsubmit={(event) => (event.preventDefault(), void attempt.run(apply))}>
    <div class="files">
      <h3>{t.files}</h3>
      <button type="button" class="btn" bind:this={addButton} onclick={() => picker.click()}>{t.addFiles}</button>
      <input
        type="file"
        multiple
        hidden
        bind:this={picker}
        data-testid="rehearsal-files"
        onchange={() => void attempt.run(addFiles)}
      />
      <p class="small muted">{t.filesHint}</p>
      {#each settings.configFiles as { name } (name)}
        <span class="mono small">{name}</span>
        <button
          type="button"
          class="btn quiet icon"
          aria-label={t.remove(name)}
          onclick={() => (remove(name), addButton.focus())}
        >
          <Icon name="close" size={12} />
        </button>
      {/each}
    </div>
    <div class="fields small">
      <label>
        {t.distribution}
        <select class="field" bind:value={settings.distribution}>
          <option value="">{t.detect}</option>
          {#each DISTRIBUTIONS as name (name)}<option value={name}>{DISTRIBUTION_NAMES[name]}</option>{/each}
        </select>
      </label>
      <label>
        {t.namespace}
        <input class="field" bind:value={settings.namespace} placeholder={t.anyNamespace} spellcheck="false" />
      </label>
      <label class="whole">
        {t.etcd}
        <input class="field" bind:value={settings.etcdDirectory} placeholder={t.builtIn} spellcheck="false" />
      </label>
      <label class="whole">
        {t.overrides}
        <textarea
          class="field mono"
          rows="3"
          bind:value={overrideLines}
          placeholder={t.overridesExample}
          spellcheck="false"
          data-testid="rehearsal-overrides"
        ></textarea>
        <span class="muted">{t.overridesHint}</span>
      </label>
    </div>
    <p class="small {attempt.failure === '' ? 'muted' : 'bad'}" role="status">
      {capitalized(attempt.failure) || t.kept}
    </p>
    <DialogFooter oncancel={onclose}>
      <button class="btn main" aria-disabled={attempt.busy} data-testid="rehearsal-apply">{t.apply}</button>
    </DialogFooter>
  </form>
</Dialog>

<style>
  form {
    display: grid;
    gap: var(--s3);
    overflow-wrap: anywhere;
  }
  .files {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    align-items: center;
    gap: var(--s1) var(--s3);
  }
  .files button {
    justify-self: end;
  }
  .fields {
    display: grid;
    grid-template-columns: 1fr 1fr;
    gap: var(--s3);
  }
  .files p,
  .whole {
    grid-column: 1 / -1;
  }
  label {
    display: grid;
    gap: var(--s1);
    color: var(--ink-2);
  }
  .field {
    color: var(--ink);
    width: 100%;
  }
  textarea {
    height: auto;
    padding-block: var(--s1);
    resize: vertical;
  }
  [aria-disabled="true"] {
    opacity: 0.55;
  }
</style>
