<!-- Opens the self-test: in Settings, and wherever a lab has failed to start. -->
<script lang="ts">
  import { useApp } from "../state/app.svelte.ts";
  import { text } from "../text/index.ts";

  const { lab, screen } = useApp();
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
