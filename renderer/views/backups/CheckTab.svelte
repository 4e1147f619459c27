<!-- Whether the backup will restore, what else must be kept, the findings, and the facts of the file. -->
<script lang="ts">
  import type { CheckReport, FindingStatus } from "../../../core/contract/backups/report.ts";
  import { count, size as sizeOf } from "../../derive/format.ts";
  import Term from "../../glossary/Term.svelte";
  import Icon from "../../parts/Icon.svelte";
  import { useApp } from "../../state/app.svelte.ts";
  import { historyText } from "../../text/backup-history.ts";
  import { backupsText } from "../../text/backups.ts";
  import CheckInputs from "./CheckInputs.svelte";
  import Findings from "./Findings.svelte";
  import type { Inspection } from "./inspection.svelte.ts";
  import { headlineOf } from "./report-text.ts";
  import { BackupsStore } from "./store.svelte.ts";
  import UsageBar from "./UsageBar.svelte";
  import Verdict from "./Verdict.svelte";

  const { report, inspection, onkeys }: { report: CheckReport; inspection: Inspection; onkeys: () => void } = $props();
  const backups = useApp().feature(BackupsStore);
  const t = backupsText.check;
  const { backup } = $derived(report);
  const size = $derived(inspection.size.value);
  const having = (...statuses: FindingStatus[]) => report.findings.filter(({ status }) => statuses.includes(status));
  const problems = $derived(having("error", "warning", "info"));
  const lacksKeys = $derived(
    having("error", "warning", "not-checked").some(({ rule }) => rule === "encryption-keys" || rule === "token"),
  );
  const tone = $derived(!report.restores ? "bad" : having("error").length > 0 ? "warn" : "good");
</script>

<div class="page scroll">
  <div class="columns">
    <div class="report">
      <Verdict title={headlineOf(report)} {tone} testid="backup-verdict">
        {#if report.keep.length > 0}
          <h3 class="small">{t.keep}</h3>
          <ul>
            {#each report.keep as item, at (at)}<li>{item}</li>{/each}
          </ul>
          {#if lacksKeys}<button class="btn" aria-haspopup="dialog" onclick={onkeys}>{t.testKeys}</button>{/if}
        {/if}
      </Verdict>
      <CheckInputs {report} {inspection} />
      {#if problems.length > 0}<Findings findings={problems} />{:else}<p class="muted">{t.noProblems}</p>{/if}
      {#each ["not-checked", "passed"] as const as status (status)}
        {const findings = $derived(having(status))}
        {#if findings.length > 0}
          <details data-testid="backup-{status}">
            <summary class="muted">{t.folded[status](findings.length)}</summary>
            <Findings {findings} />
          </details>
        {/if}
      {/each}
    </div>
    <div class="facts">
      <h2>{t.file}</h2>
      <dl class="kv">
        <dt>{t.facts.form}</dt>
        <dd>{t.form(backup.file)}</dd>
        {#if backup.file.entry !== ""}
          <dt>{t.facts.entry}</dt>
          <dd class="mono">{backup.file.entry}</dd>
        {/if}
        <dt>{t.facts.size}</dt>
        <dd>{sizeOf(backup.file.bytes)}</dd>
        <dt>{t.facts.modified}</dt>
        <dd>{t.time(backup.file.modifiedAt)}</dd>
        <dt>{t.facts.digest}</dt>
        <dd class={{ bad: backup.digest === "invalid" }}>{t.digests[backup.digest]}</dd>
        <dt>{t.facts.etcd}</dt>
        <dd>{backup.etcdVersion || t.unknown}</dd>
        <dt><Term id="revision" label={t.facts.revision} /></dt>
        <dd>{count(backup.revision)}</dd>
        <dt><Term id="compaction" label={t.facts.compacted} /></dt>
        <dd>{backup.damaged && backup.compactRevision === 0 ? t.unknown : t.compacted(backup.compactRevision)}</dd>
        <dt>{t.facts.keys}</dt>
        <dd>{count(backup.keys)}</dd>
        <dt>{t.facts.prefixes}</dt>
        <dd>{backup.prefixes.join(", ") || t.noKubernetes}</dd>
      </dl>
      {#if size !== null && !backup.damaged}
        <h2>{backupsText.size.database(size.backup.databaseBytes)}</h2>
        <UsageBar report={size} />
      {/if}
      <button class="btn" data-testid="backup-deleted" onclick={() => backups.showObjects({ show: "deleted" })}>
        <Icon name="search" size={14} />{t.findDeleted}
      </button>
      <button class="btn" onclick={() => backups.showHistory()}>
        <Icon name="clock" size={14} />{historyText.open}
      </button>
      {#if report.restores}
        <button class="btn" data-testid="backup-rehearse" onclick={() => backups.showRehearsal()}>
          <Icon name="play" size={14} />{t.rehearse}
        </button>
      {/if}
    </div>
  </div>
</div>

<style>
  .page {
    flex: 1;
  }
  .columns {
    display: grid;
    grid-template-columns: minmax(0, 1fr) 300px;
    align-items: start;
    gap: var(--s4);
    max-width: 1280px;
    margin-inline: auto;
    padding: var(--s4);
  }
  @container (max-width: 780px) {
    .columns {
      grid-template-columns: minmax(0, 1fr);
    }
  }
  .report,
  .facts {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--s3);
    overflow-wrap: anywhere;
  }
  ul {
    list-style: disc;
    padding-left: var(--s4);
  }
  details[open] summary {
    margin-bottom: var(--s2);
  }
  summary {
    width: fit-content;
    padding-inline: var(--s1);
  }
  .facts {
    padding: var(--s3) var(--s4) var(--s4);
    border: 1px solid var(--line);
    border-radius: 8px;
    background: var(--surface);
  }
  .kv {
    padding: 0;
  }
  .facts .btn {
    justify-content: center;
    margin-top: var(--s1);
  }
</style>
