<!--
  Bars for etcd's revision and the highest one that each API server has seen. A longer bar means that etcd was restored.
-->
<script lang="ts">
  import { useApp } from "../../state/app.svelte.ts";
  import { kubernetesText as t } from "../../text/kubernetes.ts";
  import type { ApiserverHealth } from "./apiserver-health.ts";

  interface Props {
    readonly revision: number;
    readonly servers: readonly (ApiserverHealth & { readonly host: string })[];
  }
  const { revision, servers }: Props = $props();
  const { screen } = useApp();
  const most = $derived(Math.max(1, revision, ...servers.map(({ seen }) => seen)));
  const share = (n: number): string => `${(n / most) * 100}%`;
</script>

{#snippet bar(name: string, seen: number, beyond: number, words: string)}
  <li class="small">
    <b class="strong">{name}</b>
    <span class="track" aria-hidden="true">
      <i style:width={share(seen - beyond)}></i>{#if beyond > 0}<i class="beyond" style:width={share(beyond)}></i>{/if}
    </span>
    <span class="mono">{seen === 0 ? "" : seen}</span><span class={["muted", { bad: beyond > 0 }]}>{words}</span>
  </li>
{/snippet}

<ul aria-label={t.scale} data-testid="revisions">
  {@render bar(t.stops.names.etcd, revision, 0, revision === 0 ? t.noMembers : t.store)}
  {#each servers as { host, seen, condition } (host)}
    {@render bar(
      host,
      seen,
      condition === "ahead" ? seen - revision : 0,
      screen.shows("server-status") ? t.state[condition] : t.stops.names.server,
    )}
  {/each}
</ul>

<style>
  ul {
    display: grid;
    grid-template-columns: max-content minmax(80px, 1fr) max-content max-content;
    gap: var(--s1) var(--s2);
    max-width: 860px;
  }
  li {
    display: grid;
    grid-column: 1 / -1;
    grid-template-columns: subgrid;
    align-items: center;
  }
  .track {
    display: flex;
    height: 8px;
    background: var(--track);
    border-radius: var(--radius-s);
    overflow: hidden;
  }
  .track i {
    background: var(--accent);
    transition: width var(--change);
  }
  .track .beyond {
    background: repeating-linear-gradient(135deg, var(--bad) 0 4px, transparent 4px 7px);
  }
  .mono {
    text-align: right;
  }
  @media (forced-colors: active) {
    .track i {
      forced-color-adjust: none;
    }
  }
</style>
