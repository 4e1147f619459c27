<!-- The inputs of the diagnosis, and the switch between its reports. -->
<script lang="ts">
  import { PLATFORM_NAMES, PLATFORMS } from "../../../../core/contract/diagnosis/platforms.ts";
  import Icon from "../../../parts/Icon.svelte";
  import Segments from "../../../parts/Segments.svelte";
  import { useApp } from "../../../state/app.svelte.ts";
  import { diagnosisText as t } from "../../../text/diagnosis.ts";
  import { BackupsStore } from "../store.svelte.ts";
  import AddButtons from "./AddButtons.svelte";
  import { DiagnosisStore } from "./store.svelte.ts";

  const app = useApp();
  const { lab } = app;
  const backups = app.feature(BackupsStore);
  const diagnosis = app.feature(DiagnosisStore);
  const tabs = Object.entries(t.tabs) as [keyof typeof t.tabs, string][];
</script>

<div class="bar">
  {#if backups.diagnosis.salvage !== null}
    <Segments label={t.tabsLabel} choices={tabs} value={diagnosis.tab} onchange={(tab) => (diagnosis.tab = tab)} />
  {/if}
  <ul class="grow small" aria-label={t.inputs}>
    {#each backups.diagnosis.inputs as name (name)}
      <li>
        <span class="cut" title={name}>{t.shortName(name)}</span>
        <button
          class="btn quiet icon"
          aria-label={t.remove(name)}
          disabled={!lab.online}
          onclick={() => void diagnosis.remove(name)}
        >
          <Icon name="close" size={12} />
        </button>
      </li>
    {/each}
  </ul>
  <select
    class="field"
    aria-label={t.platformLabel}
    disabled={!lab.online}
    bind:value={() => backups.diagnosis.platform, (platform) => void diagnosis.choosePlatform(platform)}
  >
    <option value={null}>{t.detectPlatform}</option>
    {#each PLATFORMS as id (id)}<option value={id}>{PLATFORM_NAMES[id]}</option>{/each}
  </select>
  <AddButtons />
</div>

<style>
  .bar,
  ul {
    display: flex;
    flex-wrap: wrap;
    align-items: start;
    gap: var(--s1) var(--s2);
  }
  .bar {
    padding: 0 var(--s4) var(--s2);
    border-bottom: 1px solid var(--line);
  }
  li {
    display: flex;
    align-items: center;
    max-width: 260px;
    padding-left: 10px;
    border-radius: var(--radius);
    background: var(--hover);
  }
</style>
