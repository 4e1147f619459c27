<!-- One status chip per API server, followed by an explanation of each problem. -->
<script lang="ts">
  import { clock } from "../../derive/format.ts";
  import { useApp } from "../../state/app.svelte.ts";
  import { kubernetesText as t } from "../../text/kubernetes.ts";
  import { apiserverHealth, type ApiserverHealth, storeRevision } from "./apiserver-health.ts";
  import { KubernetesStore } from "./store.svelte.ts";
  import type { ApiserverView } from "../../../core/contract/kubernetes/state.ts";

  const app = useApp();
  const { lab, screen } = app;
  const kubernetes = app.feature(KubernetesStore);
  const revision = $derived(storeRevision(lab.members));
  const assessed = $derived(kubernetes.servers.map((server) => ({ server, ...apiserverHealth(server, revision) })));
  /** The explanations name causes and remedies, so a drill that hides its cause gets only the chips. */
  const explains = $derived(screen.shows("server-banner") && lab.state?.lab.concealed !== true);
  /** A problem that several API servers share is shown once. */
  const troubles = $derived.by(() => {
    const all = new Map<string, { hosts: string[]; tone: ApiserverHealth["tone"]; words: string }>();
    for (const one of assessed) {
      const words = wordsOf(one.server, one);
      if (words === "" || one.condition === "serves" || one.condition === "silent") continue;
      const known = all.get(one.condition);
      if (known === undefined) all.set(one.condition, { hosts: [one.server.host], tone: one.tone, words });
      else known.hosts.push(one.server.host);
    }
    return [...all.values()];
  });

  function wordsOf({ etcd }: ApiserverView, { condition, seen }: ApiserverHealth): string {
    switch (condition) {
      case "ended":
        return t.state.endedWords;
      case "silent":
        return "";
      case "serves":
        return t.state.servesWords(etcd?.revision ?? 0);
      case "ahead":
        return t.state.aheadWords(seen, revision);
      case "haunted":
        return t.state.hauntedWords(etcd?.forgotten ?? 0);
      case "away":
        return t.state.awayWords(
          clock(etcd?.answeredAt === 0 ? (etcd?.failedAt ?? 0) : (etcd?.answeredAt ?? 0)),
          etcd?.failure ?? "",
          seen,
        );
      case "refused":
        return t.state.refusedWords(etcd?.refused ?? "");
    }
  }
</script>

{#if kubernetes.servers.length > 0 && screen.shows("server-status")}
  <div class="strip" role="group" aria-label={t.strip} data-testid="kubernetes-strip">
    <span class={["small muted nowrap", { bad: revision === 0 }]}>
      {revision === 0 ? t.noMembers : t.members(revision)}
    </span>
    <span class="small muted nowrap servers">{t.stripServers(assessed.length)}</span>
    {#each assessed as { server, condition, tone, seen } (server.host)}
      <span
        class="chip small {tone}"
        title={explains ? wordsOf(server, { condition, tone, seen }) : undefined}
        data-testid="apiserver-{server.host}"
      >
        <i class="dot" aria-hidden="true"></i><b class="strong">{server.host}</b>
        <span class="words">{t.state[condition]}{condition === "ahead" ? `, ${seen}` : ""}</span>
      </span>
    {/each}
  </div>
  {#if explains}
    {#each troubles as { hosts, tone, words } (hosts.join() + tone)}
      <p class="trouble small {tone}" role="status" data-testid="kubernetes-trouble">
        <b class="strong">{hosts.join(", ")}:</b> <span>{words}</span>
      </p>
    {/each}
  {/if}
{/if}

<style>
  .strip {
    display: flex;
    align-items: center;
    flex-wrap: wrap;
    gap: var(--s1) var(--s3);
    padding: 0 var(--s4) var(--s2);
    flex: none;
  }
  .servers {
    margin: 0 calc(-1 * var(--s1)) 0 var(--s2);
  }
  .chip {
    display: inline-flex;
    align-items: center;
    gap: 6px;
    border: 1px solid var(--line);
    border-radius: var(--radius);
    padding: 2px 8px;
    background: var(--surface);
  }
  .chip .words {
    color: var(--ink-2);
  }
  .chip.bad {
    border-color: var(--bad);
    background: var(--bad-soft);
  }
  .chip.warn {
    border-color: var(--warn);
    background: var(--warn-soft);
  }
  .dot {
    width: 7px;
    height: 7px;
  }
  .trouble {
    padding: var(--s2) var(--s4);
    flex: none;
    max-height: 96px;
    overflow: auto;
    line-height: 17px;
  }
  .trouble span {
    color: var(--ink);
  }
  .trouble.bad {
    background: var(--bad-soft);
  }
  .trouble.warn {
    background: var(--warn-soft);
  }
</style>
