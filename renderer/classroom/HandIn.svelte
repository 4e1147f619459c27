<!-- Asks for the learner's name, and exports their results. -->
<script lang="ts">
  import { LEARNER_CHARS_MAX } from "../../core/contract/classroom/state.ts";
  import { download } from "../parts/download.ts";
  import { useApp } from "../state/app.svelte.ts";
  import { Attempt } from "../state/attempt.svelte.ts";
  import { classText } from "../text/classroom.ts";
  import Section from "./Section.svelte";
  import { ClassroomStore } from "./store.svelte.ts";

  const app = useApp();
  const { lab } = app;
  const classroom = app.feature(ClassroomStore);
  const t = classText.handIn;
  const id = $props.id();
  const attempt = new Attempt();
  let typed = $state<string | undefined>(undefined);
  let saved = $state("");
  const name = $derived(typed ?? classroom.learner?.learner ?? "");

  async function exportResults(): Promise<void> {
    saved = "";
    const file = await lab.call("class.export", { learner: name });
    download(new Blob([file.text], { type: file.type }), file.name);
    saved = t.saved(file.name);
    await classroom.load();
  }
</script>

<Section title={t.title} testid="class-hand-in">
  <form onsubmit={(event) => (event.preventDefault(), attempt.run(exportResults))}>
    <label for={id}>{t.name}</label>
    <input
      {id}
      class="field"
      required
      autocomplete="name"
      maxlength={LEARNER_CHARS_MAX}
      placeholder={t.placeholder}
      data-testid="class-learner"
      bind:value={() => name, (value) => (typed = value)}
    />
    <button class="btn main" disabled={!lab.online} data-testid="class-export">{t.export}</button>
    <span class="muted small" role="status">{saved}</span>
  </form>
  {#if attempt.failure !== ""}<p class="bad" role="alert">{attempt.failure}</p>{/if}
  {#if classroom.learner !== undefined}<p class="muted small">{t.contents(classroom.learner)}</p>{/if}
</Section>

<style>
  form {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--s2);
  }
  input {
    width: 220px;
  }
</style>
