<!-- The current tour step. It opens the right view, gives the instructions, and waits for the result. -->
<script lang="ts">
  import { onMount } from "svelte";
  import { offlineOr } from "../actions/act.ts";
  import { lab, preferences, screen, terminals } from "../state/app.ts";
  import { welcomeText as t } from "../text/welcome.ts";
  import { Attempt } from "../state/attempt.svelte.ts";
  import { awaitStep } from "./await-step.ts";
  import Pointer from "./Pointer.svelte";
  import type { Step } from "./tour.ts";

  interface Props {
    readonly step: Step;
    readonly number: number;
    /** The button's label if the step has no task. */
    readonly onward: string;
    readonly onnext: () => void;
  }
  const { step, number, onward, onnext }: Props = $props();
  /** Ctrl-E and Ctrl-U, which clear a partly typed line. */
  const CLEAR_LINE = "\x05\x15";
  const attempt = new Attempt();
  let reached = $state(false);
  let button: HTMLElement;
  const isTask = $derived(step.press !== undefined || step.type !== undefined);
  const ready = $derived(lab.connected && !attempt.busy && (isTask || reached));
  const trouble = $derived(offlineOr(lab.members.length > 1 && lab.term > 1 ? amiss() : ""));

  /** A warning if a fault that the user caused may keep the step from completing. */
  function amiss(): string {
    if (lab.sentence.tone === "bad") return t.noQuorum;
    const member = step.type === undefined ? undefined : lab.member(step.type.host);
    if (member === undefined || lab.sentence.tone === "good") return "";
    return member.process === "running" && member.raft?.lead !== "" ? "" : t.notServing(member.host);
  }

  onMount(() => {
    screen.selection = null;
    if (step.view !== undefined) preferences.set("view", step.view);
    void attempt.run(() => step.begin?.());
    if (step.type !== undefined) terminals.show(step.type.host);
    // The previous step's button was removed. Do not take the focus from any other element.
    else if (document.activeElement === document.body) button.focus();
    button.scrollIntoView({ block: "nearest" });
    return awaitStep(
      () => step,
      () => (isTask ? onnext() : (reached = true)),
    );
  });

  function go(): void {
    if (!ready) return;
    if (step.type !== undefined) terminals.propose(step.type.host, CLEAR_LINE + step.type.line);
    else if (step.press !== undefined) void attempt.run(step.press.run);
    else onnext();
  }
</script>

<div class="step">
  <p>{step.says}</p>
  {#if step.type !== undefined}<code>
      {#each step.type.line.split(/(?<= )/) as word, at (at)}<span>{word}</span>{/each}
    </code>{/if}
  {#if attempt.failure !== ""}<p class="small bad" role="alert">{attempt.failure}</p>{/if}
  <button
    class="btn"
    class:main={step.type === undefined}
    aria-disabled={!ready}
    data-testid="tour-go"
    bind:this={button}
    onclick={go}
  >
    {step.type === undefined ? (step.press?.label ?? onward) : t.typeIt}
  </button>
  <p class="small {trouble === '' ? 'muted' : 'warn'}" role="status">
    {trouble || (reached ? "" : step.type === undefined ? step.waiting : t.enter(step.type.host))}
  </p>
  {#if lab.connected}<Pointer at={step.at} {number} />{/if}
</div>

<style>
  .step {
    grid-column: 1 / -1;
    display: grid;
    gap: var(--s3);
    justify-items: start;
    overflow-wrap: anywhere;
  }
  code {
    justify-self: stretch;
    padding: var(--s1) var(--s2);
    border: 1px solid var(--line);
    border-radius: var(--radius-s);
    background: var(--sunken);
  }
  /* Do not wrap a flag at its hyphens. */
  code span {
    display: inline-block;
    white-space: pre-wrap;
  }
  [aria-disabled="true"] {
    opacity: 0.55;
  }
  p:empty {
    position: absolute;
  }
</style>
