<!-- Saves a snapshot of one member, as etcdctl does. -->
<script lang="ts">
  import { onDestroy, untrack } from "svelte";
  import type { SnapshotSide } from "../../core/contract/snapshots/state.ts";
  import { bestSource, cautionOf } from "../derive/snapshot-source.ts";
  import Dialog from "../parts/Dialog.svelte";
  import { useApp } from "../state/app.svelte.ts";
  import { text } from "../text/index.ts";
  import DialogFooter from "../parts/DialogFooter.svelte";
  import { Attempt } from "../state/attempt.svelte.ts";

  const { onclose }: { onclose: () => void } = $props();
  const { lab, preferences, screen } = useApp();
  const t = text.snapshots;
  /** The time of day makes the default file name unique. */
  const stamp = new Date().toTimeString().slice(0, 8).replaceAll(":", "");
  const leader = $derived(lab.clusterStatus?.leader ?? null);
  let host = $state(untrack(() => bestSource(lab.members, leader)?.host ?? ""));
  const member = $derived(lab.members.find((one) => one.host === host));
  const caution = $derived(member === undefined ? "" : cautionOf(member, lab.members, leader));
  let path = $state(`/opt/snapshot-${stamp}.db`);
  const attempt = new Attempt();
  let saving: SnapshotSide | undefined;

  // If the cancellation does not arrive, the snapshot is saved and listed.
  onDestroy(() => {
    if (saving !== undefined) lab.call("snapshots.cancel", saving).catch(() => undefined);
  });

  async function save(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    if (!path.trim().startsWith("/")) {
      attempt.failure = t.notAbsolute;
      return;
    }
    await attempt.run(async () => {
      saving = { host, path: path.trim() };
      const saved = await lab.call("snapshots.save", saving).finally(() => (saving = undefined));
      preferences.set("view", "snapshots");
      screen.selection = { kind: "snapshot", host, path: saved.path };
      onclose();
    });
  }
</script>

<Dialog title={t.saveTitle} {onclose}>
  <form onsubmit={save}>
    <label>
      {t.saveHost}
      <select class="field" bind:value={host} onchange={() => (attempt.failure = "")} data-testid="snapshot-host">
        {#each lab.members as member (member.host)}<option>{member.host}</option>{/each}
      </select>
    </label>
    <label>
      {t.savePath}<input
        class="field mono"
        bind:value={path}
        autocomplete="off"
        spellcheck="false"
        data-testid="snapshot-path"
      />
    </label>
    <p class="small {attempt.failure !== '' ? 'bad' : caution !== '' ? 'warn' : 'muted'}" role="status">
      {attempt.failure || caution || t.saveHint}
    </p>
    <DialogFooter oncancel={onclose}>
      <button class="btn main" disabled={attempt.busy || !lab.connected || host === ""} data-testid="snapshot-go">
        {attempt.busy ? t.saving : t.saveGo}
      </button>
    </DialogFooter>
  </form>
</Dialog>

<style>
  form,
  label {
    display: grid;
    gap: var(--s1);
  }
  form {
    gap: var(--s3);
  }
  label {
    font-size: var(--t-small);
    color: var(--ink-2);
  }
  .field {
    color: var(--ink);
  }
  p {
    overflow-wrap: anywhere;
  }
</style>
