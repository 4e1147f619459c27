<!-- The drill catalog, with a description of the selected drill. -->
<script lang="ts">
  import type { DrillSummary } from "../../../core/contract/drills.ts";
  import { span } from "../../derive/format.ts";
  import Empty from "../../parts/Empty.svelte";
  import Icon from "../../parts/Icon.svelte";
  import Loading from "../../parts/Loading.svelte";
  import Segments from "../../parts/Segments.svelte";
  import { drills, lab, screen } from "../../state/app.ts";
  import { text } from "../../text/index.ts";
  import { drillsText as t } from "../../text/drills.ts";
  import ExamDialog from "./ExamDialog.svelte";
  import Markdown from "./Markdown.svelte";

  const SEED_MAX = 4_294_967_295;
  let level = $state("*");
  let flavour = $state<"*" | DrillSummary["flavour"]>("*");
  let words = $state("");
  let seed = $state("");
  let wishing = $state(false);
  let starting = $state(false);
  const shown = $derived(
    drills.all.filter(
      (one) =>
        (level === "*" || String(one.level) === level) &&
        (flavour === "*" || one.flavour === flavour) &&
        `${one.title} ${one.name}`.toLowerCase().includes(words.toLowerCase()),
    ),
  );
  /** The selected drill or, by default, the first one that the user has not passed. */
  const chosen = $derived(
    drills.all.find((one) => one.name === drills.chosen) ??
      shown.find((one) => one.problem === "" && one.best?.passed !== true) ??
      shown[0],
  );
  /** The drill that last had the focus. */
  let at = $state("");
  /** The list has one tab stop. Arrow keys move within it. */
  const entry = $derived(shown.find((one) => one.name === at) ?? shown.find((one) => one === chosen) ?? shown[0]);
  const number = $derived(seed.trim() === "" ? 0 : Number(seed));
  const seedWrong = $derived(seed.trim() !== "" && !(/^\d+$/.test(seed.trim()) && number <= SEED_MAX));

  function start(name: string): void {
    starting = true;
    drills
      .start(name, number)
      .catch((error: unknown) =>
        screen.notice(text.notices.failed(t.start, error instanceof Error ? error.message : String(error))),
      )
      .finally(() => (starting = false));
  }

  function onkeydown(event: KeyboardEvent): void {
    const buttons = [...(event.currentTarget as HTMLElement).querySelectorAll<HTMLElement>("button")];
    const at = buttons.indexOf(document.activeElement as HTMLElement);
    const to = { ArrowDown: at + 1, ArrowUp: Math.max(0, at - 1), Home: 0, End: buttons.length - 1 }[event.key];
    if (to === undefined) return;
    event.preventDefault();
    buttons[to]?.focus();
  }

  function clear(): void {
    level = "*";
    flavour = "*";
    words = "";
  }
</script>

<div class="bar">
  <input class="field" type="search" aria-label={t.filter} placeholder={t.filter} bind:value={words} />
  <Segments
    label={t.level}
    choices={[
      ["*", t.allLevels],
      ["1", "1"],
      ["2", "2"],
      ["3", "3"],
      ["4", "4"],
      ["5", "5"],
    ] as const}
    value={level}
    onchange={(one) => (level = one)}
  />
  <Segments
    label={t.flavour}
    choices={[
      ["*", t.allFlavours],
      ["systemd", "systemd"],
      ["kubeadm", "kubeadm"],
    ] as const}
    value={flavour}
    onchange={(one) => (flavour = one)}
  />
  <button class="btn" disabled={!drills.loaded || !lab.online} data-testid="exam-wish" onclick={() => (wishing = true)}>
    {t.exam.open}
  </button>
</div>
{#if wishing}<ExamDialog onclose={() => (wishing = false)} />{/if}
{#if drills.failure !== ""}
  <Empty title={t.failed} hint={drills.failure}>
    <button class="btn" onclick={() => void drills.load()}>{t.again}</button>
  </Empty>
{:else if !drills.loaded}<Loading title={t.loading} />
{:else if drills.all.length === 0}<Empty
    title={t.emptyFolder}
    hint={t.emptyFolderHint}
    command={t.emptyFolderCommand}
  />
{:else if shown.length === 0}<Empty title={t.nothing}><button class="btn" onclick={clear}>{t.clear}</button></Empty>
{:else}
  <div class="panes">
    <!-- svelte-ignore a11y_no_noninteractive_element_interactions -->
    <ul class="scroll" aria-label={t.list} data-testid="drills-list" {onkeydown}>
      {#each shown as one (one.name)}
        <li>
          <button
            aria-current={one.name === chosen?.name}
            tabindex={one === entry ? 0 : -1}
            onfocus={() => (at = one.name)}
            data-testid="drill-{one.name}"
            onclick={() => (drills.chosen = one.name)}
          >
            <span class="mark" class:good={one.best?.passed} class:bad={one.problem !== ""}>
              <Icon name={one.problem !== "" ? "alarm" : one.best?.passed === true ? "check" : "circle"} />
            </span>
            <span class="unseen">{t.mark(one)}</span>
            <span class="cut name">{one.title}</span>
            {#if one.best !== null}<span class="small muted nowrap">{t.points(one.best.points)}</span>{/if}
            <span class="badge">{one.flavour}</span>
            <span class="level" title={t.levelOf(one.level)} aria-hidden="true">
              {#each [1, 2, 3, 4, 5] as step (step)}<i class:on={step <= one.level}></i>{/each}
            </span><span class="unseen">{t.levelOf(one.level)}</span>
            <span class="small muted minutes">{t.minutes(one.minutes)}</span>
          </button>
        </li>
      {/each}
    </ul>
    <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
    <div class="scroll about" role="region" tabindex="0" aria-label={t.why}>
      {#if chosen === undefined}<p class="muted">{t.choose}</p>
      {:else if chosen.problem !== ""}<h2>{chosen.title}</h2>
        <p class="bad">{t.problem}</p>
        <pre>{chosen.problem}</pre>
      {:else}
        <h2>{chosen.title}</h2>
        <p class="small muted">
          {t.levelOf(chosen.level)}, {t.about(chosen.minutes)}, {t.made(chosen)}, {t.checksOf(chosen.checks)}, {t.hintsOf(
            chosen.hints,
          )}
        </p>
        <Markdown text={chosen.why} />
        <p class="small muted">{chosen.writes ? t.workload : t.noWorkload} {t.ownLab}</p>
        <p class="small">
          {chosen.best === null
            ? t.notTried
            : t.best(chosen.best.points, span(chosen.best.seconds * 1000), chosen.attempts)}
        </p>
        <label class="small">
          {t.seed}
          <input
            class="field"
            inputmode="numeric"
            bind:value={seed}
            data-testid="drill-seed"
            aria-invalid={seedWrong}
          />
        </label>
        <p class="small muted" class:bad={seedWrong}>{seedWrong ? t.seedWrong : t.seedHint}</p>
        <div class="go">
          <button
            class="btn main"
            disabled={starting || seedWrong || !lab.online}
            data-testid="drill-start"
            onclick={() => start(chosen.name)}
          >
            {starting ? t.starting : t.start}
          </button>
        </div>
      {/if}
    </div>
  </div>
{/if}

<style>
  .bar {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--s2);
    padding: 0 var(--s4) var(--s2);
    flex: none;
    border-bottom: 1px solid var(--line);
  }
  .bar .field {
    flex: 0 1 180px;
  }
  .panes {
    flex: 1;
    min-height: 0;
    display: grid;
    grid-template-columns: minmax(0, 1fr) clamp(240px, 45%, 380px);
  }
  .panes ul {
    /* Contains the rows' screen reader labels, which would otherwise make the whole view scrollable. */
    position: relative;
    padding: var(--s2);
    container-type: inline-size;
  }
  @container (max-width: 380px) {
    li .badge,
    li .minutes {
      display: none;
    }
  }
  li button {
    display: flex;
    align-items: center;
    gap: var(--s2);
    width: 100%;
    height: 32px;
    padding: 0 var(--s2);
    border-radius: var(--radius);
  }
  li button:hover {
    background: var(--hover);
  }
  li button[aria-current="true"] {
    background: var(--accent-soft);
  }
  .name {
    flex: 1;
  }
  .mark {
    color: var(--ink-3);
  }
  .mark.good {
    color: var(--good);
  }
  .mark.bad {
    color: var(--bad);
  }
  .level {
    display: flex;
    align-items: end;
    gap: 2px;
    flex: none;
  }
  .level i {
    width: 3px;
    height: 10px;
    border-radius: 1px;
    background: var(--track);
  }
  .level i.on {
    background: var(--ink-2);
  }
  .minutes {
    flex: 0 0 44px;
    text-align: right;
  }
  .about {
    display: grid;
    align-content: start;
    gap: var(--s3);
    padding: var(--s4);
    border-left: 1px solid var(--line);
    background: var(--surface);
  }
  .about:focus-visible {
    box-shadow: inset 0 0 0 2px var(--accent);
  }
  /* Keep the button visible however long the text is. */
  .go {
    position: sticky;
    bottom: calc(-1 * var(--s4));
    margin-bottom: calc(-1 * var(--s4));
    padding: var(--s2) 0 var(--s4);
    background: var(--surface);
  }
  pre {
    white-space: pre-wrap;
  }
  h2 {
    font-size: var(--t-title);
  }
</style>
