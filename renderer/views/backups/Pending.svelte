<!-- Takes the place of a report that has not arrived: its progress, or why it failed. -->
<script lang="ts">
  import type { Snippet } from "svelte";
  import Empty from "../../parts/Empty.svelte";
  import { useApp } from "../../state/app.svelte.ts";
  import { backupsText as t } from "../../text/backups.ts";
  import { capitalized } from "../../text/wording.ts";
  import Progress from "./Progress.svelte";
  import type { Query } from "../../state/query.svelte.ts";
  import { BackupsStore } from "./store.svelte.ts";

  interface Props {
    readonly query: Query<unknown>;
    readonly title: string;
    /** The backups that the report is about. */
    readonly ids: readonly string[];
    readonly onretry: () => unknown;
    /** Further buttons for a failure. */
    readonly children?: Snippet;
  }
  const { query, title, ids, onretry, children }: Props = $props();
  const app = useApp();
  const { lab } = app;
  const backups = app.feature(BackupsStore);
  const isAboutFile = $derived(backups.all?.some(({ name }) => query.failure.startsWith(`${name} `)) === true);
  const progress = $derived(backups.all?.find((one) => ids.includes(one.id) && one.progress !== null)?.progress);
</script>

{#if query.failure === ""}
  <Progress {title} progress={progress ?? null} oncancel={() => backups.cancel(...ids)} />
{:else}
  <div class="failed" role="alert">
    <Empty
      title={query.canceled ? t.canceled : t.failed(title)}
      hint={query.canceled ? "" : isAboutFile ? query.failure : capitalized(query.failure)}
    >
      <button type="button" class="btn" disabled={!lab.online} onclick={() => void onretry()}>{t.retry}</button>
      {@render children?.()}
    </Empty>
  </div>
{/if}

<style>
  .failed {
    margin: auto;
    overflow-wrap: anywhere;
  }
</style>
