<!-- A number, entered with a slider or typed. -->
<script lang="ts">
  interface Props {
    readonly label: string;
    readonly most: number;
    readonly step: number;
    amount: number;
  }
  let { label, most, step, amount = $bindable() }: Props = $props();
</script>

<label>
  {label}
  <span class="amount">
    <input type="range" min="0" max={most} {step} bind:value={amount} aria-label={label} />
    <input
      class="field right"
      type="number"
      min="0"
      max={most}
      bind:value={amount}
      aria-label={label}
      data-testid="fault-amount"
    />
  </span>
</label>

<style>
  label {
    display: grid;
    gap: var(--s1);
    font-size: var(--t-small);
    color: var(--ink-2);
  }
  .amount {
    display: grid;
    grid-template-columns: 1fr 84px;
    gap: var(--s3);
    align-items: center;
  }
  input[type="range"] {
    appearance: none;
    height: 20px;
    background: linear-gradient(var(--track), var(--track)) center / 100% 2px no-repeat;
  }
  input[type="range"]::-webkit-slider-thumb {
    appearance: none;
    width: 14px;
    height: 14px;
    border-radius: 50%;
    background: var(--raised);
    border: 2px solid var(--accent);
  }
  input[type="range"]::-moz-range-thumb {
    width: 10px;
    height: 10px;
    border-radius: 50%;
    background: var(--raised);
    border: 2px solid var(--accent);
  }
  .field {
    color: var(--ink);
  }
</style>
