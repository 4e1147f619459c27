<!-- The check box of a list's row. An option cannot contain a control, so with the keyboard, the list handles Space. -->
<script lang="ts">
  import Icon from "../../parts/Icon.svelte";

  interface Props {
    readonly checked: boolean;
    /** What a screen reader says of a checked row. */
    readonly label: string;
    readonly ontoggle: () => void;
  }
  const { checked, label, ontoggle }: Props = $props();
</script>

<!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_static_element_interactions -->
<span class="check" data-testid="backup-select" onclick={ontoggle}>
  <i class={{ on: checked }}>
    {#if checked}<Icon name="heal" size={12} /><span class="unseen">{label}</span>{/if}
  </i>
</span>

<style>
  .check {
    flex: 0 0 38px;
    align-self: stretch;
    display: flex;
    align-items: center;
    padding-left: 14px;
  }
  i {
    width: 14px;
    height: 14px;
    border: 1px solid var(--ink-3);
    border-radius: 3px;
  }
  i.on {
    border-color: var(--accent-fill);
    background: var(--accent-fill);
    color: var(--accent-ink);
  }
</style>
