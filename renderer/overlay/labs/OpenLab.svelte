<!-- Switches this window to another lab, and asks whether the current lab keeps running. -->
<script lang="ts">
  import type { LabSummary, PreviousLabAction } from "../../../core/contract/labs/state.ts";
  import Segments from "../../parts/Segments.svelte";
  import SelfTestButton from "../../parts/SelfTestButton.svelte";
  import { useApp } from "../../state/app.svelte.ts";
  import { text } from "../../text/index.ts";
  import LabForm from "./LabForm.svelte";

  const { about, onback }: { about: LabSummary; onback: () => void } = $props();
  const { labs, preferences } = useApp();
  const t = text.labs;
  let left = $state<PreviousLabAction>("runs");
  const shown = $derived(labs.shown);
  const others = $derived(
    labs.all.filter((one) => one.state === "running" && !one.shown && one.id !== about.id).length,
  );

  async function open(): Promise<void> {
    // A new lab with Kubernetes opens on its picture.
    if (about.usedAt === 0 && about.shape?.kubernetes === true) {
      preferences.set("view", "cluster");
      await preferences.saved();
    }
    await labs.show(about.id, left);
  }
</script>

<LabForm
  hint={[t.leftHint[left], t.leftOthers(others)].join(" ").trim()}
  go={t.openGo}
  doing={t.opening}
  cancellable
  ready={!about.shown}
  testid="lab-go"
  {onback}
  ongo={open}
>
  <p>{t.openHint(about.state === "running")}</p>
  {#if shown !== undefined}
    <div class="choice">
      <span class="small muted">{t.leaves(shown.name)}</span>
      <Segments
        label={t.leaves(shown.name)}
        choices={
          [
            ["runs", t.left.runs],
            ["stops", t.left.stops],
          ] as const
        }
        value={left}
        onchange={(one) => (left = one)}
      />
    </div>
  {/if}
  {#snippet afterFailure()}<SelfTestButton />{/snippet}
</LabForm>

<style>
  .choice {
    display: grid;
    gap: var(--s1);
    justify-items: start;
  }
</style>
