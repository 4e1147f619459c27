<!-- Replaces the whole window while a kept lab restarts, because every view would show that as an outage. -->
<script lang="ts">
  import { span } from "../derive/format.ts";
  import { awaitedIn } from "../derive/kept-lab.ts";
  import Stages from "../parts/Stages.svelte";
  import { useApp } from "../state/app.svelte.ts";
  import type { Keeping } from "../state/keeping.svelte.ts";
  import { lessonText } from "../text/lessons.ts";
  import { reveal } from "./focus.ts";

  const { keeping, lab, labs, screen } = useApp();
  const t = lessonText.keeping;
  const { current } = $derived(keeping);
  const stage = $derived(current === null ? "nothing" : stageOf(current));
  const stages = $derived(Object.values(t.stages).slice(0, Object.keys(t.stages).indexOf(stage) + 1));

  function stageOf({ id, before }: Keeping): keyof typeof t.stages | "nothing" {
    if (id === "") return "save";
    return labs.moving || lab.present?.lab.id !== id ? "open" : awaitedIn(lab.present, before);
  }

  $effect(() => {
    if (current === null || stage !== "nothing") return;
    screen.notice(t.kept(lab.present?.lab.name ?? ""), "plain");
    keeping.current = null;
  });
</script>

{#if current !== null}
  <main data-testid="lesson-keeping" data-stage={stage}>
    {#if current.problem === ""}
      <h1 {@attach reveal}>{t.title}</h1>
      <p class="muted">{t.hint}</p>
      <Stages {stages} />
      <p class="small muted">{lessonText.elapsed(span(Math.max(0, screen.now - current.startedAt)))}</p>
    {:else}
      <h1>{current.id === "" ? t.notKept : t.notOpened}</h1>
      <p role="alert">{current.problem}</p>
    {/if}
    <div>
      <button class="btn" disabled={labs.moving} onclick={() => (keeping.current = null)}>
        {current.problem === "" ? t.skip : t.close}
      </button>
    </div>
  </main>
{/if}

<style>
  main {
    display: grid;
    gap: var(--s3);
    max-width: 560px;
    margin: 0 auto;
    padding: 28vh var(--s6) var(--s6);
    overflow-wrap: anywhere;
  }
  h1 {
    font-size: var(--t-title);
  }
  h1:focus-visible {
    box-shadow: none;
  }
</style>
