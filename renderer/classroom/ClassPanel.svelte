<!-- The Class tab of the Learn page. -->
<script lang="ts">
  import { lab } from "../state/app.ts";
  import { classText as t } from "../text/classroom.ts";
  import { readRecords, saveOverview } from "./files.ts";

  /** Other students' records, for a teacher's overview. */
  let records = $state.raw<readonly string[]>([]);
  let picker: HTMLInputElement;
</script>

<div class="teacher small" role="group" aria-label={t.overview.title} title={t.overview.hint}>
  <span class="muted">{t.overview.of(records.length)}</span>
  <input
    type="file"
    accept="application/json,.json"
    multiple
    hidden
    bind:this={picker}
    data-testid="drills-records"
    onchange={async () => (records = [...records, ...(await readRecords(picker.files))])}
  />
  <button class="btn quiet" onclick={() => picker.click()}>{t.overview.add}</button>
  {#each ["markdown", "csv", "json"] as const as format (format)}
    <button
      class="btn quiet"
      disabled={!lab.online}
      data-testid="overview-{format}"
      onclick={() => void saveOverview(format, records)}
    >
      {t.overview.formats[format]}
    </button>
  {/each}
</div>

<style>
  .teacher {
    display: flex;
    align-items: center;
    flex-wrap: wrap;
    padding: 2px var(--s4);
    border-top: 1px solid var(--line);
    flex: none;
  }
</style>
