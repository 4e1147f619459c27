<!-- The Class tab of the Learn page: the learner's classes, handing in results, and a teacher's overview. -->
<script lang="ts">
  import { untrack } from "svelte";
  import Loading from "../parts/Loading.svelte";
  import { useApp } from "../state/app.svelte.ts";
  import { classText } from "../text/classroom.ts";
  import { LearnStore } from "../views/learn/store.svelte.ts";
  import ClassList from "./ClassList.svelte";
  import CollectedResults from "./CollectedResults.svelte";
  import HandIn from "./HandIn.svelte";
  import { ClassroomStore } from "./store.svelte.ts";

  const app = useApp();
  const { lab } = app;
  const learn = app.feature(LearnStore);
  const classroom = app.feature(ClassroomStore);

  $effect(() => {
    void learn.changes;
    if (lab.online) untrack(() => void classroom.load());
  });
</script>

<div class="page scroll" data-testid="class-panel">
  {#if classroom.failure !== ""}<p class="bad" role="alert">{classroom.failure}</p>{/if}
  {#if classroom.classes === undefined && classroom.failure === ""}
    <Loading title={classText.loading} />
  {:else}
    <ClassList />
    <HandIn />
    <CollectedResults />
  {/if}
</div>

<style>
  .page {
    position: relative;
    flex: 1;
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    align-content: start;
    gap: var(--s6);
    padding: var(--s3) var(--s4) var(--s6);
  }
</style>
