<!-- A tour: its steps, with the current one expanded, and buttons to leave or restart it. -->
<script lang="ts">
  import Icon from "../parts/Icon.svelte";
  import { lab, welcome } from "../state/app.ts";
  import type { Progress } from "../state/welcome.svelte.ts";
  import { welcomeText as t } from "../text/welcome.ts";
  import { Attempt } from "../state/attempt.svelte.ts";
  import { beginTour, leaveTour } from "./offers.ts";
  import TourStep from "./TourStep.svelte";
  import { tours } from "./tours/index.ts";

  const { progress }: { progress: Progress } = $props();
  const tour = $derived(tours[progress.tour]);
  const steps = $derived(tour.steps());
  const due = $derived(steps[progress.step]);
  const last = $derived(progress.step === steps.length - 1);
  const kept = $derived(tour.keptAs !== undefined);
  const attempt = new Attempt();

  const leave = (): void => void attempt.run(() => leaveTour(progress));

  function next(): void {
    if (last) leave();
    else welcome.progress = { ...progress, step: progress.step + 1 };
  }
</script>

<div class="view" data-testid="tour">
  <h2>{t.offers[progress.tour].title}</h2>
  <p class="unseen" role="status">
    {t.stepOf(progress.step + 1, steps.length)}
    {due?.title}. {due?.says}
    {due?.type?.line}
  </p>
  <ol class="scroll">
    {#each steps as step, at (at)}
      <li aria-current={at === progress.step ? "step" : undefined}>
        <span class="number micro" class:good={at < progress.step} aria-hidden="true">
          {#if at < progress.step}<Icon name="check" size={14} />{:else}{at + 1}{/if}
        </span>
        <h3>{step.title}</h3>
        {#if at === progress.step}<TourStep
            {step}
            number={at + 1}
            onward={last ? (kept ? t.finish : t.back) : t.next}
            onnext={next}
          />{/if}
      </li>
    {/each}
  </ol>
  <footer>
    {#if attempt.failure !== ""}<p class="small bad" role="alert">{t.failed(attempt.failure)}</p>{/if}
    <p class="small faint">{kept ? t.labStays : t.labGoes}</p>
    <button class="btn" data-testid="tour-leave" onclick={leave}>{t.leave}</button>
    {#if !kept}<button
        class="btn quiet"
        disabled={!lab.online}
        data-testid="tour-again"
        onclick={() => void attempt.run(() => beginTour(progress.tour))}
      >
        {t.again}
      </button>{/if}
  </footer>
</div>

<style>
  h2 {
    padding: var(--s3) var(--s4);
    font-size: var(--t-title);
  }
  ol {
    flex: 1;
    padding: 0 var(--s2) var(--s2);
  }
  li {
    display: grid;
    grid-template-columns: 20px minmax(0, 1fr);
    gap: var(--s2);
    padding: var(--s1) var(--s2);
    color: var(--ink-3);
  }
  h3 {
    font-weight: inherit;
  }
  li[aria-current] {
    margin: var(--s1) 0;
    padding-block: var(--s3);
    border-radius: var(--radius);
    background: var(--accent-soft);
    color: var(--ink);
  }
  li[aria-current] h3 {
    font-weight: 600;
  }
  .number {
    display: grid;
    place-items: center;
    height: 20px;
    border-radius: 50%;
  }
  li[aria-current] .number {
    background: var(--accent-fill);
    color: var(--accent-ink);
    font-weight: 600;
  }
  footer {
    display: flex;
    flex-wrap: wrap;
    gap: var(--s2);
    padding: var(--s3) var(--s4);
    border-top: 1px solid var(--line);
  }
  footer p {
    flex: 1 1 100%;
  }
</style>
