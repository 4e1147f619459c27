<!-- A lease's remaining TTL as a ring, dashed if no leader is counting down. The caller shows the TTL as text too. -->
<script lang="ts">
  const { share, still }: { share: number; still: boolean } = $props();
  const AROUND = 2 * Math.PI * 6;
  const drawn = $derived(Math.min(1, Math.max(0, share)) * AROUND);
</script>

<svg width="16" height="16" viewBox="0 0 16 16" aria-hidden="true">
  <circle class="track" cx="8" cy="8" r="6" />
  <circle
    class={["rest", { still }]}
    cx="8"
    cy="8"
    r="6"
    stroke-dasharray={still ? "2 2" : `${drawn} ${AROUND}`}
    transform="rotate(-90 8 8)"
  />
</svg>

<style>
  svg {
    flex: none;
  }
  circle {
    fill: none;
    stroke-width: 2;
  }
  .track {
    stroke: var(--track);
  }
  .rest {
    stroke: var(--accent);
  }
  .still {
    stroke: var(--ink-3);
  }
</style>
