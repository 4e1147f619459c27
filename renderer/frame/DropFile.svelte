<!-- Opens a saved lab, backups, logs, a recording, a class or results that are dropped here. The browser never opens them. -->
<script lang="ts">
  import { isSavedLabName } from "../../core/contract/labs/state.ts";
  import { isClassFile } from "../classroom/show.ts";
  import { useApp } from "../state/app.svelte.ts";
  import { classText } from "../text/classroom.ts";
  import { text } from "../text/index.ts";
  import { LearnStore } from "../views/learn/store.svelte.ts";

  const app = useApp();
  const { preferences, rewind, screen } = app;
  const learn = app.feature(LearnStore);

  /** Outside the Your cluster view, only the name shows that a file is meant for it. */
  const BACKUP_NAME = /\.(db|etcd|zip|tar|tgz|zst|log|txt)(\.gz)?$|snapshot|backup/i;
  const inBackups = $derived(preferences.get("view") === "backups");
  const inClass = $derived(preferences.get("view") === "learn" && learn.tab === "class");
  const t = $derived(inBackups ? text.drop.backup : inClass ? classText.drop : text.drop.any);
  let over = $state(0);

  const hasFiles = (event: DragEvent): boolean => event.dataTransfer?.types.includes("Files") === true;

  function dropOnBackups(files: readonly File[], entries: readonly (FileSystemEntry | null)[]): void {
    import("../views/backups/drop.ts").then(
      ({ takeDropped }) => takeDropped(app, files, entries),
      () => screen.notice(text.later.missing),
    );
  }

  /** On the Class tab any other file is taken for results, so that it is named if it cannot be read. */
  function isForClass(file: File): boolean {
    if (isClassFile(file)) return true;
    return inClass ? !/\.(qrec|db)$/.test(file.name) : !inBackups && /\.json$/i.test(file.name);
  }

  function dropOnClass(files: readonly File[]): void {
    if (document.querySelector("dialog[open]") !== null) return screen.notice(classText.drop.dialogOpen, "plain");
    import("../classroom/drop.ts").then(
      ({ takeDropped }) => takeDropped(app, files),
      () => screen.notice(text.later.missing),
    );
  }

  function dropSavedLab(file: File): void {
    if (screen.dialog?.kind !== "labs" && document.querySelector("dialog[open]") !== null)
      screen.notice(text.drop.dialogOpen, "plain");
    else screen.dialog = { kind: "labs", page: { name: "import", file } };
  }

  function ondrop(event: DragEvent): void {
    if (!hasFiles(event)) return;
    event.preventDefault();
    over = 0;
    const files = [...(event.dataTransfer?.files ?? [])];
    const [file] = files;
    if (file === undefined) return;
    const isImporting = screen.dialog?.kind === "labs" && screen.dialog.page.name === "import";
    if (isImporting || isSavedLabName(file.name)) return dropSavedLab(file);
    if (preferences.alone !== null ? inClass : files.some(isForClass)) return dropOnClass(files);
    // The entries are available only during the event.
    const entries = [...event.dataTransfer!.items]
      .filter(({ kind }) => kind === "file")
      .map((item) => item.webkitGetAsEntry());
    const named = preferences.alone === null && (BACKUP_NAME.test(file.name) || entries[0]?.isDirectory === true);
    if (file.name.endsWith(".qrec") || !(inBackups || named)) void rewind.open(file);
    else if (document.querySelector("dialog[open]") !== null) screen.notice(text.drop.dialogOpen, "plain");
    else dropOnBackups(files, entries);
  }
</script>

<svelte:window
  ondragenter={(event) => hasFiles(event) && (event.preventDefault(), (over += 1))}
  ondragleave={(event) => hasFiles(event) && (over = Math.max(0, over - 1))}
  ondragover={(event) => hasFiles(event) && event.preventDefault()}
  {ondrop}
/>

{#if over > 0}
  <div class="drop" role="status" data-testid="drop">
    <div>
      <p class="strong">{t.title}</p>
      <p class="muted small">{t.hint}</p>
    </div>
  </div>
{/if}

<style>
  .drop {
    position: fixed;
    inset: 0;
    z-index: 40;
    display: grid;
    place-items: center;
    background: var(--shade);
    pointer-events: none;
  }
  .drop div {
    padding: var(--s6) var(--s8);
    background: var(--raised);
    border: 2px dashed var(--accent);
    border-radius: 10px;
    text-align: center;
    box-shadow: var(--shadow);
  }
  p {
    font-size: var(--t-title);
  }
  p.small {
    font-size: var(--t-small);
  }
</style>
