/** RuntimeClasses. Notation: define.ts. */
import { type Api, resourcesOf } from "./api.ts";
import { define } from "./define.ts";

const node = define(
  "node",
  `
message Overhead
1 podFixed map[Quantity]

message RuntimeClass ; A container runtime configuration that pods can select.
1 metadata meta.ObjectMeta ! ; Standard object metadata.
2 handler string ! required ; Its name in the configuration of the nodes' runtime.
3 overhead node.Overhead * ; The resources that a pod uses in addition to its containers.
4 scheduling node.Scheduling * ; The nodes that support this runtime class.

message Scheduling
1 nodeSelector map[string] atomic
2 tolerations []core.Toleration
`,
);

export const apis: readonly Api[] = [
  {
    group: "node.k8s.io",
    version: "v1",
    package: "node",
    at: 19,
    messages: node,
    resources: resourcesOf("node.k8s.io", "v1", { RuntimeClass: { cluster: true } }),
  },
];
