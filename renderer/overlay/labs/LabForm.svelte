<!-- The form for one operation on a lab: fields, an explanation and a submit button. -->
<script lang="ts">
  import { onDestroy, type Snippet } from "svelte";
  import { capitalized } from "../../text/wording.ts";
  import type { LabProgress } from "../../../core/contract/labs/state.ts";
  import { useApp } from "../../state/app.svelte.ts";
  import { text } from "../../text/index.ts";
  import { Attempt } from "../../state/attempt.svelte.ts";

  interface Props {
    readonly hint: string;
    /** Highlighted consequences of the operation. */
    readonly warnings?: readonly string[];
    readonly go: string;
    readonly doing: string;
    readonly danger?: boolean;
    /** The backend reports the progress of the operation, and leaving the form cancels it. */
    readonly cancellable?: boolean;
    /** The form can be submitted. */
    readonly ready: boolean;
    /** An input that is not a field of the form. */
    readonly subject?: unknown;
    readonly testid: string;
    readonly onback: () => void;
    /** Performs the operation. An error that it throws is displayed. */
    readonly ongo: () => Promise<void>;
    readonly children?: Snippet;
    /** A further button, shown after the operation has failed. */
    readonly afterFailure?: Snippet;
  }
  const {
    hint,
    warnings = [],
    go,
    doing,
    danger = false,
    cancellable = false,
    ready,
    subject,
    testid,
    onback,
    ongo,
    children,
    afterFailure,
  }: Props = $props();
  const { lab, screen } = useApp();
  const PROGRESS_MS = 300;
  const attempt = new Attempt();
  let progress = $state<LabProgress | null>(null);
  let isCanceled = false;
  const status = $derived(progress?.total ? text.labs.withShare(doing, progress.done / progress.total) : doing);

  // If a call of these two fails, the operation fails too, and reports the error.
  $effect(() => {
    if (!attempt.busy || !cancellable) return;
    const ask = (): Promise<unknown> => lab.call("labs.progress", {}).then((now) => (progress = now));
    const timer = setInterval(() => void ask().catch(() => undefined), PROGRESS_MS);
    return () => clearInterval(timer);
  });
  onDestroy(() => {
    isCanceled = attempt.busy && cancellable;
    if (isCanceled) lab.call("labs.cancel", {}).catch(() => undefined);
  });

  // A failure describes the input that was sent.
  const forgetFailure = (): void => void (attempt.failure = "");
  $effect(() => {
    void subject;
    forgetFailure();
  });

  async function send(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    progress = null;
    await attempt.run(ongo);
    if (isCanceled && attempt.failure !== "") screen.notice(`${capitalized(attempt.failure)}.`, "plain");
  }
</script>

<form onsubmit={send} oninput={forgetFailure}>
  {@render children?.()}
  {#each warnings as warning (warning)}<p class="small warn">{warning}</p>{/each}
  <p class="small {attempt.failure === '' ? 'muted' : 'bad'}" role="status">
    {attempt.busy ? status : attempt.failure === "" ? hint : attempt.failure}
  </p>
  <footer>
    {#if attempt.failure !== ""}{@render afterFailure?.()}{/if}
    <button type="button" class="btn" disabled={attempt.busy && !cancellable} onclick={onback}>
      {attempt.busy && cancellable ? text.labs.cancel : text.labs.back}
    </button>
    <button
      class="btn {danger ? 'danger' : 'main'}"
      disabled={attempt.busy || !ready || !lab.online}
      data-testid={testid}
    >
      {go}
    </button>
  </footer>
</form>

<style>
  form {
    display: grid;
    gap: var(--s3);
  }
  p {
    overflow-wrap: anywhere;
  }
  footer {
    display: flex;
    justify-content: flex-end;
    gap: var(--s2);
  }
  form :global(label) {
    display: grid;
    gap: var(--s1);
    font-size: var(--t-small);
    color: var(--ink-2);
  }
  form :global(.field) {
    color: var(--ink);
  }
</style>
