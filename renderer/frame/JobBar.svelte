<!-- The bar above a job. Instead of a lab's status, it has the way back to a lesson, drill or exam that is still open. -->
<script lang="ts">
  import { LessonStore } from "../lessons/store.svelte.ts";
  import { useApp } from "../state/app.svelte.ts";
  import { text } from "../text/index.ts";
  import { viewEntries } from "../views/index.ts";
  import PaletteButton from "./PaletteButton.svelte";
  import { focusView } from "./pane-focus.ts";

  const app = useApp();
  const { drills, navigation, preferences, terminals, welcome } = app;
  const lesson = app.feature(LessonStore);
  const t = text.top.back;
  const { drill, exam } = $derived(drills);
  const toPractice = $derived.by(() => {
    if (navigation.view === "drills") return "";
    if (exam !== null) return t.exam;
    return drill === null || drill === undefined ? "" : t.drill(drill.title);
  });

  $effect(() => {
    if (welcome.lesson !== "") lesson.follow();
  });

  function backToDrill(): void {
    preferences.set("view", "drills");
    if (drills.isWorking) terminals.focusSoon();
  }
</script>

{#snippet back(testid: string, label: string, go: () => void)}
  <button class="btn main" data-testid={testid} onclick={() => (go(), focusView())}>
    <span class="cut">{label}</span>
  </button>
{/snippet}

<header>
  <b class="strong nowrap">{text.product}</b>
  <span class="grow cut muted">{viewEntries[navigation.view].about}</span>
  {#if preferences.alone === null}
    {#if lesson.view !== null}{@render back("back-to-lesson", t.lesson(lesson.view), () => navigation.showLab())}{/if}
    {#if toPractice !== ""}{@render back("back-to-drill", toPractice, backToDrill)}{/if}
  {/if}
  <PaletteButton />
</header>

<style>
  header {
    display: flex;
    align-items: center;
    gap: var(--s3);
    padding: 0 var(--s3) 0 var(--s4);
    border-bottom: 1px solid var(--line);
    background: var(--surface);
    min-width: 0;
  }
  .btn {
    flex: 0 1 auto;
    min-width: 0;
  }
</style>
