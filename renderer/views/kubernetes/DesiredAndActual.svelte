<!-- For a lesson: an object that holds a desired state, beside the object that a controller makes from it. -->
<script lang="ts">
  import { useApp } from "../../state/app.svelte.ts";
  import { kubernetesText as t } from "../../text/kubernetes.ts";
  import { LiveAnswer } from "./object-page.svelte.ts";

  /** Both are keys in base64. */
  const { desired, actual }: { desired: string; actual: string } = $props();
  const app = useApp();
  const { lab } = app;
  const read = async (key: string) => (await lab.call("kubernetes.object", { key, revision: 0 })).found;
  const sides = [
    ["desired", new LiveAnswer(app, () => read(desired))],
    ["actual", new LiveAnswer(app, () => read(actual))],
  ] as const;
  /** The metadata would push the fields that differ out of sight, and the heading has the name. */
  const withoutMetadata = (yaml: string): string => yaml.replace(/^metadata:\n(?: .*\n?)*/m, "");
</script>

<div class="sides" data-testid="desired-and-actual">
  {#each sides as [side, { value: found, failure }] (side)}
    <section aria-label={t.states[side]} data-testid="state-{side}">
      <h2>
        {t.states[side]}{#if found}<span class="muted">: {found.kind} {found.name}</span>{/if}
      </h2>
      {#if found}
        <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
        <pre class="scroll" tabindex="0">{withoutMetadata(found.yaml)}</pre>
      {:else if failure !== ""}
        <p class="bad small" role="alert">{t.failed} {failure}</p>
      {:else}
        <p class="muted">{found === null ? t.states.missing : t.loading}</p>
      {/if}
    </section>
  {/each}
</div>

<style>
  .sides {
    flex: 1;
    min-height: 0;
    display: grid;
    grid-template: minmax(0, 1fr) / 1fr 1fr;
    border-top: 1px solid var(--line);
    background: var(--surface);
  }
  section {
    display: flex;
    flex-direction: column;
    gap: var(--s2);
    min-width: 0;
    padding: var(--s3) var(--s4);
  }
  section + section {
    border-left: 1px solid var(--line);
  }
</style>
