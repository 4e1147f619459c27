<!-- Suggested experiments. Clicking a line types it into the terminal without running it. -->
<script lang="ts">
  import { showDrill } from "../../actions/drills.ts";
  import { useApp } from "../../state/app.svelte.ts";
  import { kubernetesText } from "../../text/kubernetes.ts";
  import { experiments } from "./experiments.ts";

  const app = useApp();
  const { lab, preferences, terminals } = app;
  const t = kubernetesText.experiments;
  /** The drill about caches that are stale after a restore. */
  const STALE_CACHES = "stale-caches";
  const all = $derived(
    experiments(
      lab.members.filter((member) => member.spare !== true && member.raft?.role !== "learner").map(({ host }) => host),
    ),
  );
</script>

<div class="cards" data-testid="experiments">
  {#each all as { name, lines } (name)}
    {const [title, words] = $derived(t.all[name])}
    <section aria-label={title}>
      <h3>{title}</h3>
      <p class="small muted">{words}</p>
      {#each lines as line (line)}
        <button
          class="line mono cut"
          title="{t.propose}: {line}"
          aria-label="{t.propose}: {line}"
          onclick={() => terminals.type(terminals.front, line, "propose")}
        >
          {line}
        </button>
      {/each}
      {#if name === "past"}
        <div class="ways">
          <button class="btn" onclick={() => preferences.set("view", "snapshots")}>{t.toSnapshots}</button><button
            class="btn"
            onclick={() => showDrill(app, STALE_CACHES)}
          >
            {t.toDrills}
          </button>
        </div>
      {/if}
    </section>
  {/each}
</div>

<style>
  .cards {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(max(270px, 34%), 1fr));
    gap: var(--s3);
    max-width: 1400px;
  }
  .ways {
    display: flex;
    flex-wrap: wrap;
    gap: var(--s2);
    padding-top: var(--s1);
  }
  section {
    display: grid;
    align-content: start;
    gap: var(--s1);
    padding: var(--s3);
    border: 1px solid var(--line);
    border-radius: var(--radius);
    background: var(--surface);
    min-width: 0;
  }
  p {
    line-height: 17px;
  }
  .line {
    height: 24px;
    line-height: 22px;
    padding: 0 var(--s2);
    border: 1px solid var(--line);
    border-radius: var(--radius-s);
    background: var(--sunken);
  }
  .line:hover {
    background: var(--hover);
  }
</style>
