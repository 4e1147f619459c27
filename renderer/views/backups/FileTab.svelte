<!-- A tab in the view's header, with a button that closes it. -->
<script lang="ts">
  import Icon from "../../parts/Icon.svelte";
  import LongName from "../../parts/LongName.svelte";
  import { backupsText as t } from "../../text/backups.ts";

  interface Props {
    readonly name: string;
    readonly current: boolean;
    readonly failed?: boolean;
    readonly testid?: string;
    readonly onshow: () => void;
    readonly onclose: () => void;
  }
  const { name, current, failed = false, testid, onshow, onclose }: Props = $props();
  /** Backups often differ only in a timestamp at the end. */
  const TAIL = 14;
</script>

<li class={{ current }}>
  <button
    class={["name", { bad: failed }]}
    aria-label={name}
    aria-current={current ? "true" : undefined}
    data-testid={testid}
    onclick={onshow}
  >
    <LongName text={name} tail={TAIL} />
  </button>
  <button class="close" aria-label={t.closeFile(name)} title={t.close} onclick={onclose}>
    <Icon name="close" size={12} />
  </button>
</li>

<style>
  li {
    display: flex;
    align-items: center;
    min-width: 72px;
    max-width: 340px;
    height: var(--control);
    border: 1px solid var(--line);
    border-radius: var(--radius);
    color: var(--ink-2);
    font-size: var(--t-small);
  }
  li.current {
    border-color: var(--line-strong);
    background: var(--raised);
    color: var(--ink);
    font-weight: 500;
  }
  .name {
    flex: 1;
    display: flex;
    align-items: center;
    justify-content: flex-end;
    min-width: 0;
    overflow: hidden;
    height: 100%;
    padding: 0 var(--s1) 0 10px;
  }
  .close {
    flex: none;
    display: grid;
    place-items: center;
    width: 24px;
    height: 24px;
    border-radius: var(--radius-s);
    color: var(--ink-3);
  }
  li:not(.current):hover,
  .close:hover {
    background: var(--hover);
  }
</style>
