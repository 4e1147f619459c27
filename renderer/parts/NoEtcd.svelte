<!-- The empty state for a lab whose hosts do not have etcd set up yet. -->
<script lang="ts">
  import { useApp } from "../state/app.svelte.ts";
  import { text } from "../text/index.ts";
  import Empty from "./Empty.svelte";

  const { lab } = useApp();
</script>

<Empty title={text.sentence.bare} hint={text.sentence.bareRest(lab.members.length)} command={text.member.bareCommand} />
