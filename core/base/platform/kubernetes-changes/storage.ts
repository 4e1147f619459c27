import type { Changes } from "./change.ts";

export const STORAGE = {
  cacheSnapshots: {
    since: 34,
    what: "The later pages of a list, and a list at an exact `resourceVersion`, are served from the watch cache.",
    source: "#132901",
  },
  cacheConsistencyCheck: {
    since: 34,
    what: "The API server compares each watch cache with etcd every 5 to 7.5 minutes, and reports the result in its log and in `apiserver_storage_consistency_checks_total`.",
    source: "#132884",
  },
  etcdOverrideChecks: {
    since: 34,
    what: "Each etcd cluster of `--etcd-servers-overrides` has the health checks `etcd-override-N` and `etcd-override-readiness-N`.",
    source: "#129438",
  },
  groupLabelInMetrics: {
    since: 34,
    what: "`etcd_request_duration_seconds` and `apiserver_storage_decode_errors_total` have the labels `group` and `resource`.",
    source: "#131845",
  },
  resourceObjectsMetric: {
    since: 34,
    what: "`apiserver_resource_objects` counts the stored objects, and `apiserver_storage_objects` is deprecated.",
    source: "#132965",
  },
  storageReadiness: {
    since: 36,
    what: "A starting API server is neither live nor ready until its watch caches are filled, for at most a minute.",
    source: "#135777",
  },
  zPages: {
    since: 36,
    what: "The API server serves `/statusz` and `/flagz`.",
    source: "#137384",
  },
} as const satisfies Changes;
