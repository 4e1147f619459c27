<!-- Opens the self-test: in Settings, and wherever a lab has failed to start. -->
<script lang="ts">
  import { lab, screen } from "../state/app.svelte.ts";
  import { text } from "../text/index.ts";
</script>

<button
  type="button"
  class="btn"
  data-testid="self-test"
  disabled={!lab.online}
  onclick={() => (screen.dialog = { kind: "self-test" })}
>
  {text.selfTest.open}
</button>
