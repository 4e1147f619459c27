<!-- The UI's settings, and information about the displayed lab. -->
<script lang="ts">
  import { clock } from "../derive/format.ts";
  import { hasLibrary } from "../actions/labs.ts";
  import { presentAction } from "../actions/panes.ts";
  import Dialog from "../parts/Dialog.svelte";
  import Icon from "../parts/Icon.svelte";
  import Segments from "../parts/Segments.svelte";
  import SelfTestButton from "../parts/SelfTestButton.svelte";
  import { useApp } from "../state/app.svelte.ts";
  import { TEXT_SIZES } from "../styles/zoom.ts";
  import { text } from "../text/index.ts";

  const { onclose }: { onclose: () => void } = $props();
  const app = useApp();
  const { lab, preferences } = app;
  const t = text.settings;
  const sizes = ["11", "12", "13", "14", "16", "18"] as const;
</script>

<Dialog title={t.title} {onclose}>
  <div class="rows">
    <span class="muted">{t.theme}</span>
    <Segments
      label={t.theme}
      choices={
        [
          ["system", t.system],
          ["light", t.light],
          ["dark", t.dark],
        ] as const
      }
      value={preferences.get("theme")}
      onchange={(one) => preferences.set("theme", one)}
    />
    <span class="muted">{t.contrast}</span>
    <Segments
      label={t.contrast}
      choices={
        [
          ["system", t.system],
          ["more", t.more],
        ] as const
      }
      value={preferences.get("contrast")}
      onchange={(one) => preferences.set("contrast", one)}
    />
    <span class="muted">{t.motion}</span>
    <Segments
      label={t.motion}
      choices={
        [
          ["on", t.motionOn],
          ["off", t.motionOff],
        ] as const
      }
      value={preferences.get("moving") ? "on" : "off"}
      onchange={(one) => preferences.set("moving", one === "on")}
    />
    <span class="muted">{t.textSize}</span>
    <Segments
      label={t.textSize}
      choices={TEXT_SIZES.map((one) => [String(one), `${one}%`] as const)}
      value={String(preferences.get("textSize"))}
      onchange={(one) => preferences.set("textSize", Number(one))}
    />
    <span class="muted">{t.terminalSize}</span>
    <Segments
      label={t.terminalSize}
      choices={sizes.map((one) => [one, one] as const)}
      value={String(preferences.get("terminalSize"))}
      onchange={(one) => preferences.set("terminalSize", Number(one))}
    />
    <span class="muted">{t.inspector}</span>
    <Segments
      label={t.inspector}
      choices={
        [
          ["right", t.right],
          ["left", t.left],
          ["hidden", t.hidden],
        ] as const
      }
      value={preferences.get("inspector")}
      onchange={(one) => preferences.set("inspector", one)}
    />
    <span class="muted">{t.dock}</span>
    <Segments
      label={t.dock}
      choices={
        [
          ["bottom", t.below],
          ["right", t.right],
        ] as const
      }
      value={preferences.get("dockSide")}
      onchange={(one) => preferences.set("dockSide", one)}
    />
    <span class="muted">{t.presenter}</span>
    <button class="btn" data-testid="present" onclick={() => (onclose(), presentAction(app).run())}>
      <Icon name="present" size={14} />{t.presentNow} <kbd>P</kbd>
    </button>
    {#if hasLibrary(app)}
      <span class="muted">{text.selfTest.title}</span>
      <SelfTestButton />
    {/if}
  </div>
  {#if lab.state !== null}
    <dl class="kv">
      <dt>{t.labName}</dt>
      <dd>{lab.state.lab.name}</dd>
      <dt>{t.directory}</dt>
      <dd class="mono">{lab.state.lab.folder}</dd>
      <dt>{t.version}</dt>
      <dd>{lab.state.lab.version}</dd>
      <dt>{t.started}</dt>
      <dd class="mono">{clock(lab.state.lab.startedAt)}</dd>
    </dl>
  {/if}
</Dialog>

<style>
  .rows {
    display: grid;
    grid-template-columns: 104px auto;
    gap: var(--s2) 0;
    align-items: center;
    justify-items: start;
  }
  .kv {
    padding: var(--s3) 0 0;
    font-size: inherit;
    border-top: 1px solid var(--line);
    grid-template-columns: 104px minmax(0, 1fr);
  }
</style>
