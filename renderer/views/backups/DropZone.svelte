<!-- The view without a backup: how to open one, which forms are read, and what the view does with it. -->
<script lang="ts">
  import Icon from "../../parts/Icon.svelte";
  import { useApp } from "../../state/app.svelte.ts";
  import { backupsText } from "../../text/backups.ts";
  import { diagnosisText } from "../../text/diagnosis.ts";
  import { DiagnosisStore } from "./diagnosis/store.svelte.ts";
  import DropArea from "./DropArea.svelte";
  import Prose from "./Prose.svelte";
  import { BackupsStore } from "./store.svelte.ts";

  const app = useApp();
  const { lab } = app;
  const backups = app.feature(BackupsStore);
  const diagnosis = app.feature(DiagnosisStore);
  const t = backupsText.empty;
  const desktop = window.quorumLab !== undefined;
</script>

<div class="page scroll">
  <div class="content">
    <DropArea icon="backups" title={t.title} hint={t.forms(desktop)} privacy={t.privacy(desktop)}>
      <button class="btn main" data-testid="backup-choose" disabled={!lab.online} onclick={() => void backups.choose()}>
        {backupsText.choose}
      </button>
    </DropArea>
    <ul>
      {#each t.uses as [icon, title, about] (title)}
        <li>
          <span class="accent"><Icon name={icon} /></span>
          <h3>{title}</h3>
          <p class="small muted">{about}</p>
        </li>
      {/each}
    </ul>
    <div class="outage">
      <div class="grow">
        <h2>{diagnosisText.invitation.title}</h2>
        <p class="small muted"><Prose text={diagnosisText.invitation.hint} /></p>
      </div>
      <button class="btn" data-testid="diagnosis-show" onclick={() => diagnosis.show()}>{diagnosisText.open}</button>
    </div>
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
    width: min(1000px, 100%);
    margin: auto;
    padding: var(--s4) var(--s6) var(--s8);
  }
  .outage {
    display: flex;
    align-items: center;
    gap: var(--s4);
    padding: var(--s3) var(--s4);
    border: 1px solid var(--line);
    border-radius: 10px;
    background: var(--surface);
  }
  .btn {
    margin-block: var(--s1);
  }
  ul {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(164px, 1fr));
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
