<!-- A key's revisions, newest first. Selecting one shows its diff. -->
<script lang="ts">
  import type { KeyRevision } from "../../core/contract/keys/state.ts";
  import { excerptOf } from "../derive/bytes.ts";
  import { useApp } from "../state/app.svelte.ts";
  import { text } from "../text/index.ts";
  import ValueDiff from "./ValueDiff.svelte";
  import Term from "../glossary/Term.svelte";

  interface Props {
    readonly revisions: readonly KeyRevision[];
    readonly compactRevision: number;
    readonly unsearched?: boolean;
    readonly at: number | null;
    readonly onchoose: (revision: number) => void;
  }
  const { revisions, compactRevision, unsearched = false, at, onchoose }: Props = $props();
  const { lab } = useApp();
  const t = text.keys;

  const EXCERPT_CHARS = 60;
  /**
   * The placeholder for a long value that the history omits: loaded on demand when live, possibly missing in a
   * recording.
   */
  const left = $derived(lab.past === null ? t.unread : t.notKept);
  const valueOf = (step: KeyRevision | undefined): string | null =>
    step === undefined || step.deleted ? null : step.value;
</script>

<h3>{t.history} <span class="faint small">{revisions.length}</span></h3>
<ol data-testid="key-history">
  {#each revisions as step, index (step.revision)}
    {const before = $derived(revisions[index + 1])}
    {const change = $derived(
      before === undefined && step.version !== 1
        ? t.oldestKept(step.revision)
        : t.diff(step.revision, before?.revision ?? null),
    )}
    <li>
      <span class="rail" aria-hidden="true"></span>
      <button
        aria-expanded={at === step.revision}
        class={{ sel: at === step.revision }}
        onclick={() => onchoose(step.revision)}
      >
        <span class="mono">{step.revision}</span>
        {#if step.deleted}
          <span class="badge bad">{t.deleted}</span>
        {:else}
          <span class="faint">
            {t.version}
            {step.version}
          </span>
        {/if}
        <span class="grow cut faint mono right">
          {step.deleted ? "" : step.unkept === true ? left : (excerptOf(step.value, EXCERPT_CHARS) ?? t.notText)}
        </span>
      </button>
      {#if at === step.revision}
        <div class="diff mono" role="group" aria-label={change}>
          <p class="faint">{change}</p>
          {#if step.unkept === true || before?.unkept === true}
            <p class="faint">{left}</p>
          {:else}
            <ValueDiff before={valueOf(before)} after={valueOf(step)} />
          {/if}
        </div>
      {/if}
    </li>
  {/each}
</ol>
{#if unsearched}<p class="faint small note">{t.unsearched}</p>{/if}
{#if compactRevision > 0}
  <p class="faint small note">
    <Term id="compaction" label={t.compacted(compactRevision)} />
  </p>
{/if}

<style>
  h3 {
    padding: var(--s2) var(--s4) var(--s1);
  }
  ol {
    padding-bottom: var(--s2);
  }
  li {
    position: relative;
  }
  button {
    position: relative;
    display: flex;
    align-items: center;
    gap: var(--s2);
    width: 100%;
    height: 26px;
    padding: 0 var(--s3) 0 var(--s8);
    font-size: var(--t-small);
  }
  button:hover {
    background: var(--hover);
  }
  button:focus-visible {
    box-shadow: inset 0 0 0 2px var(--accent);
    border-radius: 0;
  }
  .sel {
    background: var(--accent-soft);
  }
  .rail {
    position: absolute;
    left: 18px;
    top: 0;
    bottom: 0;
    width: 1px;
    background: var(--line-strong);
  }
  li:first-child .rail {
    top: 12px;
  }
  li:last-child .rail {
    bottom: auto;
    height: 12px;
  }
  li:only-child .rail {
    display: none;
  }
  button::before {
    content: "";
    position: absolute;
    left: 15px;
    top: 9px;
    width: 7px;
    height: 7px;
    border-radius: 50%;
    background: var(--surface);
    border: 1.5px solid var(--ink-3);
  }
  button.sel::before {
    background: var(--accent);
    border-color: var(--accent);
  }
  .diff {
    margin: var(--s1) var(--s3) var(--s2) var(--s8);
    border: 1px solid var(--line);
    border-radius: var(--radius-s);
    overflow: hidden;
    background: var(--sunken);
    font-size: 11px;
    line-height: 16px;
  }
  .diff p {
    padding: 0 var(--s2);
  }
  .note {
    padding: 0 var(--s4) var(--s3);
  }
</style>
