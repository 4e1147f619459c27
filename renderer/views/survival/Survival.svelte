<!-- "What does this survive?" -->
<script lang="ts">
  import { text } from "../../text/index.ts";
</script>

<div class="scroll grow" data-testid="survival"><h2>{text.cluster.survivalQuestion}</h2></div>
