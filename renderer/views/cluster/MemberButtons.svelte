<!-- Icon buttons for a member's most common actions, and one that opens its full menu. -->
<script lang="ts">
  import type { MemberView } from "../../../core/contract/members/state.ts";
  import { memberActions, memberMenu } from "../../actions/index.ts";
  import ActionIcon from "../../parts/ActionIcon.svelte";
  import Icon from "../../parts/Icon.svelte";
  import { useApp } from "../../state/app.svelte.ts";
  import { text } from "../../text/index.ts";

  const { member, count }: { member: MemberView; count: number } = $props();
  const app = useApp();
  const { screen } = app;

  function openMenu({ currentTarget: button }: { currentTarget: HTMLElement }): void {
    const { left, bottom } = button.getBoundingClientRect();
    screen.openMenu({ x: left, y: bottom + 2, label: member.host, actions: memberMenu(app, member), returnTo: button });
  }
</script>

{#each memberActions(app, member).slice(0, count) as action (action.id)}
  <ActionIcon {action} />
{/each}
<button class="btn quiet icon" aria-label={text.cluster.more(member.host)} aria-haspopup="menu" onclick={openMenu}>
  <Icon name="more" />
</button>
