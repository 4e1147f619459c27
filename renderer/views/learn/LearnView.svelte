<!-- The Learn page: the path through the lessons and drills, and the class. -->
<script lang="ts">
  import ClassPanel from "../../classroom/ClassPanel.svelte";
  import Segments from "../../parts/Segments.svelte";
  import { useApp } from "../../state/app.svelte.ts";
  import { text } from "../../text/index.ts";
  import { learnText as t } from "../../text/learn.ts";
  import PathTab from "./PathTab.svelte";
  import { LearnStore } from "./store.svelte.ts";

  const app = useApp();
  const { drills, lab } = app;
  const learn = app.feature(LearnStore);
  const tabs = [
    ["path", t.tabs.path],
    ["class", t.tabs.class],
  ] as const;

  lab.whileOnline(
    () => {
      drills.follow();
      void learn.load();
    },
    () => learn.changes,
  );
</script>

<section class="view" aria-label={text.views.learn} data-testid="learn">
  <div class="pane-head">
    <h1>{text.views.learn}</h1>
    <Segments label={t.tabsLabel} choices={tabs} value={learn.tab} onchange={(tab) => (learn.tab = tab)} />
  </div>
  {#if learn.tab === "class"}<ClassPanel />{:else}<PathTab />{/if}
</section>

<style>
  .pane-head {
    gap: var(--s4);
  }
</style>
