<!-- The lab library: the list of labs, and a page for each operation. -->
<script lang="ts">
  import { untrack } from "svelte";
  import Dialog from "../../parts/Dialog.svelte";
  import { useApp } from "../../state/app.svelte.ts";
  import type { LabsPage } from "../../state/screen.svelte.ts";
  import { text } from "../../text/index.ts";
  import CreateLab from "./CreateLab.svelte";
  import DeleteLab from "./DeleteLab.svelte";
  import ImportLab from "./ImportLab.svelte";
  import LabList from "./LabList.svelte";
  import NameLab from "./NameLab.svelte";
  import OpenLab from "./OpenLab.svelte";
  import SaveLab from "./SaveLab.svelte";

  const { page, onclose }: { page: LabsPage; onclose: () => void } = $props();
  const { lab, labs, screen } = useApp();
  const t = text.labs;
  const REFRESH_MS = 2000;
  const about = $derived("id" in page ? labs.find(page.id) : undefined);
  const list = (): void => void (screen.dialog = { kind: "labs", page: { name: "list" } });

  // Poll for sizes, and for labs that other windows and processes have open.
  $effect(() => {
    if (!lab.online) return;
    untrack(() => document.hidden || void labs.load());
    const timer = setInterval(() => void labs.load(), REFRESH_MS);
    return () => clearInterval(timer);
  });

  const title = $derived.by(() => {
    const name = about?.name ?? "";
    switch (page.name) {
      case "list":
        return t.title;
      case "create":
        return t.create.replace("...", "");
      case "import":
        return t.importTitle;
      case "open":
        return t.openTitle(name);
      case "clone":
        return t.cloneTitle(name);
      case "rename":
        return t.renameTitle(name);
      case "save":
        return t.saveTitle(name);
      case "delete":
        return t.deleteTitle(name);
    }
  });
</script>

<!-- Recreate the dialog for each page, so that the page's first field gets the focus. -->
{#key page.name}
  <Dialog {title} broad={page.name === "list" || page.name === "create"} wide {onclose}>
    {#if page.name === "list"}
      <LabList />
    {:else if page.name === "create"}
      <CreateLab first={page.template} onback={list} />
    {:else if page.name === "import"}
      <ImportLab file={page.file} onback={list} />
    {:else if about === undefined}
      <p class="muted" role="status">{labs.failure === "" ? t.loading : labs.failure}</p>
    {:else if page.name === "open"}
      <OpenLab {about} onback={list} />
    {:else if page.name === "save"}
      <SaveLab {about} onback={list} />
    {:else if page.name === "delete"}
      <DeleteLab {about} onback={list} />
    {:else}
      <NameLab kind={page.name} {about} onback={list} />
    {/if}
  </Dialog>
{/key}
