<!-- The story of the last command: a numbered list of who did what, which the picture plays. -->
<script lang="ts">
  import { onMount } from "svelte";
  import type { StoryStep } from "../../../core/contract/control-plane/workloads.ts";
  import Icon from "../../parts/Icon.svelte";
  import { useApp } from "../../state/app.svelte.ts";
  import { storyText as t } from "../../text/story.ts";
  import { KubernetesStore } from "../kubernetes/store.svelte.ts";
  import { SPEEDS, StoryPlayer } from "./story-player.svelte.ts";

  /** strip: below the picture, where the steps are side by side */
  const { place = "pane" }: { place?: "pane" | "column" | "strip" } = $props();
  const app = useApp();
  const { lab, preferences } = app;
  const player = app.feature(StoryPlayer);
  const kubernetes = app.feature(KubernetesStore);
  const story = $derived(player.story);
  const isPlaying = $derived(player.current !== undefined && !player.isPaused);
  const members = $derived(lab.clusterStatus?.members ?? 0);
  let list = $state<HTMLElement>();

  const isBad = ({ outcome }: StoryStep): boolean => outcome !== "done" && outcome !== "waiting";

  function showStages(): void {
    kubernetes.tab = "commands";
    // A refusal is the story only until the next command, so it is the newest command.
    kubernetes.command = "";
    preferences.set("view", "kubernetes");
  }

  onMount(() => {
    if (place !== "pane") return;
    player.isInSidePane = true;
    return () => (player.isInSidePane = false);
  });
  $effect(() => {
    const item = list?.children[player.current ?? -1] as HTMLElement | undefined;
    // scrollIntoView would also move the panes around it.
    if (item !== undefined) list!.scrollTop = item.offsetTop + item.offsetHeight - list!.clientHeight;
  });
</script>

<section class={place} aria-label={t.title} data-testid="story">
  <div class="pane-head">
    <h2 class="nowrap">{t.title}</h2>
    <span class="grow"></span>
    {#if story !== null}
      {#if player.current !== undefined}
        <button class="btn quiet" data-testid="story-live" onclick={() => player.finish()}>
          {lab.past === null ? t.live : t.skip}
        </button>
      {/if}
      <button
        class="btn quiet"
        data-testid="story-speed"
        data-repeatable
        title={t.speedHint}
        aria-label={t.speedName(player.speed)}
        onclick={() =>
          (player.speed = SPEEDS[(SPEEDS.findIndex((speed) => speed === player.speed) + 1) % SPEEDS.length]!)
        }
      >
        {t.speed(player.speed)}
      </button>
      <button
        class="btn"
        data-testid="story-play"
        onclick={() => (player.current === undefined ? player.replay() : player.toggle())}
      >
        <Icon name={isPlaying ? "pause" : player.current === undefined ? "restart" : "play"} size={14} />
        {isPlaying ? t.pause : player.current === undefined ? t.replay : t.resume}
      </button>
    {/if}
  </div>
  {#if story === null}
    <p class="muted small">{lab.state?.lab.concealed === true ? t.concealed : t.empty}</p>
  {:else}
    <ol class="scroll" bind:this={list}>
      {#each story.steps as step, at (at)}
        {const [actor, deed] = $derived(t.step(step, step.command ?? story.command))}
        {const isApart = $derived(step.beginsChain === true && at > 0)}
        <li class={{ ahead: at > (player.current ?? Infinity), apart: isApart }}>
          {#if isApart}<span class="unseen">{t.apart}</span>{/if}
          <button
            class="step"
            aria-current={at === player.current ? "step" : undefined}
            title={t.hint(step) || undefined}
            onclick={() => player.show(at)}
          >
            <span class={["number", { bad: isBad(step), warn: step.outcome === "waiting" }]}>{at + 1}</span>
            <span>
              <b>{actor}</b>
              {deed}
              {#if step.outcome !== "done"}
                <b class={isBad(step) ? "bad" : "warn"}>{t.outcome(step)}</b>
              {:else if step.path[0]?.name === "client" && step.replication !== undefined}
                <span class="muted">{t.stored(step.replication.copies.length, members)}</span>
              {/if}
            </span>
          </button>
          {#if step.outcome === "refused" && step.path[0]?.name === "client" && lab.past === null}
            <button class="btn quiet stages" onclick={showStages}>{t.stages}</button>
          {/if}
        </li>
      {/each}
    </ol>
  {/if}
</section>

<style>
  section {
    display: flex;
    flex-direction: column;
    min-width: 0;
    min-height: 0;
    background: var(--surface);
  }
  .pane {
    flex: 0 1 auto;
    max-height: 62%;
    border-bottom: 1px solid var(--line);
  }
  .pane:has(ol) {
    flex-shrink: 0;
  }
  .column {
    flex: 1 1 0;
  }
  .strip {
    flex: 0 0 104px;
    border-top: 1px solid var(--line);
  }
  .pane-head {
    gap: var(--s1);
  }
  .strip .pane-head {
    height: 30px;
  }
  .pane-head .btn {
    height: 24px;
    padding: 0 var(--s2);
  }
  p {
    padding: 0 var(--s4) var(--s3);
  }
  ol {
    position: relative;
    min-height: 0;
    padding-bottom: var(--s1);
  }
  .strip ol {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(250px, 1fr));
    align-content: start;
    padding: 0;
  }
  .step {
    display: grid;
    grid-template-columns: 18px minmax(0, 1fr);
    gap: var(--s2);
    width: 100%;
    padding: 4px 12px 4px 14px;
    border-left: 2px solid transparent;
    font-size: var(--t-small);
    line-height: 16px;
    text-align: left;
    overflow-wrap: anywhere;
  }
  .strip .step {
    padding-block: 2px;
  }
  .step:hover {
    background: var(--hover);
  }
  .step:focus-visible {
    border-radius: 0;
    box-shadow: inset 0 0 0 2px var(--accent);
  }
  .step[aria-current] {
    border-left-color: var(--accent);
    background: var(--accent-soft);
  }
  b {
    font-weight: 600;
  }
  .apart {
    margin-top: 3px;
    padding-top: 3px;
    border-top: 1px dashed var(--line-strong);
  }
  .strip .apart {
    margin-top: 0;
    padding-top: 0;
  }
  .ahead {
    color: var(--ink-3);
  }
  .number {
    height: 18px;
    margin-top: -1px;
    border-radius: 9px;
    font: 600 10px / 18px var(--sans);
    text-align: center;
    color: var(--accent-ink);
    background: var(--accent-fill);
  }
  .ahead .number {
    color: var(--ink-2);
    background: var(--hover);
  }
  .number.bad {
    color: var(--surface);
    background: var(--bad);
  }
  .number.warn {
    color: var(--ink);
    background: var(--warn-fill);
  }
  .stages {
    height: 22px;
    margin-left: 34px;
    padding: 0 var(--s2);
    color: var(--accent);
  }
</style>
