<!-- The view without a backup: how to open one, which forms are read, and what the view does with it. -->
<script lang="ts">
  import Icon from "../../parts/Icon.svelte";
  import { lab } from "../../state/app.ts";
  import { backupsText } from "../../text/backups.ts";
  import { backups } from "./store.svelte.ts";

  const t = backupsText.empty;
</script>

<div class="page scroll">
  <div class="content">
    <div class="zone">
      <span class="accent"><Icon name="backups" size={36} /></span>
      <h2>{t.title}</h2>
      <p class="muted">{t.forms(window.quorumLab !== undefined)}</p>
      <button class="btn main" data-testid="backup-choose" disabled={!lab.online} onclick={() => void backups.choose()}>
        {backupsText.choose}
      </button>
      <p class="small faint">{t.privacy(window.quorumLab !== undefined)}</p>
    </div>
    <ul>
      {#each t.uses as [icon, title, about] (title)}
        <li>
          <span class="accent"><Icon name={icon} /></span>
          <h3>{title}</h3>
          <p class="small muted">{about}</p>
        </li>
      {/each}
    </ul>
    <p class="small faint terminal">{t.terminal} <code>{backupsText.command}</code></p>
  </div>
</div>

<style>
  .page {
    flex: 1;
    display: flex;
  }
  .content {
    display: grid;
    gap: var(--s6);
    width: min(820px, 100%);
    margin: auto;
    padding: var(--s4) var(--s6) var(--s8);
  }
  .zone {
    display: grid;
    justify-items: center;
    gap: var(--s3);
    padding: 48px var(--s6);
    border: 2px dashed var(--line-strong);
    border-radius: 10px;
    background: var(--surface);
    text-align: center;
  }
  .zone p {
    max-width: 520px;
  }
  h2 {
    font-size: var(--t-figure);
    line-height: 28px;
  }
  .btn {
    margin-block: var(--s1);
  }
  ul {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(170px, 1fr));
    gap: var(--s4);
  }
  li {
    display: grid;
    grid-template-columns: 16px minmax(0, 1fr);
    align-items: center;
    align-content: start;
    gap: var(--s1) var(--s2);
  }
  li p {
    grid-column: 2;
  }
  .terminal {
    text-align: center;
  }
</style>
