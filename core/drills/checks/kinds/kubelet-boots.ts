/** The `kubelet-boots` check: the kubelet would start after a reboot. */
import type { CheckKind } from "../kind.ts";
import { bad, type Evaluate, good } from "../verdict.ts";

const evaluate: Evaluate = (args, inspector) => {
  const host = args.text("host");
  const problem = inspector.kubeletBootProblem(host);
  return Promise.resolve(
    problem === undefined
      ? good(`the kubelet and containerd start when ${host} boots, and the kubelet accepts its configuration`)
      : bad(`after a reboot of ${host}, ${problem}`),
  );
};

export const kind: CheckKind = { name: "kubelet-boots", takes: { host: "host!" }, slow: true, evaluate };
