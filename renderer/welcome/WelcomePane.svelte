<!-- The welcome page or a tour, in a pane beside the lab, so that the rest of the UI stays usable. -->
<script lang="ts">
  import { welcome } from "../state/app.ts";
  import WelcomePage from "./WelcomePage.svelte";
  import TourPane from "./TourPane.svelte";
</script>

{#if welcome.shown === "tour" && welcome.progress !== null}<TourPane progress={welcome.progress} />{:else}<WelcomePage
  />{/if}
