<!-- One thing that is done with a lab: what is asked, what it means, and one button. -->
<script lang="ts">
  import type { Snippet } from "svelte";
  import { lab } from "../../state/app.ts";
  import { text } from "../../text/index.ts";

  interface Props {
    readonly hint: string;
    /** what it costs, said with weight; "" when nothing */
    readonly warning?: string;
    readonly go: string;
    readonly doing: string;
    readonly danger?: boolean;
    /** leaving the form cancels what is under way */
    readonly cancellable?: boolean;
    /** the form can be sent */
    readonly ready: boolean;
    readonly testid: string;
    readonly onback: () => void;
    /** does it; what it throws is shown */
    readonly ongo: () => Promise<void>;
    readonly children?: Snippet;
  }
  const {
    hint,
    warning = "",
    go,
    doing,
    danger = false,
    cancellable = false,
    ready,
    testid,
    onback,
    ongo,
    children,
  }: Props = $props();
  let failure = $state("");
  let underWay = $state(false);

  async function send(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    underWay = true;
    failure = "";
    try {
      await ongo();
    } catch (error) {
      failure = error instanceof Error ? error.message : String(error);
    } finally {
      underWay = false;
    }
  }
</script>

<form onsubmit={send}>
  {@render children?.()}
  {#if warning !== ""}<p class="small warn">{warning}</p>{/if}
  <p class="small {failure === '' ? 'muted' : 'bad'}" role="status">
    {underWay ? doing : failure === "" ? hint : failure}
  </p>
  <footer>
    <button type="button" class="btn" disabled={underWay && !cancellable} onclick={onback}>
      {underWay && cancellable ? text.labs.cancel : text.labs.back}
    </button>
    <button class="btn {danger ? 'danger' : 'main'}" disabled={underWay || !ready || !lab.online} data-testid={testid}>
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
