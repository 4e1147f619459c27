<!-- Opens the dialog of the encryption keys, if a value is unreadable because it is encrypted. -->
<script lang="ts">
  import { backupsText } from "../../text/backups.ts";

  const { problems, onkeys }: { problems: readonly string[]; onkeys: () => void } = $props();
</script>

{#if problems.some((problem) => /crypt/i.test(problem))}
  <button class="btn" aria-haspopup="dialog" onclick={onkeys}>{backupsText.keys.open}</button>
{/if}
