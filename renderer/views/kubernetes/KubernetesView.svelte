<!-- The Kubernetes view: objects with their etcd keys, command traces, API server state and certificates. -->
<script lang="ts">
  import Empty from "../../parts/Empty.svelte";
  import Segments from "../../parts/Segments.svelte";
  import { useApp } from "../../state/app.svelte.ts";
  import { Attempt } from "../../state/attempt.svelte.ts";
  import { text } from "../../text/index.ts";
  import { kubernetesText as t } from "../../text/kubernetes.ts";
  import { openKubernetesLab } from "../../welcome/kubernetes-lab.ts";
  import { whyNoOffer } from "../../welcome/offers.ts";
  import Audit from "./Audit.svelte";
  import Certificates from "./Certificates.svelte";
  import Commands from "./Commands.svelte";
  import DesiredAndActual from "./DesiredAndActual.svelte";
  import Objects from "./Objects.svelte";
  import ServerStrip from "./ServerStrip.svelte";
  import Servers from "./Servers.svelte";
  import { KubernetesStore, type KubernetesTab } from "./store.svelte.ts";

  const app = useApp();
  const { lab, screen } = app;
  const kubernetes = app.feature(KubernetesStore);
  const tabs: readonly (readonly [KubernetesTab, string])[] = [
    ["objects", t.tabs.objects],
    ["commands", t.tabs.commands],
    ["servers", t.tabs.servers],
    ["audit", t.tabs.audit],
    ["certificates", t.tabs.certificates],
  ];
  const attempt = new Attempt();
  /** There is no API server, and there are no stored objects. A failed read proves that only if there is no etcd. */
  const nothing = $derived(
    kubernetes.traced &&
      kubernetes.servers.length === 0 &&
      kubernetes.total === 0 &&
      (kubernetes.status === "ready" || (kubernetes.status === "failed" && lab.bare)),
  );

  lab.whileConnected(() => kubernetes.look());
</script>

<section class="view" aria-label={t.title} data-testid="kubernetes">
  <div class="pane-head">
    <h1>{t.title}</h1>
    {#if kubernetes.status === "ready" && kubernetes.total > 0}
      <span class="count cut">
        {t.count(kubernetes.total)}
      </span>
    {/if}
    <span class="grow"></span>
    {#if !nothing}
      <Segments
        label={t.tabsLabel}
        choices={tabs}
        value={kubernetes.tab}
        onchange={(tab) => Object.assign(kubernetes, { tab, actual: "" })}
      />
    {/if}
  </div>
  {#if lab.state === null}
    <Empty title={lab.sentence.first} hint={lab.sentence.rest} />
  {:else if lab.members.length === 0}
    <Empty title={text.cluster.empty} hint={text.cluster.emptyHint} command={text.cluster.emptyCommand} />
  {:else if nothing}
    <Empty title={t.none} hint={t.noneHint}>
      {#if whyNoOffer(app) === ""}
        <div class="ways">
          <button
            class="btn main"
            aria-disabled={attempt.busy}
            onclick={() => void attempt.run(() => openKubernetesLab(app))}
          >
            {t.startCluster}
          </button>
          <button
            class="btn"
            onclick={() => (screen.dialog = { kind: "labs", page: { name: "create", template: "kubeadm-vip" } })}
          >
            {t.newLab}
          </button>
        </div>
      {/if}
      {#if attempt.failure !== ""}<p class="small bad" role="alert">{t.notStarted(attempt.failure)}</p>{/if}
    </Empty>
  {:else}
    <ServerStrip />
    {#if kubernetes.tab === "objects" && kubernetes.actual !== "" && kubernetes.key !== ""}
      {#key kubernetes.key + kubernetes.actual}
        <DesiredAndActual desired={kubernetes.key} actual={kubernetes.actual} />
      {/key}
    {:else if kubernetes.tab === "objects"}
      <Objects />
    {:else if kubernetes.tab === "commands"}
      <Commands />
    {:else if kubernetes.tab === "servers"}
      <Servers />
    {:else if kubernetes.tab === "audit"}
      <Audit />
    {:else}
      <Certificates />
    {/if}
  {/if}
</section>

<style>
  .view {
    container-type: inline-size;
  }
  .ways {
    display: flex;
    gap: var(--s2);
    flex-wrap: wrap;
    justify-content: center;
    padding-top: var(--s2);
  }
</style>
