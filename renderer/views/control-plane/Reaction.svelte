<!-- What the last delivered watch event caused: which controllers woke, what they compared, and what they wrote. -->
<script lang="ts">
  import type { DeliveredEvent } from "../../../core/contract/control-plane/state.ts";
  import { hasChange, isChange } from "../../../core/contract/control-plane/step-changes.ts";
  import Term from "../../glossary/Term.svelte";
  import { stepText as t } from "../../text/controller-steps.ts";

  const { delivery, isBusy }: { delivery: DeliveredEvent | undefined; isBusy: boolean } = $props();

  const changes = $derived(delivery?.reconciliations.flatMap(({ writes }) => writes.filter(isChange)) ?? []);

  /** The panel is small, so the bookkeeping comes last. */
  function changesFirst<T>(items: readonly T[], changesSomething: (item: T) => boolean): T[] {
    return items.toSorted((a, b) => Number(changesSomething(b)) - Number(changesSomething(a)));
  }
</script>

<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<div
  class="scroll small"
  role="status"
  aria-busy={isBusy}
  aria-label={t.reaction}
  tabindex="0"
  data-testid="reconciliation"
>
  {#if delivery === undefined}
    <p class="muted">{t.nothingDelivered}</p>
  {:else}
    {#if changes.length > 0}<p class="change" data-testid="step-change">{t.changed(delivery.event.to, changes)}</p>{/if}
    <p class="muted">{t.delivered(delivery.event)}</p>
    {#each changesFirst(delivery.reconciliations, hasChange) as { controller, object, compared, writes }, at (at)}
      <h3>
        <span class="accent"><Term id="controller" label={controller} focusable={false} /></span>
        {t.wokeFor(object)}
      </h3>
      <dl>
        {#if compared.length > 0}<dt>{t.compared}</dt>{/if}
        {#each compared as { what, desired, actual }, row (row)}
          <dd>
            {what}: {t.desired}&nbsp;<b>{desired}</b>, {t.actual}&nbsp;<b class={{ warn: desired !== actual }}>
              {actual}
            </b>
          </dd>
        {/each}
        <dt>{t.wrote}</dt>
        {#each changesFirst(writes, isChange) as write, row (row)}
          <dd>
            {t.write(write)}{#if write.error !== ""}<span class="bad">: {write.error}</span>{/if}
          </dd>
        {:else}
          <dd class="muted">{t.nothing}</dd>
        {/each}
      </dl>
    {:else}
      <p>{delivery.done ? t.nobodyWoke : t.reacting}</p>
    {/each}
  {/if}
</div>

<style>
  div {
    grid-area: reaction;
    padding: var(--s1) var(--s3);
    line-height: 16px;
    overflow-wrap: anywhere;
  }
  div:focus-visible {
    box-shadow: inset 0 0 0 2px var(--accent);
  }
  .change {
    margin-bottom: var(--s1);
    padding: var(--s1) var(--s2);
    border-radius: var(--radius-s);
    background: var(--accent-soft);
    font-weight: 600;
  }
  h3 {
    margin-top: var(--s1);
    font: inherit;
  }
  h3 span,
  b {
    font-weight: 600;
  }
  dl {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    column-gap: var(--s2);
  }
  dt {
    grid-column: 1;
    color: var(--ink-3);
  }
  dd {
    grid-column: 2;
  }
</style>
