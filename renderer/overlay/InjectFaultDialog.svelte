<!-- All faults that can be injected into a member, with the reason for each one that is unavailable. -->
<script lang="ts">
  import { untrack } from "svelte";
  import { hostActions } from "../actions/control-plane.ts";
  import Dialog from "../parts/Dialog.svelte";
  import Icon from "../parts/Icon.svelte";
  import Segments from "../parts/Segments.svelte";
  import { useApp } from "../state/app.svelte.ts";
  import { offersHeal } from "../state/guidance.ts";
  import type { Action } from "../state/screen.svelte.ts";
  import { text } from "../text/index.ts";

  const { host: first, onclose }: { host: string; onclose: () => void } = $props();
  const app = useApp();
  const { lab, screen } = app;
  const t = text.breaking;
  let host = $state(untrack(() => first));
  const member = $derived(lab.member(host));

  function choose(action: Action): void {
    // An action that needs more input opens its own dialog in place of this one.
    screen.dialog = null;
    action.run();
  }
</script>

<Dialog title={t.title} {onclose}>
  <Segments
    label={t.member}
    choices={lab.members.map((one) => [one.host, one.host] as const)}
    value={host}
    onchange={(one) => (host = one)}
  />
  {#if member !== undefined}
    <ul class="scroll" data-testid="break-list">
      {#each hostActions(app, member) as action (action.id)}
        {const reason = $derived(action.blocked ?? "")}
        <li class={{ apart: action.separated }}>
          <button
            class={{ bad: action.tone === "bad" }}
            aria-disabled={reason !== ""}
            aria-describedby={reason === "" ? undefined : `why-${action.id}`}
            data-testid="break-{action.id}"
            onclick={() => reason === "" && choose(action)}
          >
            <Icon name={action.icon ?? ""} /><span>{action.label}</span>
          </button>
          {#if reason !== ""}<span class="faint small" id="why-{action.id}">{reason}</span>{/if}
        </li>
      {/each}
    </ul>
  {/if}
  <p class="muted small">{t.hint} {offersHeal(app) ? t.healHint : ""}</p>
</Dialog>

<style>
  ul {
    max-height: 52vh;
  }
  li {
    padding: 1px 0;
  }
  .apart {
    border-top: 1px solid var(--line);
    margin-top: var(--s1);
    padding-top: var(--s1);
  }
  button {
    display: flex;
    align-items: center;
    gap: var(--s2);
    width: 100%;
    min-height: var(--row);
    padding: 0 var(--s2);
    border-radius: var(--radius-s);
  }
  button :global(svg) {
    color: var(--ink-3);
  }
  button:hover,
  button:focus-visible {
    background: var(--accent-soft);
  }
  button:focus-visible {
    box-shadow: inset 0 0 0 2px var(--accent);
  }
  button[aria-disabled="true"] {
    color: var(--ink-3);
  }
  li > span {
    display: block;
    padding: 0 var(--s2) var(--s1) 32px;
  }
</style>
