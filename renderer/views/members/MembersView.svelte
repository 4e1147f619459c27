<!-- The Internals view: one member's metrics, configuration, process log and data directory. -->
<script lang="ts">
  import { hasNoEtcd, memberLabel } from "../../derive/member-display.ts";
  import Empty from "../../parts/Empty.svelte";
  import Segments from "../../parts/Segments.svelte";
  import { useApp } from "../../state/app.svelte.ts";
  import { text } from "../../text/index.ts";
  import ConfigurationTab from "./ConfigurationTab.svelte";
  import DiskTab from "./DiskTab.svelte";
  import LogTab from "./LogTab.svelte";
  import type { MemberTab } from "./member-tab.ts";
  import MetricsTab from "./MetricsTab.svelte";
  import Term from "../../glossary/Term.svelte";
  import { roleTerm } from "../../glossary/terms.ts";

  const { lab, preferences } = useApp();
  const t = text.member;
  const tabs = Object.entries(t.tabs) as readonly (readonly [MemberTab, string])[];
  const hosts = $derived(lab.members.map((member) => member.host));
  const host = $derived(
    hosts.includes(preferences.get("memberHost")) ? preferences.get("memberHost") : (hosts[0] ?? ""),
  );
  const member = $derived(lab.member(host));
  const tab = $derived(preferences.get("memberTab"));
  const down = $derived(member !== undefined && member.process !== "running" && member.process !== "starting");
</script>

<section class="view" aria-label={text.views.members} data-testid="members">
  <div class="pane-head">
    <h1>{host === "" ? text.views.members : host}</h1>
    {#if member !== undefined}
      <span class="count"><Term id={roleTerm(member)} label={memberLabel(member)} /></span>
    {/if}
    <Segments label={t.tabsLabel} choices={tabs} value={tab} onchange={(one) => preferences.set("memberTab", one)} />
    <span class="grow"></span>
    {#if hosts.length > 1}
      <Segments
        label={t.hosts}
        choices={hosts.map((one) => [one, one] as const)}
        value={host}
        onchange={(one) => preferences.set("memberHost", one)}
      />
    {/if}
  </div>
  {#if lab.state === null}
    <Empty title={lab.sentence.first} hint={lab.sentence.rest} />
  {:else if host === ""}
    <Empty title={t.empty} hint={text.cluster.emptyHint} command={text.cluster.emptyCommand} />
  {:else if member !== undefined && hasNoEtcd(member)}
    <Empty title={t.bare(host)} hint={t.bareHint} command={t.bareCommand} />
  {:else}
    {#if lab.past === null && down && tab === "metrics"}<p class="down small warn" role="status">{t.notLive}</p>{/if}
    {#key host}
      {#if tab === "metrics"}
        <MetricsTab {host} />
      {:else if lab.past !== null}
        <Empty title={text.rewind.unavailable(t.tabs[tab])} hint={text.rewind.unavailableHint} />
      {:else if tab === "configuration"}
        <ConfigurationTab {host} />
      {:else if tab === "log"}
        <LogTab {host} />
      {:else}
        <DiskTab {host} />
      {/if}
    {/key}
  {/if}
</section>

<style>
  .down {
    padding: 0 var(--s4) var(--s1);
  }
</style>
