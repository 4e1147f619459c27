<!-- The first page or a tour: a pane beside the lab and never over it, so that everything else works meanwhile. -->
<script lang="ts">
  import { welcome } from "../state/app.ts";
  import FirstPage from "./FirstPage.svelte";
  import TourPane from "./TourPane.svelte";
</script>

{#if welcome.shown === "tour" && welcome.progress !== null}<TourPane progress={welcome.progress} />{:else}<FirstPage
  />{/if}
