<!-- The plan of an undo: its warnings, what the user must decide, and the diff of each step. -->
<script lang="ts">
  import type { BackupObjectName } from "../../../../core/contract/backups/report.ts";
  import { CHOICE_KINDS, UNDO_ACTIONS, type UndoPlan } from "../../../../core/contract/backups/undo.ts";
  import { unifiedDiffLines } from "../../../derive/diff.ts";
  import DiffLines from "../../../parts/DiffLines.svelte";
  import { historyText } from "../../../text/backup-history.ts";
  import KeysButton from "../KeysButton.svelte";
  import Prose from "../Prose.svelte";
  import { diffNotes } from "../report-text.ts";

  interface Props {
    readonly plan: UndoPlan;
    readonly onchoose: (id: string, isChosen: boolean) => void;
    readonly onadd: (revisions: readonly number[]) => void;
    readonly onkeys: () => void;
  }
  const { plan, onchoose, onadd, onkeys }: Props = $props();
  const t = historyText.undo;
  const LISTED_MAX = 200;
  /** With more steps, such as those of a namespace, the diff of a whole object is folded. */
  const OPEN_MAX = 3;
</script>

{#snippet object({ resource, namespace, name }: BackupObjectName)}
  <span class="mono">{resource === "" ? name : `${resource}/${name}`}</span>
  {#if namespace !== ""}<span class="muted">in {namespace}</span>{/if}
{/snippet}

<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<div class="plan scroll" tabindex="0" role="region" aria-label={t.plan}>
  {#each plan.warnings as warning, at (at)}
    <p class="warning small"><Prose text={warning} /></p>
  {/each}
  {#if plan.notes.length > 0}
    <ul class="notes small">
      {#each plan.notes as note, at (at)}
        <li><Prose text={note} /></li>
      {/each}
    </ul>
  {/if}
  {#if plan.related.length > 0 || plan.unreadable > 0}
    <div class="actions">
      {#if plan.related.length > 0}
        <button class="btn" onclick={() => onadd(plan.related)}>
          {t.add(plan.related)}
        </button>
      {/if}
      <KeysButton problems={plan.leftAlone.slice(0, plan.unreadable).map(({ reason }) => reason)} {onkeys} />
    </div>
  {/if}
  {#if plan.choices.length > 0}<h3>{t.choices}</h3>{/if}
  {#each plan.choices.slice(0, LISTED_MAX) as choice (choice.id)}
    <fieldset class="small" data-testid="undo-choice">
      <legend>
        <span class="strong">{CHOICE_KINDS[choice.kind]}:</span>
        {@render object(choice)}
        {#if choice.field !== "" && choice.kind !== "immutable"}&ndash; <span class="mono">{choice.field}</span>{/if}
      </legend>
      <p><Prose text={choice.reason} /></p>
      {#if choice.values !== undefined}
        <dl>
          {#each ["before", "after", "now"] as const as name (name)}
            <dt class="muted">{t.values[name]}</dt>
            <dd class="mono">{choice.values[name] ?? t.absent}</dd>
          {/each}
        </dl>
      {/if}
      <label>
        <input
          type="checkbox"
          checked={choice.chosen}
          onchange={(event) => onchoose(choice.id, event.currentTarget.checked)}
        />
        {t.choose(choice)}
      </label>
    </fieldset>
  {/each}
  {#if plan.choices.length > LISTED_MAX}<p class="small muted">{t.andMore(plan.choices.length - LISTED_MAX)}</p>{/if}
  {#each plan.steps.slice(0, LISTED_MAX) as step (`${step.action} ${step.key}`)}
    <details open={plan.steps.length <= OPEN_MAX || step.fields.length > 0} data-testid="undo-step">
      <summary><span class="strong">{UNDO_ACTIONS[step.action]}</span> {@render object(step)}</summary>
      {#each diffNotes(step.diff) as note, at (at)}<p class="small muted">{note}</p>{/each}
      <div class="diff mono"><DiffLines lines={unifiedDiffLines(step.diff)} /></div>
    </details>
  {:else}
    {#if plan.choices.length > 0 || plan.leftAlone.length === 0}
      <p class="muted">
        {t.nothing(plan.choices.length === 0)}
      </p>
    {/if}
  {/each}
  {#if plan.steps.length > LISTED_MAX}<p class="small muted">{t.andMore(plan.steps.length - LISTED_MAX)}</p>{/if}
  {#if plan.leftAlone.length > 0}
    <details open={plan.unreadable > 0 || plan.leftAlone.length <= OPEN_MAX}>
      <summary>{t.leftAlone(plan.leftAlone.length)}</summary>
      <ul class="small">
        {#each plan.leftAlone.slice(0, LISTED_MAX) as one, at (at)}
          <li class={{ bad: at < plan.unreadable }}>{@render object(one)} &ndash; <Prose text={one.reason} /></li>
        {/each}
      </ul>
    </details>
  {/if}
</div>

<style>
  .plan {
    flex: 1;
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    grid-auto-rows: max-content;
    gap: var(--s2);
    padding: var(--s3);
    overflow-wrap: anywhere;
  }
  .warning,
  fieldset {
    padding: var(--s2) var(--s3);
    border-radius: var(--radius-s);
    background: var(--warn-soft);
  }
  fieldset {
    display: grid;
    gap: var(--s1);
    min-width: 0;
    margin: 0;
    border: 0;
  }
  /* Otherwise it is drawn across the border. */
  legend {
    float: left;
    padding: 0;
  }
  dl {
    display: grid;
    grid-template-columns: max-content minmax(0, 1fr);
    align-items: baseline;
    gap: 0 var(--s3);
    margin: 0;
  }
  dd {
    margin: 0;
  }
  label {
    justify-self: start;
    display: flex;
    align-items: center;
    gap: var(--s2);
    accent-color: var(--accent-fill);
  }
  .actions {
    display: flex;
    gap: var(--s2);
  }
  .diff {
    margin-top: var(--s1);
    line-height: 18px;
  }
  li {
    margin-top: var(--s1);
  }
  .notes {
    padding: var(--s1) var(--s3) var(--s2) var(--s6);
    border-radius: var(--radius-s);
    background: var(--accent-soft);
    list-style: disc;
  }
</style>
