<!-- The classes that the user has added, and a button that adds one. -->
<script lang="ts">
  import { tick } from "svelte";
  import { CLASS_EXTENSION, type ClassView } from "../../core/contract/classroom/state.ts";
  import { chooseFiles } from "../parts/choose-file.ts";
  import Dialog from "../parts/Dialog.svelte";
  import DialogFooter from "../parts/DialogFooter.svelte";
  import { useApp } from "../state/app.svelte.ts";
  import { Attempt } from "../state/attempt.svelte.ts";
  import { classText } from "../text/classroom.ts";
  import ClassCard from "./ClassCard.svelte";
  import Section from "./Section.svelte";
  import { ClassroomStore } from "./store.svelte.ts";

  const app = useApp();
  const { lab } = app;
  const classroom = app.feature(ClassroomStore);
  const t = classText.classes;
  const removal = new Attempt();
  let removing = $state.raw<ClassView | undefined>(undefined);
  let opener = $state<HTMLButtonElement>();

  async function remove({ name }: ClassView): Promise<void> {
    await classroom.remove(name);
    removing = undefined;
    // The dialog returns the focus to a button that is about to disappear.
    await tick();
    opener?.focus();
  }
</script>

<Section title={t.title} testid="class-list">
  {#snippet buttons()}
    <button
      class="btn"
      disabled={!lab.online}
      data-testid="class-open"
      bind:this={opener}
      onclick={async () => classroom.open(await chooseFiles(CLASS_EXTENSION))}
    >
      {t.open}
    </button>
    <span class="muted small" role="status">{classroom.status}</span>
  {/snippet}
  {#each classroom.rejected as problem, at (at)}<p class="bad" role="alert">{problem}</p>{/each}
  {#each classroom.classes ?? [] as one (one.name)}
    <ClassCard {one} onremove={() => ((removal.failure = ""), (removing = one))} />
  {/each}
  {#if classroom.classes !== undefined}
    <p class="muted small">{classroom.classes.length === 0 ? t.none : t.trust}</p>
  {/if}
</Section>

{#if removing !== undefined}
  {const one = $derived(removing)}
  <Dialog title={t.removeNamed(one.title)} onclose={() => (removing = undefined)}>
    <p>{t.removeHint}</p>
    {#if removal.failure !== ""}<p class="bad" role="alert">{removal.failure}</p>{/if}
    <DialogFooter oncancel={() => (removing = undefined)}>
      <button class="btn danger" data-testid="class-remove-go" onclick={() => removal.run(() => remove(one))}>
        {t.confirm}
      </button>
    </DialogFooter>
  </Dialog>
{/if}
