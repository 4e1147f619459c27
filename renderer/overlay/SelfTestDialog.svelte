<!-- The self-test: its progress, its results, and its report to copy. It continues when this dialog is closed. -->
<script lang="ts">
  import { onMount } from "svelte";
  import { SELF_TEST_CHECKS, type SelfTestReport } from "../../core/contract/self-test/report.ts";
  import { reportText, reportVerdict } from "../../core/contract/self-test/text.ts";
  import { copy } from "../parts/copy.ts";
  import Dialog from "../parts/Dialog.svelte";
  import Icon from "../parts/Icon.svelte";
  import { useApp } from "../state/app.svelte.ts";
  import { Attempt } from "../state/attempt.svelte.ts";
  import { text } from "../text/index.ts";

  const { onclose }: { onclose: () => void } = $props();
  const app = useApp();
  const { lab } = app;
  const t = text.selfTest;
  const POLL_MS = 300;
  const ICONS = { passed: "check", failed: "close", "not checked": "more" } as const;
  const attempt = new Attempt();
  let report = $state.raw<SelfTestReport | null>(null);
  let canceling = $state(false);
  const running = $derived(report?.result === "running");

  const read = (): Promise<void> => attempt.run(async () => (report = await lab.call("selfTest.read", {})));

  function start(): Promise<void> {
    canceling = false;
    return attempt.run(async () => (report = await lab.call("selfTest.start", {})));
  }

  function cancel(): void {
    canceling = true;
    lab.call("selfTest.cancel", {}).catch(() => (canceling = false));
  }

  // Someone who comes back to this dialog wants the result, not another run.
  onMount(() => void read().then(() => (report === null ? start() : undefined)));
  $effect(() => {
    if (!running) return;
    const timer = setInterval(() => void read(), POLL_MS);
    return () => clearInterval(timer);
  });
</script>

<Dialog title={t.title} broad {onclose}>
  <p class="muted">{t.about}</p>
  {#if report !== null}
    <ol data-testid="self-test-checks">
      {#each report.checks as { id, status, detail, remedy } (id)}
        <li data-status={status}>
          <Icon name={ICONS[status]} />
          <span>{SELF_TEST_CHECKS[id]}</span>
          <div>
            <p><span class={{ unseen: status === "passed" }}>{t.status[status]}</span> {detail}</p>
            {#if remedy !== undefined}
              <p class="remedy"><b class="strong">{t.fix}</b> {remedy}</p>
            {/if}
          </div>
        </li>
      {/each}
      {#each report.pending as id, at (id)}
        <li data-status={at === 0 ? "now" : "waiting"}>
          <Icon name={at === 0 ? "clock" : "circle"} />
          <span>{SELF_TEST_CHECKS[id]}</span>
          <div>{at === 0 ? t.now : ""}</div>
        </li>
      {/each}
    </ol>
  {/if}
  <footer>
    <p
      class={["grow strong", { bad: attempt.failure !== "" || report?.result === "failed" }]}
      role="status"
      data-testid="self-test-verdict"
    >
      {#if attempt.failure !== ""}
        {attempt.failure}
      {:else if report !== null && running}
        {t.progress(report.checks.length, report.checks.length + report.pending.length)}
      {:else if report !== null}
        {reportVerdict(report)}
      {/if}
    </p>
    <!-- One button, so that it keeps the focus when the test ends. -->
    <button class="btn" data-testid="self-test-run" onclick={() => (running ? cancel() : void start())}>
      {running ? (canceling ? t.canceling : text.dialog.cancel) : t.again}
    </button>
    <button class="btn" disabled={report === null || running} onclick={() => copy(app, reportText(report!))}>
      <Icon name="copy" size={14} />{t.copy}
    </button>
  </footer>
</Dialog>

<style>
  ol {
    display: grid;
    gap: var(--s2);
  }
  li {
    display: grid;
    grid-template-columns: 16px 160px minmax(0, 1fr);
    gap: var(--s2);
  }
  li :global(svg) {
    margin-top: 2px;
    color: var(--ink-3);
  }
  li div,
  [data-status="waiting"] {
    color: var(--ink-2);
    overflow-wrap: anywhere;
  }
  [data-status="passed"] :global(svg) {
    color: var(--good);
  }
  [data-status="now"] :global(svg) {
    color: var(--accent);
  }
  [data-status="failed"] :global(svg),
  [data-status="failed"] div {
    color: var(--bad);
  }
  .remedy {
    color: var(--ink);
  }
  footer {
    display: flex;
    align-items: center;
    gap: var(--s2);
  }
</style>
