/** The storage metrics in /metrics, with kube-apiserver's names (apiserver pkg/storage/etcd3/metrics). */
import type { Clock } from "../../../base/platform/clock.ts";
import { Histogram } from "../../../base/platform/histogram.ts";
import { hasChange } from "../../../base/platform/kubernetes-changes/index.ts";
import type { CacheFact } from "../../../base/probe/apiserver-channel.ts";
import { type ServedType, typeName } from "../served-type.ts";
import { histogramText, LATENCY_BOUNDS, metricText } from "./metrics-text.ts";

export type StorageOperation = "get" | "list" | "create" | "update" | "delete";

type Resource = Pick<ServedType, "group" | "plural">;

const OBJECTS_HELP = "Number of stored objects at the time of last check split by kind.";

export class StorageMeters {
  private readonly durations = new Map<string, Histogram>();
  private readonly decodeErrors = new Map<string, number>();
  private readonly consistencyChecks = new Map<string, number>();

  constructor(
    private readonly clock: Pick<Clock, "monotonic">,
    private readonly release: string,
  ) {}

  /** @returns a function to call when etcd has responded or failed */
  begin(operation: StorageOperation, type: Resource): () => void {
    const started = this.clock.monotonic();
    return () => {
      const labels = hasChange(this.release, "groupLabelInMetrics")
        ? `group="${type.group}",operation="${operation}",resource="${type.plural}"`
        : `operation="${operation}",type="${typeName(type)}"`;
      const histogram = this.durations.get(labels) ?? new Histogram(LATENCY_BOUNDS);
      this.durations.set(labels, histogram);
      histogram.observe((this.clock.monotonic() - started) / 1000);
    };
  }

  decodeFailed(type: Resource): void {
    count(
      this.decodeErrors,
      hasChange(this.release, "groupLabelInMetrics") ? labelsOf(type) : `resource="${typeName(type)}"`,
    );
  }

  consistencyChecked(type: Resource, status: "success" | "failure" | "error"): void {
    count(this.consistencyChecks, `${labelsOf(type)},status="${status}"`);
  }

  /** @param sizes the database size of each etcd cluster in bytes; undefined if it did not respond */
  text(sizes: readonly (number | undefined)[], caches: readonly CacheFact[]): string {
    const objects = (labels: (type: Resource) => string): (readonly [string, number])[] =>
      caches.map((cache) => [labels({ group: cache.group, plural: cache.resource }), cache.objects]);
    const isReplaced = hasChange(this.release, "resourceObjectsMetric");
    const deprecation = isReplaced
      ? "(Deprecated since 1.34.0) [DEPRECATED, consider using apiserver_resource_objects instead] "
      : "";
    const known = sizes.flatMap((size, index) =>
      size === undefined ? [] : [[`storage_cluster_id="etcd-${index}"`, size] as const],
    );
    return [
      isReplaced ? metricText("apiserver_resource_objects", "gauge", `[ALPHA] ${OBJECTS_HELP}`, objects(labelsOf)) : "",
      this.consistencyChecks.size === 0
        ? ""
        : metricText(
            "apiserver_storage_consistency_checks_total",
            "counter",
            "[ALPHA] Counter for status of consistency checks between etcd and watch cache",
            this.consistencyChecks,
          ),
      metricText(
        "apiserver_storage_decode_errors_total",
        "counter",
        "[ALPHA] Number of stored object decode errors split by object type",
        this.decodeErrors,
      ),
      metricText(
        "apiserver_storage_objects",
        "gauge",
        `[STABLE] ${deprecation}${OBJECTS_HELP}`,
        objects((type) => `resource="${typeName(type)}"`),
      ),
      metricText(
        "apiserver_storage_size_bytes",
        "gauge",
        "[STABLE] Size of the storage database file physically allocated in bytes.",
        known,
      ),
      histogramText(
        "etcd_request_duration_seconds",
        "[ALPHA] Etcd request latency in seconds for each operation and object type.",
        this.durations,
      ),
    ].join("");
  }
}

function labelsOf({ group, plural }: Resource): string {
  return `group="${group}",resource="${plural}"`;
}

function count(counters: Map<string, number>, labels: string): void {
  counters.set(labels, (counters.get(labels) ?? 0) + 1);
}
