<!-- A sequence diagram of one request. -->
<script lang="ts">
  import type { FollowedRequest } from "../../../core/contract/kubernetes/state.ts";
  import { useApp } from "../../state/app.svelte.ts";
  import { kubernetesText as t } from "../../text/kubernetes.ts";
  import { LANES, laneSteps, type LaneStep } from "./lane-steps.ts";

  const { one, onobject }: { one: FollowedRequest; onobject: (key: string) => void } = $props();
  const { preferences, screen } = useApp();
  const steps = $derived(laneSteps(one));
  const x = (lane: LaneStep["from"]): number => ((LANES.indexOf(lane) + 0.5) / LANES.length) * 100;
</script>

<div class="lanes">
  <div class="head micro faint" aria-hidden="true">
    <span></span
    ><span class="names">
      {#each LANES as lane (lane)}<i>{t.lanes[lane]}</i>{/each}
    </span><span></span>
  </div>
  <ol aria-label={t.details}>
    {#each steps as step (step.id)}
      {const left = $derived(Math.min(x(step.from), x(step.to)))}
      {const width = $derived(Math.abs(x(step.to) - x(step.from)))}
      <li class={step.tone}>
        <span class="when mono faint micro">+{t.after(step.after)}</span>
        <span class="track" aria-hidden="true">
          {#each LANES as lane (lane)}<i class="line" style:left="{x(lane)}%"></i>{/each}
          {#if width > 0}
            <i class={["arrow", { back: x(step.to) < x(step.from) }]} style:left="{left}%" style:width="{width}%"></i>
          {:else}
            <i class="spot" style:left="{x(step.to)}%"></i>
          {/if}
        </span>
        <span class="words small">
          <span class="unseen">{t.lanes[step.from]} {t.lanes[step.to]}:</span>
          {step.words}{#if step.result !== ""}: <span class="result">{step.result}</span>{/if}
          {#if step.index > 0}
            <button
              class="link"
              data-testid="step-to-log"
              onclick={() => (preferences.set("view", "log"), screen.jumpTo(step.index))}
            >
              {t.toEntry(step.index)}
            </button>
          {/if}
          {#if step.key !== "" && step.to === "caches"}
            <button class="link" onclick={() => onobject(step.key)}>
              {t.toObject}
            </button>
          {/if}
        </span>
      </li>
    {/each}
  </ol>
</div>

<style>
  .lanes {
    padding: 0 0 var(--s2);
    container-type: inline-size;
  }
  .head,
  li {
    display: grid;
    grid-template-columns: 58px minmax(150px, 280px) minmax(0, 1fr);
    column-gap: var(--s2);
  }
  .names {
    display: grid;
    grid-template-columns: repeat(5, 1fr);
    text-align: center;
    font-style: normal;
  }
  .names i {
    font-style: normal;
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  li {
    align-items: stretch;
    min-height: 22px;
  }
  .when {
    text-align: right;
    line-height: 22px;
  }
  .track {
    position: relative;
    min-height: 22px;
    color: var(--ink-2);
  }
  .line {
    position: absolute;
    top: 0;
    bottom: 0;
    width: 1px;
    background: var(--line);
  }
  .arrow {
    position: absolute;
    top: 11px;
    height: 1.5px;
    background: currentColor;
  }
  .arrow::after {
    content: "";
    position: absolute;
    right: 0;
    top: -3px;
    border-left: 6px solid currentColor;
    border-top: 3.75px solid transparent;
    border-bottom: 3.75px solid transparent;
  }
  .arrow.back::after {
    right: auto;
    left: 0;
    border-left: 0;
    border-right: 6px solid currentColor;
  }
  .spot {
    position: absolute;
    top: 8px;
    width: 7px;
    height: 7px;
    margin-left: -3px;
    border-radius: 50%;
    background: currentColor;
  }
  .good .track {
    color: var(--good);
  }
  .bad .track {
    color: var(--bad);
  }
  .warn .track {
    color: var(--warn);
  }
  .words {
    padding: 3px 0;
    line-height: 17px;
    overflow-wrap: anywhere;
  }
  .result {
    color: var(--ink-2);
  }
  .good .result {
    color: var(--good);
  }
  .bad .result {
    color: var(--bad);
  }
  .warn .result {
    color: var(--warn);
  }
  .link {
    color: var(--accent);
    text-decoration: underline;
    text-underline-offset: 2px;
    font-size: var(--t-small);
  }
  @container (max-width: 520px) {
    .head,
    li {
      grid-template-columns: 50px 92px minmax(0, 1fr);
    }
    .names i:nth-child(even) {
      visibility: hidden;
    }
  }
  @media (forced-colors: active) {
    .arrow,
    .spot,
    .line {
      forced-color-adjust: none;
    }
  }
</style>
