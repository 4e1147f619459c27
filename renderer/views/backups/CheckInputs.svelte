<!-- Gives the check a copy of the cluster's PKI and its configuration, and lists the result for each file of the PKI. -->
<script lang="ts">
  import { FILE_PURPOSES, type FilePurpose } from "../../../core/contract/backups/given-files.ts";
  import type { CheckReport } from "../../../core/contract/backups/report.ts";
  import { VENDORS } from "../../../core/contract/diagnosis/distributions.ts";
  import { chooseDirectory, chooseFiles } from "../../parts/choose-file.ts";
  import { useApp } from "../../state/app.svelte.ts";
  import { Attempt } from "../../state/attempt.svelte.ts";
  import { backupsText } from "../../text/backups.ts";
  import { readChosen } from "./given-files.ts";
  import type { Inspection } from "./inspection.svelte.ts";

  const { report, inspection }: { report: CheckReport; inspection: Inspection } = $props();
  const { lab } = useApp();
  const t = backupsText.check.inputs;
  const attempts = { pki: new Attempt(), config: new Attempt() };
  const mayBeKubeadm = $derived(
    report.backup.prefixes.length > 0 && !VENDORS.some((one) => one === report.platform?.id),
  );
  const purposes = $derived(FILE_PURPOSES.filter((purpose) => purpose !== "pki" || mayBeKubeadm));
  /** What is in use; undefined if nothing is. */
  const used = $derived({
    pki: report.pki?.path,
    config: report.findings.find(({ rule }) => rule === "config")?.message,
  });

  async function use(purpose: FilePurpose, choosing: Promise<File[]>): Promise<void> {
    const chosen = await choosing;
    if (chosen.length > 0)
      await attempts[purpose].run(async () => inspection.useFiles(purpose, await readChosen(chosen)));
  }

  function remove(purpose: FilePurpose, button: HTMLElement): void {
    // The pressed button is removed.
    button.parentElement?.querySelector<HTMLElement>("button:last-child")?.focus();
    void attempts[purpose].run(() => inspection.useFiles(purpose, null));
  }
</script>

<section aria-label={t.label} data-testid="check-inputs">
  {#each purposes as purpose (purpose)}
    {const { title, about, directory, files, remove: removeLabel } = $derived(t[purpose])}
    {const { busy, failure } = $derived(attempts[purpose])}
    <div class="input" aria-busy={busy}>
      <div class="grow">
        <h3>{title}</h3>
        <p class="small muted" role="status">{busy ? backupsText.check.running : (used[purpose] ?? about)}</p>
      </div>
      <div class="buttons">
        {#if used[purpose] !== undefined}
          <button
            class="btn quiet"
            aria-label={removeLabel}
            disabled={!lab.online}
            onclick={(event) => remove(purpose, event.currentTarget)}
          >
            {t.remove}
          </button>
        {/if}
        <button
          class="btn"
          aria-label={directory}
          disabled={!lab.online}
          data-testid="check-{purpose}-directory"
          onclick={() => void use(purpose, chooseDirectory())}
        >
          {t.directory}
        </button>
        <button
          class="btn"
          aria-label={files[1]}
          disabled={!lab.online}
          data-testid="check-{purpose}-files"
          onclick={() => void use(purpose, chooseFiles("", purpose === "config"))}
        >
          {files[0]}
        </button>
      </div>
      {#if failure !== ""}<p class="whole small bad" role="alert">{failure}</p>{/if}
      {#if purpose === "pki" && report.pki !== undefined && report.pki.files.length > 0}
        <details class="whole small" open={!report.pki.complete} data-testid="pki-files">
          <summary class="muted">{t.pkiFiles(report.pki.files.length)}</summary>
          <ul>
            {#each report.pki.files as { name, result, detail }, at (at)}
              {const [label, tone] = $derived(t.pkiResults[result])}
              <li>
                <span class="badge {tone}">{label}</span><span><span class="mono">{name}</span> {detail}</span>
              </li>
            {/each}
          </ul>
        </details>
      {/if}
    </div>
  {/each}
  <p class="small muted">{t.privacy}</p>
</section>

<style>
  section {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--s2);
    padding: var(--s3) var(--s4);
    border: 1px solid var(--line);
    border-radius: 8px;
    background: var(--surface);
  }
  .input,
  .buttons {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--s1) var(--s2);
  }
  .grow {
    flex-basis: 240px;
  }
  .whole {
    flex-basis: 100%;
  }
  summary {
    width: fit-content;
  }
  li {
    display: grid;
    grid-template-columns: 88px minmax(0, 1fr);
    align-items: baseline;
    justify-items: start;
    margin-top: var(--s1);
  }
</style>
