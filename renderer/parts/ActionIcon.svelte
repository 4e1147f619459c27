<!-- An action as an icon button. Its tooltip gives the reason if it is unavailable. -->
<script lang="ts">
  import type { Action } from "../state/screen.svelte.ts";
  import Icon from "./Icon.svelte";

  const { action }: { action: Action } = $props();
</script>

<button
  class={["btn quiet icon", { danger: action.tone === "bad" }]}
  aria-label={action.label}
  title={action.blocked || action.label}
  disabled={(action.blocked ?? "") !== ""}
  data-testid={action.id}
  onclick={() => action.run()}
>
  <Icon name={action.icon ?? ""} size={14} />
</button>
