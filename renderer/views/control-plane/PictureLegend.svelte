<!-- The legend of the picture, and what is moving in it. -->
<script lang="ts">
  import type { TrafficMark } from "../../../core/contract/control-plane/state.ts";
  import Term from "../../glossary/Term.svelte";
  import { useApp } from "../../state/app.svelte.ts";
  import { pictureText } from "../../text/control-plane.ts";
  import { storyText } from "../../text/story.ts";
  import { StoryPlayer } from "./story-player.svelte.ts";

  /** `shown` is the request or watch event that is on its way, if it is not a step of the story. */
  const { shown }: { shown: TrafficMark | undefined } = $props();
  const app = useApp();
  const { lab, screen } = app;
  const storyPlayer = app.feature(StoryPlayer);
  const t = pictureText.legend;
  const controlPlane = $derived(lab.state?.controlPlane);
</script>

<div class="legend" onfocusout={(event) => (event.currentTarget.scrollTop = 0)}>
  {#if controlPlane === undefined}
    {#if lab.past !== null}<span>{t.notRecorded}</span>{/if}
  {:else}
    <span><i class="request"></i><Term id="api-server" label={t.request} /></span>
    <span><i class="event"></i><Term id="watch-event" label={t.event} /></span>
    <span><i class="beat"></i><Term id="kubernetes-lease" label={t.renewal} /></span>
    <span><b class="bad" aria-hidden="true">✕</b>{t.cut}</span>
    <span><i class="failing"></i>{t.failing}</span>
    {#if controlPlane.embedded.length > 0}
      <span><i class="embedded"></i>{t.embedded}</span>
    {/if}
  {/if}
  <span><i class="leader"></i><Term id="leader-election" label={t.leader} /></span>
  {#if storyPlayer.current !== undefined}
    <span class="aside accent">
      {storyText.position(storyPlayer.current + 1, storyPlayer.story?.steps.length ?? 0)}
    </span>
  {:else if shown !== undefined}
    <span class="aside {shown.outcome === 'done' ? 'accent' : 'bad'}" data-testid="moving">
      {pictureText.mark(shown)}
    </span>
  {:else if screen.shows("component-buttons") && lab.past === null}
    <span class="aside" data-testid="component-buttons" data-not-in-picture>
      {t.click}
    </span>
  {/if}
</div>

<style>
  /* Items that do not fit wrap to a second line, which is hidden. */
  .legend {
    display: flex;
    flex: none;
    flex-wrap: wrap;
    gap: 0 var(--s4);
    height: 20px;
    margin: 0 var(--s3) 6px;
    padding: 0 var(--s1);
    overflow: hidden;
    font-size: var(--t-micro);
    line-height: 20px;
    color: var(--ink-3);
    white-space: nowrap;
  }
  span {
    display: inline-flex;
    align-items: center;
    gap: 6px;
  }
  .aside {
    margin-left: auto;
  }
  i {
    width: 9px;
    height: 9px;
    border-radius: 50%;
  }
  .request {
    background: var(--accent);
  }
  .event {
    width: 8px;
    height: 8px;
    border: 2px solid var(--watch-event);
    border-radius: 1px;
    rotate: 45deg;
  }
  .beat {
    width: 5px;
    height: 5px;
    background: currentColor;
  }
  .failing {
    width: 14px;
    height: 0;
    border-top: 2px solid color-mix(in srgb, var(--warn) 60%, var(--warn-fill));
    border-radius: 0;
  }
  .embedded {
    width: 14px;
    height: 0;
    border-top: 1px dashed;
    border-radius: 0;
  }
  .leader {
    width: 13px;
    height: 11px;
    border: 2px solid var(--ink);
    border-radius: 3px;
  }
</style>
