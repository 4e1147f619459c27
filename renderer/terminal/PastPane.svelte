<!-- A host's terminal output at the displayed time in a recording. -->
<script lang="ts">
  import { untrack } from "svelte";
  import { useApp } from "../state/app.svelte.ts";
  import { text } from "../text/index.ts";
  import type { PastTerminal } from "./past-terminal.ts";

  const { host }: { host: string } = $props();
  const { lab, preferences, rewind, terminals } = useApp();
  const t = text.rewind;
  const id = $derived(lab.state?.terminals.findLast((terminal) => terminal.host === host)?.id);
  const output = $derived(id === undefined ? undefined : rewind.terminals[id]);
  let terminal = $state.raw<PastTerminal | null>(null);

  function inPane(pane: HTMLElement): () => void {
    let over = false;
    let made: PastTerminal | null = null;
    const observer = new ResizeObserver(() => made?.fit());
    // The terminal's code is large, so it is loaded on demand. If that fails, the pane stays empty until it is
    // remounted.
    void import("./past-terminal.ts").then(
      (module) => {
        if (over) return;
        made = untrack(() => new module.PastTerminal(pane, t.terminal(host), terminals.fontSize));
        observer.observe(pane);
        terminal = made;
      },
      () => undefined,
    );
    return () => {
      over = true;
      observer.disconnect();
      made?.dispose();
      terminal = null;
    };
  }

  $effect(() => terminal?.show(output ?? ""));
  $effect(() => {
    void preferences.get("theme");
    void preferences.get("contrast");
    const restyle = (): void => terminal?.restyle(terminals.fontSize);
    restyle();
    const dark = matchMedia("(prefers-color-scheme: dark)");
    dark.addEventListener("change", restyle);
    return () => dark.removeEventListener("change", restyle);
  });
</script>

{#if output === undefined}
  <p class="none muted small" data-testid="past-terminal-none">
    {rewind.facts?.leftOut.includes("terminals") === true ? t.terminalsLeftOut : t.noTerminal(host)}
  </p>
{:else}
  {#key host}<div class="home xterm-home" data-testid="past-terminal" {@attach inPane}></div>{/key}
{/if}

<style>
  .home {
    height: 100%;
    min-width: 0;
    overflow: hidden;
  }
  .home :global(.xterm) {
    height: 100%;
  }
  .home :global(.xterm .xterm-viewport) {
    background: none;
    overflow: hidden;
  }
  .none {
    padding: var(--s1) 0;
  }
</style>
