<!--
  A name, key or path on one line. Such names often differ only at the end, so the directory is cut first, and then the
  middle of the last part.
-->
<script lang="ts">
  /** `tail`: how many characters at the end are never cut. */
  const { text, tail = 6 }: { text: string; tail?: number } = $props();
  const start = $derived(text.lastIndexOf("/", text.length - 2) + 1);
  const name = $derived(Array.from(text.slice(start)));
</script>

<!-- prettier-ignore -->
<span class="long-name" title={text}>{#if start > 0}<span class="cut directory">{text.slice(0, start)}</span>{/if}<span class="name"><span class="cut">{name.slice(0, -tail).join("")}</span><span class="tail">{name.slice(-tail).join("")}</span></span></span>

<style>
  .long-name {
    display: inline-flex;
    min-width: 0;
    max-width: 100%;
    overflow: hidden;
  }
  .name {
    display: flex;
    flex: none;
    justify-content: flex-end;
    max-width: 100%;
    overflow: hidden;
  }
  /* Leaves room for the directory's ellipsis. */
  .directory + .name {
    max-width: calc(100% - min(3ch, 25%));
  }
  .cut,
  .tail {
    white-space: pre;
  }
  .tail {
    flex: none;
  }
</style>
