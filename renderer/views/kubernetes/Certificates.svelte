<!-- One host's certificates, grouped by CA, with their purpose and expiry date. -->
<script lang="ts">
  import type { HostCertificate } from "../../../core/contract/kubernetes/state.ts";
  import Empty from "../../parts/Empty.svelte";
  import Segments from "../../parts/Segments.svelte";
  import { useApp } from "../../state/app.svelte.ts";
  import { Query } from "../../state/query.svelte.ts";
  import { kubernetesText } from "../../text/kubernetes.ts";
  import Term from "../../glossary/Term.svelte";

  const { lab, screen } = useApp();
  const t = kubernetesText.certificates;
  const LOOK_MS = 2000;
  const DAY_MS = 86_400_000;
  const SOON_DAYS = 30;
  let chosen = $state("");
  const query = new Query<readonly HostCertificate[]>();
  const { value: held, failure } = $derived(query);
  const host = $derived(chosen || (lab.members[0]?.host ?? ""));
  const groups = $derived(
    [...new Set(held?.map(({ authority }) => authority))].map((authority) => ({
      authority,
      all: held!.filter((one) => one.authority === authority),
    })),
  );

  // Poll, because no event reports a file that was changed in a terminal.
  $effect(() => {
    const args = { host };
    return query.poll(async () => (await lab.call("kubernetes.certificates", args)).certificates, { everyMs: LOOK_MS });
  });
</script>

{#snippet end({ endsAt }: HostCertificate)}
  {const days = $derived(endsAt === null ? -1 : (endsAt - screen.now) / DAY_MS)}
  <span class={["nowrap", { bad: days < 0, warn: days >= 0 && days < SOON_DAYS }]}>
    {endsAt === null ? t.unreadable : t.ends(new Date(endsAt).toISOString().slice(0, 10), days)}
  </span>
{/snippet}

<div class="bar">
  <Segments
    label={t.host}
    choices={lab.members.map((one) => [one.host, one.host] as const)}
    value={host}
    onchange={(one) => (chosen = one)}
  />
</div>
{#if failure !== ""}
  <Empty title={t.failed} hint={failure} />
{:else if held?.length === 0}
  <Empty title={t.none(host)} />
{:else}
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <div class="scroll all" role="region" tabindex="0" aria-label={t.title} data-testid="certificates">
    {#each groups as { authority, all }, at (authority)}
      {const head = $derived(all.find(({ use }) => use === "authority"))}
      <h2>
        {#if head === undefined}
          {t.others}
        {:else}
          <Term id="ca" label={t.signedBy(head.subject)} focusable={at === 0} />
          <span class="mono small muted">{head.path}</span>
          <span class="small muted">{@render end(head)}</span>
        {/if}
      </h2>
      <ul>
        {#each all.filter((one) => one !== head) as one (one.path)}
          <li class="small">
            <span>{t.uses[one.use]}</span>
            <span class="mono cut" title={one.path}>{one.path}</span>
            <span class="muted cut" title={one.names || one.subject}>
              {one.names === "" ? one.subject : t.validFor(one.names)}
            </span>
            {@render end(one)}
          </li>
        {/each}
      </ul>
    {/each}
  </div>
{/if}

<style>
  .bar {
    display: flex;
    padding: var(--s2) var(--s4) 0;
    flex: none;
  }
  .all {
    flex: 1;
    padding: 0 var(--s4) var(--s4);
  }
  .all:focus-visible {
    box-shadow: inset 0 0 0 2px var(--accent);
    border-radius: 0;
  }
  h2 {
    padding: var(--s3) 0 var(--s1);
  }
  h2 span {
    font-weight: 400;
    margin-left: var(--s1);
  }
  li {
    display: grid;
    grid-template-columns: 230px minmax(0, 360px) minmax(0, 1fr) max-content;
    align-items: center;
    gap: 0 var(--s3);
    min-height: 26px;
    padding-left: var(--s3);
    border-left: 1.5px solid var(--line-strong);
  }
  @container (max-width: 1040px) {
    li {
      grid-template-columns: 210px minmax(0, 1fr) max-content;
    }
    li > .muted {
      display: none;
    }
  }
</style>
