<!-- The target of a request, on one line. The object's name is shortened, and never the subresource or the namespace. -->
<script lang="ts">
  import type { KubeRequest } from "../../../core/contract/kubernetes/state.ts";
  import LongName from "../../parts/LongName.svelte";
  import { kubernetesText as t } from "../../text/kubernetes.ts";

  const { request }: { request: KubeRequest } = $props();
  /** The random suffix of a pod's name, with its hyphen. */
  const NAME_TAIL = 6;
  const text = $derived(t.what(request));
</script>

<LongName {text} tail={NAME_TAIL + text.replace(/^\S*/, "").length} />
