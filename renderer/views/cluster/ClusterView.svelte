<!--
  The Overview: the picture of a Kubernetes control plane, the etcd cluster as an animated ring or as a table, or the
  failures that the cluster survives.
-->
<script lang="ts">
  import { controllerStepAction } from "../../actions/control-plane.ts";
  import { clusterMembersOf } from "../../derive/cluster-status.ts";
  import { hasControlPlane } from "../../derive/control-plane.ts";
  import { picturePart, survivalPart } from "../../lazy.ts";
  import Lazy from "../../parts/Lazy.svelte";
  import Empty from "../../parts/Empty.svelte";
  import Segments from "../../parts/Segments.svelte";
  import { stepAction } from "../../actions/index.ts";
  import Icon from "../../parts/Icon.svelte";
  import { saveRecordingAction } from "../../rewind/actions.ts";
  import { savePictureActions } from "../../save-picture/actions.ts";
  import SaveButton from "../../save-picture/SaveButton.svelte";
  import SavedPicture from "../../save-picture/SavedPicture.svelte";
  import { useApp } from "../../state/app.svelte.ts";
  import { text } from "../../text/index.ts";
  import StepQueue from "../step-mode/StepQueue.svelte";
  import MemberRows from "./MemberRows.svelte";
  import RaftSpeed from "./RaftSpeed.svelte";
  import Ring from "./Ring.svelte";

  const app = useApp();
  const { lab, preferences, screen } = app;
  const t = text.cluster;
  const isKubernetes = $derived(lab.state !== null && hasControlPlane(lab.state));
  const showsPicture = $derived(isKubernetes && screen.overviewTab === "control-plane");
  const showsSurvival = $derived(screen.overviewTab === "survival");
  const layout = $derived(showsSurvival ? "survival" : showsPicture ? "control-plane" : preferences.get("layout"));
  const choices = $derived<readonly (readonly [typeof layout, string])[]>(
    isKubernetes
      ? [
          ["control-plane", t.controlPlane],
          ["ring", t.etcdRing],
          ["rows", t.etcdRows],
          ["survival", t.survival],
        ]
      : [
          ["ring", t.ring],
          ["rows", t.rows],
          ["survival", t.survival],
        ],
  );
  const step = $derived(showsPicture ? controllerStepAction(app) : stepAction(app));

  function choose(choice: typeof layout): void {
    if (choice === "control-plane" || choice === "survival") screen.overviewTab = choice;
    else {
      if (isKubernetes || showsSurvival) screen.overviewTab = "etcd";
      preferences.set("layout", choice);
    }
  }
</script>

<section class="view" aria-label={text.views.cluster} data-testid="cluster">
  <div class={["pane-head", { crowded: isKubernetes }]}>
    <h1>{text.views.cluster}</h1>
    {#if lab.state !== null}
      <span class="count">
        {showsPicture || showsSurvival || clusterMembersOf(lab.state).length < lab.members.length
          ? t.hosts(lab.members.length)
          : t.members(lab.members.length)}
      </span>
    {/if}
    <span class="grow"></span>
    {#if screen.shows("toolbar")}
      <button
        class="btn"
        aria-pressed={showsPicture ? lab.state?.controlPlane?.step.stepping === true : lab.mail.stepping}
        disabled={step.blocked !== ""}
        data-testid={step.id}
        title={step.blocked || step.label}
        onclick={() => step.run()}
      >
        <Icon name="step" size={14} />{t.step}
      </button>
      {#if !showsPicture && !showsSurvival}<RaftSpeed />{/if}
      <Segments label={t.layout} {choices} value={layout} onchange={choose} />
      <SaveButton actions={() => [...savePictureActions(app), saveRecordingAction(app, "replay")]} />
    {/if}
  </div>
  {#if lab.state === null}
    <Empty title={lab.sentence.first} hint={lab.sentence.rest} />
  {:else if lab.members.length === 0}
    <Empty title={t.empty} hint={t.emptyHint} command={t.emptyCommand} />
  {:else if showsSurvival}
    <Lazy load={survivalPart} />
  {:else if showsPicture}
    <SavedPicture><Lazy load={picturePart} /></SavedPicture>
  {:else if layout === "ring"}
    <SavedPicture><Ring /></SavedPicture>
  {:else}
    <MemberRows />
  {/if}
  {#if lab.mail.stepping && screen.shows("step-queue")}<StepQueue />{/if}
</section>

<style>
  .view {
    container: cluster / size;
  }
  /* The four tabs of a Kubernetes lab need the room of the count and of the slider's label. */
  @container cluster (max-width: 820px) {
    .pane-head :global(.save span),
    .crowded .count,
    .crowded :global(label:not(.slow) span) {
      display: none;
    }
    .crowded :global(input) {
      width: 56px;
    }
  }
  /* So do three tabs beside a drill's task. */
  @container cluster (max-width: 620px) {
    .count {
      display: none;
    }
    .pane-head :global(input) {
      width: 56px;
    }
  }
</style>
