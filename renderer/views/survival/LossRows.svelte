<!-- The loss of one host or zone: its prediction, its button and, while it lasts, what the probes observe. -->
<script lang="ts">
  import type { Effects, Outcome, SurvivalRow } from "../../../core/contract/survival/state.ts";
  import { act, offlineOr } from "../../actions/act.ts";
  import { undoFault } from "../../actions/index.ts";
  import Icon from "../../parts/Icon.svelte";
  import LongName from "../../parts/LongName.svelte";
  import { useApp } from "../../state/app.svelte.ts";
  import { text } from "../../text/index.ts";
  import { survivalText as t } from "../../text/survival.ts";
  import { SurvivalStore } from "./store.svelte.ts";
  import { faultOf } from "./trial.ts";

  const { row, columns }: { row: SurvivalRow; columns: readonly (keyof Effects)[] } = $props();
  const app = useApp();
  const { lab, screen } = app;
  const survival = app.feature(SurvivalStore);

  const TONES: Readonly<Record<Outcome, string>> = { continues: "good", partial: "warn", stops: "bad", unknown: "" };
  const fault = $derived(faultOf(row, lab.faults));
  const isObserved = $derived(survival.isObserved(row));
  const label = $derived((fault === undefined ? text.actions.powerOffOf : text.actions.powerOnOf)(t.subject(row)));
  const blocked = $derived.by(() => {
    if (fault !== undefined) return "";
    if (row.hosts.every((host) => survival.off.includes(host))) return t.alreadyOff;
    return survival.isTrying ? t.otherTrial : "";
  });

  function toggle(): void {
    if (fault !== undefined) undoFault(app, fault);
    else if (row.kind === "zone") act(app, label, "zone.powerOff", { zone: row.name });
    else act(app, label, "fault.power", { host: row.name });
  }
</script>

{#snippet cells(effects: Effects | null, kind: "predicted" | "observed")}
  {#each columns as column (column)}
    {const effect = $derived(effects?.[column])}
    <td data-testid="{kind}-{column}" data-outcome={effect?.outcome}>
      {#if effect === undefined}
        <span class="muted">{t.probing}</span>
      {:else}
        <span class="badge {TONES[effect.outcome]}">{t[kind][column][effect.outcome]}</span>
        <span class="muted">{effect.reason}</span>
      {/if}
    </td>
  {/each}
{/snippet}

<tbody data-testid="survival-{row.kind}-{row.name}" class={{ tried: isObserved }}>
  <tr>
    <th scope="row">
      <span class="name strong">
        {#if row.kind === "zone"}<span>{t.zone}</span>{/if}<LongName text={row.name} />
      </span>
      {#if row.kind === "zone"}<span class="muted">{row.hosts.join(", ")}</span>{/if}
      {#if isObserved}<span class="kind">{t.prediction}</span>{/if}
    </th>
    {@render cells(row.predicted, "predicted")}
    {#if screen.shows("survival-buttons")}
      <td rowspan={isObserved ? 2 : 1}>
        <button
          class={["btn", { main: fault !== undefined }]}
          aria-label={label}
          title={offlineOr(app, blocked) || label}
          disabled={offlineOr(app, blocked) !== ""}
          data-testid="survival-try-{row.kind}-{row.name}"
          onclick={toggle}
        >
          <Icon name="power" size={14} />{fault === undefined ? text.actions.powerOff : text.actions.powerOn}
        </button>
      </td>
    {/if}
  </tr>
  {#if isObserved}
    <tr>
      <th scope="row"><span class="kind">{t.observation}</span></th>
      {@render cells(survival.observed, "observed")}
    </tr>
  {/if}
</tbody>

<style>
  tbody {
    border-bottom: 1px solid var(--line);
  }
  .tried {
    background: var(--surface);
    box-shadow: inset 2px 0 var(--accent);
  }
  th,
  td {
    padding: 6px var(--s2);
    font-weight: 400;
    text-align: left;
    vertical-align: top;
    overflow-wrap: anywhere;
  }
  .name {
    display: flex;
    gap: var(--s1);
    white-space: nowrap;
  }
  .kind {
    display: block;
    color: var(--accent);
    font-weight: 500;
  }
  .badge {
    display: inline-block;
    margin-right: 2px;
  }
  .btn {
    height: 26px;
  }
</style>
