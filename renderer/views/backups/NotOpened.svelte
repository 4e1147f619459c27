<!-- Why a file could not be opened, or what it is instead of an etcd backup. -->
<script lang="ts">
  import type { Snippet } from "svelte";
  import Icon from "../../parts/Icon.svelte";
  import { chooseFile } from "../../parts/choose-file.ts";
  import { useApp } from "../../state/app.svelte.ts";
  import { backupsText as t } from "../../text/backups.ts";
  import Prose from "./Prose.svelte";
  import { BackupsStore } from "./store.svelte.ts";

  interface Props {
    readonly name: string;
    readonly error: string;
    readonly onclose: () => void;
    /** Further buttons. */
    readonly children?: Snippet;
  }
  const { name, error, onclose, children }: Props = $props();
  const backups = useApp().feature(BackupsStore);

  async function replace(): Promise<void> {
    const second = backups.comparing;
    const file = await chooseFile("");
    if (file === undefined) return;
    onclose();
    await backups.open(file, second);
  }
</script>

<div class="page scroll">
  <div class="card" data-testid="backup-not-opened">
    <span class="warn"><Icon name="alarm" size={20} /></span>
    <div role="alert">
      <h2>{t.notOpened(name)}</h2>
      <p><Prose text={t.whyNotOpened(name, error)} /></p>
    </div>
    <p class="small muted">{t.empty.forms(window.quorumLab !== undefined)}</p>
    <div class="buttons">
      <button class="btn main" onclick={() => void replace()}>{t.chooseAnother}</button>
      {@render children?.()}
      <button class="btn" onclick={onclose}>{t.close}</button>
    </div>
  </div>
</div>

<style>
  .page {
    flex: 1;
    display: flex;
    padding: var(--s4);
  }
  .card {
    display: grid;
    grid-template-columns: 20px minmax(0, 1fr);
    gap: var(--s3);
    width: min(580px, 100%);
    margin: auto;
    padding: var(--s6);
    border: 1px solid var(--line);
    border-radius: 10px;
    background: var(--surface);
    overflow-wrap: anywhere;
  }
  .card > :not(:first-child) {
    grid-column: 2;
  }
  h2 {
    margin-bottom: var(--s2);
    font-size: var(--t-title);
  }
  .buttons {
    display: flex;
    gap: var(--s2);
  }
</style>
