<!-- An external link. A browser opens it; the desktop app never navigates, so it copies the URL. -->
<script lang="ts">
  import { useApp } from "../../state/app.svelte.ts";
  import { text as words } from "../../text/index.ts";
  import { drillsText } from "../../text/drills.ts";

  const { url, text }: { url: string; text: string } = $props();
  const { screen } = useApp();
  const t = drillsText.debrief;
  const inApp = window.quorumLab !== undefined;

  function copy(): void {
    navigator.clipboard.writeText(url).then(
      () => screen.notice(t.copied, "plain"),
      (error: unknown) => screen.notice(words.notices.failed(t.copyLink(url), String(error))),
    );
  }
</script>

{#if inApp}
  <button aria-label={t.copyLink(url)} onclick={copy}>{text}</button>
{:else}
  <a href={url} target="_blank" rel="noopener noreferrer">
    {text}
  </a>
{/if}

<style>
  a,
  button {
    color: var(--accent);
    text-decoration: underline;
    overflow-wrap: anywhere;
  }
</style>
