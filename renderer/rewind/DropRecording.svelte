<!-- Opens a recording that is dropped onto the window. -->
<script lang="ts">
  import { rewind } from "../state/app.ts";
  import { text } from "../text/index.ts";

  let over = $state(0);

  const hasFiles = (event: DragEvent): boolean => event.dataTransfer?.types.includes("Files") === true;

  function ondrop(event: DragEvent): void {
    if (!hasFiles(event)) return;
    event.preventDefault();
    over = 0;
    const file = event.dataTransfer?.files[0];
    if (file !== undefined) void rewind.open(file);
  }
</script>

<svelte:window
  ondragenter={(event) => hasFiles(event) && (event.preventDefault(), (over += 1))}
  ondragleave={(event) => hasFiles(event) && (over = Math.max(0, over - 1))}
  ondragover={(event) => hasFiles(event) && event.preventDefault()}
  {ondrop}
/>

{#if over > 0}
  <div class="drop" role="status" data-testid="drop">
    <div>
      <p class="strong">{text.rewind.drop}</p>
      <p class="muted small">{text.rewind.dropHint}</p>
    </div>
  </div>
{/if}

<style>
  .drop {
    position: fixed;
    inset: 0;
    z-index: 40;
    display: grid;
    place-items: center;
    background: var(--shade);
    pointer-events: none;
  }
  .drop div {
    padding: var(--s6) var(--s8);
    background: var(--raised);
    border: 2px dashed var(--accent);
    border-radius: 10px;
    text-align: center;
    box-shadow: var(--shadow);
  }
  p {
    font-size: var(--t-title);
  }
  p.small {
    font-size: var(--t-small);
  }
</style>
