/** Events of events.k8s.io. They are stored in the core group's form (core.ts). Notation: define.ts. */
import { type Api, resourcesOf } from "./api.ts";
import { define } from "./define.ts";

const events = define(
  "events",
  `
message Event ; Something that happened to an object.
1 metadata meta.ObjectMeta ! ; Standard object metadata.
2 eventTime MicroTime ! required
3 series events.EventSeries *
4 reportingController string
5 reportingInstance string
6 action string
7 reason string ; A machine-readable reason.
8 regarding core.ObjectReference !
9 related core.ObjectReference *
10 note string
11 type string ; The type.
12 deprecatedSource core.EventSource !
13 deprecatedFirstTimestamp Time !
14 deprecatedLastTimestamp Time !
15 deprecatedCount int32

message EventSeries
1 count int32 ! required ; The number of occurrences.
2 lastObservedTime MicroTime ! required
`,
);

export const apis: readonly Api[] = [
  {
    group: "events.k8s.io",
    version: "v1",
    package: "events",
    at: 2,
    messages: events,
    resources: resourcesOf("events.k8s.io", "v1", { Event: { short: ["ev"] } }),
  },
];
