<!-- The welcome page or a lesson, in a pane beside the lab, so that the rest of the UI stays usable. -->
<script lang="ts">
  import LessonPane from "../lessons/LessonPane.svelte";
  import { useApp } from "../state/app.svelte.ts";
  import WelcomePage from "./WelcomePage.svelte";

  const { welcome } = useApp();
</script>

{#if welcome.shown === "lesson"}<LessonPane />{:else}<WelcomePage />{/if}
