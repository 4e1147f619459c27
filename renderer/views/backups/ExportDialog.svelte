<!-- Exports objects as YAML for kubectl apply, after a preview of what the file will and will not contain. -->
<script lang="ts">
  import { untrack } from "svelte";
  import type { BackupSelection, OpenBackup } from "../../../core/contract/backup-commands.ts";
  import type { ExtractReport } from "../../../core/contract/backups.ts";
  import Dialog from "../../parts/Dialog.svelte";
  import DialogFooter from "../../parts/DialogFooter.svelte";
  import Segments from "../../parts/Segments.svelte";
  import { download } from "../../rewind/save.ts";
  import { lab, screen } from "../../state/app.ts";
  import { backupsText } from "../../text/backups.ts";
  import ExportPreview from "./ExportPreview.svelte";
  import type { Inspection } from "./inspection.svelte.ts";
  import Pending from "./Pending.svelte";
  import { Query } from "./query.svelte.ts";
  import { exportedText } from "./report-text.ts";
  import { backups } from "./store.svelte.ts";

  const { backup, inspection, onclose }: { backup: OpenBackup; inspection: Inspection; onclose: () => void } = $props();
  const t = backupsText.export;
  type Scope = "keys" | "search" | "namespace";

  // The dialog is modal, so the search and the selection cannot change while it is open.
  const { id, search, opened, selected, matches, size } = untrack(() => inspection);
  const row = opened?.row;
  const keys = selected.size > 0 ? [...selected] : row === undefined ? [] : [row.key];
  const matching = matches.value?.total ?? 0;
  const namespaces = $derived(size.value?.namespaces.toSorted((a, b) => (a.name < b.name ? -1 : 1)) ?? []);
  const scopes: (readonly [Scope, string])[] = [
    ...(keys.length > 0 ? [["keys", t.selected(keys.length)] as const] : []),
    ["search", t.matches(matching)],
    ["namespace", t.namespace],
  ];

  function initialScope(): Scope {
    if (selected.size > 0) return "keys";
    if (row !== undefined) return row.resource === "namespaces" ? "namespace" : "keys";
    return search.text === "" && search.kind === "" && search.show !== "deleted" ? "namespace" : "search";
  }

  let scope = $state(initialScope());
  let namespace = $state((row?.resource === "namespaces" ? row.name : row?.namespace) || (search.namespace ?? ""));
  let secrets = $state(false);
  const query = new Query<ExtractReport>();
  const secretsLeftOut = $derived(query.value?.leftOut.filter(({ resource }) => resource === "secrets").length ?? 0);
  const selection = $derived.by((): BackupSelection | null => {
    if (scope === "namespace") return namespace === "" ? null : { namespace };
    return scope === "keys" ? { keys } : { search };
  });

  function extract(): void {
    if (selection === null) return;
    const args = { id, selection, secrets };
    void query.run(async () => (await lab.call("backups.extract", args)).report);
  }

  $effect(() => {
    void [selection, secrets];
    untrack(extract);
    return () => {
      if (query.busy) backups.cancel(id);
      query.clear();
    };
  });

  function save(event: SubmitEvent): void {
    event.preventDefault();
    if (query.value === null) return;
    const one = scope === "keys" && keys.length === 1 && keys[0] === row?.key;
    const subject = scope === "namespace" ? namespace : one ? row!.name : `${backup.name.split(".")[0]}-objects`;
    const name = `${
      subject
        .replace(/[^\w.-]+/g, "-")
        .replace(/^[.-]+/, "")
        .slice(0, 100) || "objects"
    }.yaml`;
    download(new Blob([exportedText(query.value)], { type: "application/yaml" }), name);
    screen.notice(t.saved(name), "plain");
    onclose();
  }
</script>

<Dialog title={t.title} broad {onclose}>
  <form onsubmit={save} data-testid="backup-export-dialog">
    <div class="options">
      <Segments label={t.scope} choices={scopes} value={scope} onchange={(one) => (scope = one)} />
      {#if scope === "namespace"}
        <select class="field" aria-label={backupsText.objects.namespace} bind:value={namespace}>
          <option value="" disabled>{t.chooseNamespace}</option>
          {#if namespace !== "" && !namespaces.some(({ name }) => name === namespace)}<option>{namespace}</option>{/if}
          {#each namespaces as { name, keys } (name)}
            <option value={name}>{keys === 0 ? t.deletedNamespace(name) : name}</option>
          {/each}
        </select>
      {/if}
      <span class="grow"></span>
      <label class="small"><input type="checkbox" bind:checked={secrets} />{t.secrets}</label>
    </div>
    <div class="preview">
      {#if selection === null}<p class="muted">{t.namespaceHint}</p>
      {:else if query.value === null}<Pending {query} title={t.running} ids={[id]} onretry={extract} />
      {:else}<ExportPreview report={query.value} />{/if}
    </div>
    <p class="small {secrets || secretsLeftOut > 0 ? 'warn' : 'muted'}" role="status">
      {secrets ? t.secretsWarning : secretsLeftOut > 0 ? t.secretsLeftOut(secretsLeftOut) : t.hint}
    </p>
    <DialogFooter oncancel={onclose}>
      <button class="btn main" disabled={!query.value?.objects.length} data-testid="backup-save">{t.save}</button>
    </DialogFooter>
  </form>
</Dialog>

<style>
  form {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--s3);
    min-width: 0;
  }
  .options,
  label {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--s2);
  }
  select {
    width: 220px;
    text-overflow: ellipsis;
  }
  input {
    accent-color: var(--accent-fill);
  }
  /* A fixed height keeps the controls in place while the preview changes. */
  .preview {
    display: flex;
    height: clamp(200px, 100vh - 340px, 400px);
    border: 1px solid var(--line);
    border-radius: var(--radius);
    background: var(--sunken);
  }
  .preview p {
    margin: auto;
  }
</style>
