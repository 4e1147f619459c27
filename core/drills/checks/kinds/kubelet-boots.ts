/** The `kubelet-boots` check: the kubelet would start after a reboot. */
import * as v from "valibot";
import { polledKind } from "../kind.ts";
import { bad, good, type Verdict } from "../verdict.ts";

export const kind = polledKind({
  name: "kubelet-boots",
  runs: "seldom",
  args: ({ host }) => v.object({ host }),
  async evaluate({ host }, inspector): Promise<Verdict> {
    const problem = inspector.kubeletBootProblem(host);
    return problem === undefined
      ? good(`the kubelet and containerd start when ${host} boots, and the kubelet accepts its configuration`)
      : bad(`after a reboot of ${host}, ${problem}`);
  },
});
