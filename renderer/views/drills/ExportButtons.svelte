<!-- Saves the debrief of a drill, or the result of an exam, in one of three formats. -->
<script lang="ts">
  import { useApp } from "../../state/app.svelte.ts";
  import { drillsText } from "../../text/drills.ts";
  import { saveReport } from "./files.ts";

  /** `id` is that of a stored result. Without it, the present drill or exam is saved. */
  const { label, id }: { label: string; id?: string | undefined } = $props();
  const app = useApp();
  const { lab } = app;
</script>

<span class="small muted">{label}</span>
{#each ["markdown", "html", "json"] as const as format (format)}
  <button
    class="btn quiet"
    disabled={!lab.online}
    data-testid="export-{format}"
    onclick={() => void saveReport(app, format, id)}
  >
    {drillsText.debrief.formats[format]}
  </button>
{/each}
