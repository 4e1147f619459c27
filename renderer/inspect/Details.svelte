<!-- The inspector panel for the current selection. -->
<script lang="ts">
  import NotRecordedPanel from "../rewind/NotRecordedPanel.svelte";
  import { useApp } from "../state/app.svelte.ts";
  import DifferencePanel from "./DifferencePanel.svelte";
  import EntryPanel from "./EntryPanel.svelte";
  import EventPanel from "./EventPanel.svelte";
  import KeyPanel from "./KeyPanel.svelte";
  import LeasePanel from "./LeasePanel.svelte";
  import MemberPanel from "./MemberPanel.svelte";
  import MessagePanel from "./MessagePanel.svelte";
  import SnapshotPanel from "./SnapshotPanel.svelte";

  const { lab, rewind, screen } = useApp();
  const selection = $derived(screen.selection);
  /** The selection needs data that the recording does not contain. */
  const notRecorded = $derived(
    lab.past !== null &&
      ((selection?.kind === "key" && rewind.facts !== null && rewind.facts.keys === undefined) ||
        selection?.kind === "difference"),
  );
  const member = $derived(selection?.kind === "member" ? lab.member(selection.host) : undefined);
</script>

{#if selection !== null}
  {#if notRecorded}
    <NotRecordedPanel />
  {:else if member !== undefined}
    <MemberPanel {member} />
  {:else if selection.kind === "entry"}
    <EntryPanel {selection} />
  {:else if selection.kind === "key"}
    {#key selection.key}<KeyPanel name={selection.key} />{/key}
  {:else if selection.kind === "snapshot"}
    <SnapshotPanel host={selection.host} path={selection.path} />
  {:else if selection.kind === "difference"}
    <DifferencePanel diff={selection.diff} row={selection.row} />
  {:else if selection.kind === "lease"}
    <LeasePanel id={selection.id} />
  {:else if selection.kind === "message"}
    <MessagePanel mark={selection.mark} />
  {:else if selection.kind === "event"}
    <EventPanel event={selection.event} />
  {/if}
{/if}
