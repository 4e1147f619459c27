<!-- A decorative icon. Screen readers skip it, so it needs a label beside it. -->
<script lang="ts">
  import { icons } from "./icons.ts";

  const { name, size = 16 }: { name: string; size?: number } = $props();
</script>

<svg class="i" viewBox="0 0 16 16" aria-hidden="true" style:width="{size}px" style:height="{size}px">
  <path d={icons[name] ?? ""} />
</svg>
