<!--
  Step mode: the held Raft messages, oldest first, to deliver or drop, and buttons that advance the members' timers.
-->
<script lang="ts">
  import { heldMessageText } from "../../../core/contract/raft/held-message-text.ts";
  import type { HeldMessageView } from "../../../core/contract/raft/state.ts";
  import { act } from "../../actions/act.ts";
  import { isLive, shapeOf } from "../../derive/member-display.ts";
  import TermChip from "../../parts/TermChip.svelte";
  import VirtualList from "../../parts/VirtualList.svelte";
  import { useApp } from "../../state/app.svelte.ts";
  import { text } from "../../text/index.ts";

  const app = useApp();
  const { lab, screen } = app;
  const t = text.mail;
  /** etcd's election timeout in ticks. After this many a follower would grant a vote, but does not campaign yet. */
  const ELECTION_TICKS = 10;

  let chosen = $state("");
  /** Delivered or dropped here, but not confirmed yet. A second key press must not act on the same message. */
  let decided = $state.raw<ReadonlySet<string>>(new Set());
  const letters = $derived(lab.mail.letters.filter((letter) => !decided.has(letter.id)));
  const live = $derived(lab.members.filter((member) => member.raft?.stepping === true && isLive(member)));

  const wayOf = (letter: HeldMessageView): string => `${letter.from} → ${lab.hostOf(letter.to) || letter.to}`;

  /** Why the message cannot arrive; "" if it can. */
  function lossOf(letter: HeldMessageView): string {
    const receiver = lab.members.find(({ id }) => id === letter.to);
    if (receiver === undefined) return "";
    if (shapeOf(receiver) === "down") return t.down(receiver.host);
    const isCut = lab.faults.some(
      ({ kind, host, to }) => kind === "cut" && host === letter.from && to === receiver.host,
    );
    return isCut ? t.cut : "";
  }

  function decide(what: string, ids: readonly string[], fate: "delivered" | "dropped"): void {
    const waiting = new Set(lab.mail.letters.map((letter) => letter.id));
    decided = new Set([...[...decided].filter((id) => waiting.has(id)), ...ids]);
    act(app, what, "step.settle", { letters: ids, fate }, (done) => {
      if (!done) decided = new Set([...decided].filter((id) => !ids.includes(id)));
    });
  }

  function settle(letter: HeldMessageView, fate: "delivered" | "dropped"): void {
    if (!lab.connected) return;
    const at = letters.findIndex((one) => one.id === letter.id);
    chosen = (letters[at + 1] ?? letters[at - 1])?.id ?? "";
    decide(fate === "delivered" ? t.go : t.lose, [letter.id], fate);
  }

  function all(fate: "delivered" | "dropped"): void {
    decide(
      fate === "delivered" ? t.goAll : t.loseAll,
      letters.map((letter) => letter.id),
      fate,
    );
  }

  function onkeydown(event: KeyboardEvent): void {
    const letter = letters.find((one) => one.id === chosen);
    if (letter === undefined || (event.key !== "Enter" && event.key !== "Delete")) return;
    event.preventDefault();
    event.stopPropagation();
    settle(letter, event.key === "Enter" ? "delivered" : "dropped");
  }
</script>

<section aria-label={t.title} data-testid="step-queue" data-repeatable>
  <div class="pane-head">
    <h2>{t.title}</h2>
    <span class="count" data-testid="mail-count">{t.waiting(letters.length)}</span>
    <span class="grow"></span>
    <button class="btn" disabled={letters.length === 0 || !lab.connected} onclick={() => all("delivered")}>
      {t.goAll}
    </button>
    <button class="btn quiet" disabled={letters.length === 0 || !lab.connected} onclick={() => all("dropped")}>
      {t.loseAll}
    </button>
  </div>
  {#if screen.shows("step-timers")}
    <div class="clocks small">
      <span class="muted">{t.clocks}</span>
      {#each live as member (member.host)}
        {const leads = $derived(member.raft?.role === "leader")}
        <button
          class="btn"
          title={t.fireHint(leads)}
          disabled={!lab.connected}
          data-testid="fire-{member.host}"
          onclick={() => act(app, t.fire(member.host, leads), "step.ticks", { host: member.host, count: 0 })}
        >
          {t.fire(member.host, leads)}
        </button>
      {/each}
      <button
        class="btn"
        title={t.passHint(ELECTION_TICKS)}
        disabled={!lab.connected}
        data-testid="pass-time"
        onclick={() => act(app, t.pass, "step.ticks", { host: "", count: ELECTION_TICKS })}
      >
        {t.pass}
      </button>
    </div>
  {/if}
  {#if letters.length === 0}<p class="muted small">{t.none} {screen.shows("toolbar") ? t.noneHint : ""}</p>{/if}
  <!-- Rendered even when empty, so that the keyboard focus stays here for the next message. -->
  <!-- svelte-ignore a11y_no_static_element_interactions -->
  <div class="letters" {onkeydown}>
    <VirtualList
      items={letters}
      keyOf={(letter) => letter.id}
      label="{t.title}. Enter: {t.go}. Delete: {t.lose}."
      selected={chosen}
      testid="letters"
      onchoose={(letter) => (chosen = letter.id)}
    >
      {#snippet row(letter)}
        {const words = $derived(heldMessageText(letter, screen.shows("terms")))}
        {const loss = $derived(lossOf(letter))}
        <span class="way mono">{wayOf(letter)}</span>
        {#if screen.shows("terms")}
          <span class="term-of">
            {#if letter.term > 0}<TermChip term={letter.term} />{/if}
          </span>
        {/if}
        <span class="words cut" title="{letter.type}: {words}">{words}</span>
        {#if loss !== ""}<span class="loss small">{loss}</span>{/if}
        <!-- For the pointer only: an option cannot contain buttons, and Enter and Delete do the same. -->
        {#if loss === ""}
          <span class="btn" aria-hidden="true" onclick={() => settle(letter, "delivered")}>
            {t.go}
          </span>
        {/if}
        <span class="btn quiet" aria-hidden="true" onclick={() => settle(letter, "dropped")}>{t.lose}</span>
      {/snippet}
    </VirtualList>
  </div>
</section>

<style>
  section {
    flex: 0 1 44%;
    min-height: 150px;
    display: flex;
    flex-direction: column;
    border-top: 1px solid var(--line);
    background: var(--surface);
  }
  .clocks {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--s1) var(--s2);
    padding: 0 var(--s4) var(--s2);
  }
  .letters {
    flex: 1;
    min-height: 0;
    display: flex;
    flex-direction: column;
  }
  p {
    padding: var(--s1) var(--s4);
  }
  .way {
    flex: 0 0 94px;
    padding-left: 14px;
  }
  .loss {
    flex: none;
    padding-right: var(--s2);
    font-style: italic;
    color: var(--ink-2);
  }
  .term-of {
    flex: 0 0 30px;
  }
  .words {
    flex: 1;
    padding: 0 var(--s2);
  }
  .letters .btn {
    height: 24px;
    padding: 0 8px;
    cursor: default;
  }
</style>
