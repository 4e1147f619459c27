<!-- A segmented control, with the role and the keyboard behavior of a radio group. -->
<script lang="ts" generics="T extends string">
  interface Props {
    readonly label: string;
    readonly choices: readonly (readonly [T, string])[];
    readonly value: T;
    readonly onchange: (value: T) => void;
  }
  const { label, choices, value, onchange }: Props = $props();
  let group: HTMLDivElement;

  function onkeydown(event: KeyboardEvent): void {
    const step =
      event.key === "ArrowRight" || event.key === "ArrowDown"
        ? 1
        : event.key === "ArrowLeft" || event.key === "ArrowUp"
          ? -1
          : 0;
    if (step === 0) return;
    event.preventDefault();
    event.stopPropagation();
    const at = choices.findIndex(([one]) => one === value);
    const next = (at + step + choices.length) % choices.length;
    const choice = choices[next];
    if (choice === undefined) return;
    onchange(choice[0]);
    group.querySelectorAll<HTMLElement>("[role=radio]")[next]?.focus();
  }
</script>

<div class="seg" role="radiogroup" aria-label={label} bind:this={group} {onkeydown} tabindex="-1">
  {#each choices as [one, name] (one)}
    <button
      type="button"
      role="radio"
      aria-checked={one === value}
      tabindex={one === value ? 0 : -1}
      onclick={() => onchange(one)}
    >
      {name}
    </button>
  {/each}
</div>

<style>
  .seg {
    display: inline-flex;
    border: 1px solid var(--line);
    border-radius: var(--radius);
    padding: 1px;
    background: var(--sunken);
    flex: none;
  }
  button {
    font-size: var(--t-small);
    white-space: nowrap;
    line-height: 22px;
    padding: 0 8px;
    border-radius: 4px;
    color: var(--ink-2);
  }
  button:hover {
    color: var(--ink);
  }
  button[aria-checked="true"] {
    background: var(--raised);
    color: var(--ink);
    font-weight: 500;
    box-shadow: 0 0 0 1px var(--line-strong);
  }
  button:focus-visible {
    box-shadow: var(--focus);
  }
</style>
