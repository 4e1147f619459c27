<!-- The button row of a form in a dialog: Cancel, then the form's own buttons. -->
<script lang="ts">
  import type { Snippet } from "svelte";
  import { text } from "../text/index.ts";

  const { oncancel, children }: { oncancel: () => void; children: Snippet } = $props();
</script>

<footer>
  <button type="button" class="btn" onclick={oncancel}>{text.dialog.cancel}</button>
  {@render children()}
</footer>

<style>
  footer {
    display: flex;
    justify-content: flex-end;
    gap: var(--s2);
  }
</style>
