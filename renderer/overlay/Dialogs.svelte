<!-- The dialog that is open, if any. -->
<script lang="ts">
  import { useApp } from "../state/app.svelte.ts";
  import InjectFaultDialog from "./InjectFaultDialog.svelte";
  import ConfirmDialog from "./ConfirmDialog.svelte";
  import DeleteDialog from "./DeleteDialog.svelte";
  import FaultDialog from "./FaultDialog.svelte";
  import FlipDialog from "./FlipDialog.svelte";
  import LabsDialog from "./labs/LabsDialog.svelte";
  import JumpDialog from "./JumpDialog.svelte";
  import PutDialog from "./PutDialog.svelte";
  import SaveRecordingDialog from "./SaveRecordingDialog.svelte";
  import SaveSnapshotDialog from "./SaveSnapshotDialog.svelte";
  import SelfTestDialog from "./SelfTestDialog.svelte";
  import SettingsDialog from "./SettingsDialog.svelte";
  import ShortcutsDialog from "./ShortcutsDialog.svelte";
  import SkewDialog from "./SkewDialog.svelte";
  import UserDialog from "./UserDialog.svelte";
  import ZoneLatencyDialog from "./ZoneLatencyDialog.svelte";
  import GlossaryDialog from "../glossary/GlossaryDialog.svelte";
  import ExamDialog from "../views/drills/ExamDialog.svelte";

  const { screen } = useApp();
  const dialog = $derived(screen.dialog);
  const close = (): void => void (screen.dialog = null);
</script>

{#if dialog !== null}
  {#if dialog.kind === "put"}
    <PutDialog request={dialog} onclose={close} />
  {:else if dialog.kind === "delete"}
    <DeleteDialog name={dialog.key} onclose={close} />
  {:else if dialog.kind === "jump"}
    <JumpDialog onclose={close} />
  {:else if dialog.kind === "link" || dialog.kind === "disk"}
    <FaultDialog request={dialog} onclose={close} />
  {:else if dialog.kind === "zone-latency"}
    <ZoneLatencyDialog zone={dialog.zone} onclose={close} />
  {:else if dialog.kind === "skew"}
    <SkewDialog host={dialog.host} onclose={close} />
  {:else if dialog.kind === "flip"}
    <FlipDialog host={dialog.host} onclose={close} />
  {:else if dialog.kind === "break"}
    <InjectFaultDialog host={dialog.host} onclose={close} />
  {:else if dialog.kind === "save-recording"}
    <SaveRecordingDialog request={dialog} onclose={close} />
  {:else if dialog.kind === "save-snapshot"}
    <SaveSnapshotDialog onclose={close} />
  {:else if dialog.kind === "user"}
    <UserDialog onclose={close} />
  {:else if dialog.kind === "labs"}
    <LabsDialog page={dialog.page} onclose={close} />
  {:else if dialog.kind === "glossary"}
    {#key dialog}<GlossaryDialog term={dialog.term} onclose={close} />{/key}
  {:else if dialog.kind === "exam"}
    <ExamDialog code={dialog.code} onclose={close} />
  {:else if dialog.kind === "settings"}
    <SettingsDialog onclose={close} />
  {:else if dialog.kind === "confirm"}
    <ConfirmDialog request={dialog} onclose={close} />
  {:else if dialog.kind === "self-test"}
    <SelfTestDialog onclose={close} />
  {:else}
    <ShortcutsDialog onclose={close} />
  {/if}
{/if}
