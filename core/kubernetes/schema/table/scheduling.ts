/** Priority classes. Notation: define.ts. */
import { type Api, resourcesOf } from "./api.ts";
import { define } from "./define.ts";

const scheduling = define(
  "scheduling",
  `
message PriorityClass ; Names a priority of pods.
1 metadata meta.ObjectMeta ! ; Standard object metadata.
2 value int32 ! ; The value.
3 globalDefault bool
4 description string ; A description.
5 preemptionPolicy string *
`,
);

export const apis: readonly Api[] = [
  {
    group: "scheduling.k8s.io",
    version: "v1",
    package: "scheduling",
    at: 12,
    messages: scheduling,
    resources: resourcesOf("scheduling.k8s.io", "v1", { PriorityClass: { short: ["pc"], cluster: true } }),
  },
];
