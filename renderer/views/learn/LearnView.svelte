<!-- The Learn page. -->
<script lang="ts">
  import ClassPanel from "../../classroom/ClassPanel.svelte";
</script>

<section class="view" aria-label="Learn"><ClassPanel /></section>
