<!-- The trace of a command: an overview of its stages, the writes that it caused, and its own requests. -->
<script lang="ts">
  import { SvelteSet } from "svelte/reactivity";
  import { agentName, isFailure, mayStillWrite } from "../../../core/contract/kubernetes/request-groups.ts";
  import type { FollowedRequest } from "../../../core/contract/kubernetes/state.ts";
  import { requestName } from "../../../core/contract/kubernetes/state.ts";
  import { base64OfText } from "../../derive/bytes.ts";
  import { clockMs } from "../../derive/format.ts";
  import Empty from "../../parts/Empty.svelte";
  import { useApp } from "../../state/app.svelte.ts";
  import { kubernetesText as t } from "../../text/kubernetes.ts";
  import { stagesText } from "../../text/request-stages.ts";
  import { causeTree, isEvent } from "./cause-tree.ts";
  import CommandObjects from "./CommandObjects.svelte";
  import CommandStages from "./CommandStages.svelte";
  import Lanes from "./Lanes.svelte";
  import RequestStages from "./RequestStages.svelte";
  import TreeLines from "./TreeLines.svelte";
  import RequestTarget from "./RequestTarget.svelte";
  import { KubernetesStore } from "./store.svelte.ts";

  const app = useApp();
  const { screen } = app;
  const kubernetes = app.feature(KubernetesStore);

  let events = $state(false);
  /** Expanding the stages lasts. Collapsing them holds for one command, so that the next refusal is not hidden. */
  let expanded = $state(false);
  let collapsedCommand = $state("");
  /** The requests that were opened; only they render their stages. */
  const opened = new SvelteSet<string>();
  const followed = $derived(kubernetes.followed ?? []);
  const own = $derived(followed.filter((one) => one.depth === 0));
  const branches = $derived(causeTree(followed, events));
  const eventCount = $derived(followed.filter((one) => one.depth > 0 && isEvent(one)).length);
  const wrote = $derived(own.some((one) => one.written.length > 0));
  const begin = $derived(Math.min(...followed.map((one) => one.request.at)));
  const command = $derived(kubernetes.commandShown);
  /** The stages make room for a write's effects, unless a lesson or the user asks for them. */
  const showsDetails = $derived(
    command !== undefined &&
      command.id !== collapsedCommand &&
      (expanded || !wrote || !screen.shows("command-requests") || isFailure(command.main)),
  );

  function toggleDetails(): void {
    expanded = !showsDetails;
    collapsedCommand = expanded ? "" : (command?.id ?? "");
  }

  const who = ({ request }: FollowedRequest): string =>
    request.command !== "" ? request.command : agentName(request.agent);
</script>

{#snippet request(one: FollowedRequest, lines: readonly boolean[])}
  <li>
    <details data-testid="followed-request" ontoggle={() => opened.add(requestName(one.request))}>
      <summary>
        <TreeLines {lines} />
        {#each one.written as { revision } (revision)}
          <span class="badge accent" title={t.revisionTitle}>r{revision}</span>
        {/each}
        <span class="nowrap">
          {#if one.depth > 0}<b class="strong">{who(one)}</b>{/if}
          {one.request.verb}
        </span>
        <span class="mono target"><RequestTarget request={one.request} /></span>
        {#if one.request.code >= 400 || one.request.message !== ""}
          <span class={["badge", { bad: isFailure(one.request) }]}>
            {t.answered(one.request)}
          </span>
        {/if}
        {#if one.request.agent === "kubelet" && one.request.from === "controller"}
          <span class="badge" title={t.simulatedKubelet}>
            {t.simulated}
          </span>
        {/if}
        <span class="grow"></span>
        <span class="mono faint micro nowrap">+{t.after(one.request.at - begin)}</span>
      </summary>
      {#if one.because !== "command"}<p class="small muted because">{t.because(one)}</p>{/if}
      {#if opened.has(requestName(one.request))}<RequestStages request={one.request} />{/if}
      <Lanes {one} onobject={(key) => kubernetes.show(base64OfText(key))} />
    </details>
  </li>
{/snippet}

<div class="bar">
  <h2 class="cut">{command === undefined ? t.followTitle : command.words}</h2>
  {#if command !== undefined}
    <span class="mono target"><RequestTarget request={command.main} /></span><span class="faint small mono nowrap">
      {clockMs(command.at)}
    </span>
  {/if}
</div>
{#if kubernetes.followed === null}
  <Empty title={t.following} />
{:else if followed.length === 0}
  <Empty title={t.lost} />
{:else}
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <div class="scroll all" role="region" tabindex="0" aria-label={t.followTitle} data-testid="followed">
    {#if screen.shows("command-stages")}<CommandStages {followed} words={command?.words ?? ""} />{/if}
    {#if screen.shows("request-stages") && command?.main.stages !== undefined}
      <div class="between">
        {#if showsDetails}<h3>{stagesText.title}</h3>{:else}<RequestStages request={command.main} compact isMain />{/if}
        <span class="grow"></span>
        {#if screen.shows("command-requests")}
          <button class="btn toggle" aria-expanded={showsDetails} onclick={toggleDetails}>
            {stagesText.details}
          </button>
        {/if}
      </div>
      {#if showsDetails}<RequestStages request={command.main} isMain />{/if}
    {/if}
    {#if screen.shows("command-writes")}
      <CommandObjects {followed} />
      {#if wrote}
        <div class="between">
          <h3 data-testid="followed-rest">{t.consequences(followed.length - own.length - eventCount)}</h3>
          {#if eventCount > 0}
            <button class="btn quiet" aria-pressed={events} onclick={() => (events = !events)}>
              {t.events(eventCount)}
            </button>
          {/if}
        </div>
        <ol data-testid="followed-tree">
          {#each branches as { one, lines } (requestName(one.request))}{@render request(one, lines)}{/each}
        </ol>
      {:else}
        <p class="small muted between">
          {command !== undefined && mayStillWrite(command.main) ? t.unconfirmed : t.readOnly}
        </p>
      {/if}
      {#if kubernetes.followedMore}<p class="small faint">{t.moreFollowed}</p>{/if}
    {/if}
    {#if screen.shows("command-requests")}
      <div class="between"><h3>{t.ownRequests}</h3></div>
      <ol>
        {#each own as one (requestName(one.request))}{@render request(one, [])}{/each}
      </ol>
    {/if}
  </div>
{/if}

<style>
  .bar {
    display: flex;
    align-items: center;
    gap: var(--s2);
    padding: var(--s2) var(--s4);
    flex: none;
    min-width: 0;
  }
  .bar h2 {
    flex: none;
  }
  .bar .nowrap {
    margin-left: auto;
  }
  .all {
    flex: 1;
    padding: 0 var(--s4) var(--s4);
  }
  .all:focus-visible {
    box-shadow: inset 0 0 0 2px var(--accent);
    border-radius: 0;
  }
  summary {
    display: flex;
    align-items: center;
    gap: 6px;
    height: 26px;
    min-width: 0;
    padding-right: var(--s1);
    font-size: var(--t-small);
    list-style: none;
    border-radius: var(--radius-s);
  }
  summary::-webkit-details-marker {
    display: none;
  }
  summary:hover,
  details[open] > summary {
    background: var(--hover);
  }
  .between {
    display: flex;
    align-items: center;
    gap: var(--s2);
    min-height: 32px;
  }
  .toggle {
    height: 24px;
  }
  .toggle[aria-expanded="true"] {
    background: var(--accent-soft);
    color: var(--accent);
  }
  .target {
    display: flex;
    min-width: 0;
  }
  .because {
    padding: var(--s2) 0 0;
  }
</style>
