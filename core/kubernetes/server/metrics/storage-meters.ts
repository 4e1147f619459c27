/** The storage metrics in /metrics, with kube-apiserver's names (apiserver pkg/storage/etcd3/metrics). */
import type { Clock } from "../../../base/platform/clock.ts";
import { Histogram } from "../../../base/platform/histogram.ts";
import { histogramText, LATENCY_BOUNDS, metricText } from "./metrics-text.ts";

export type StorageOperation = "get" | "list" | "create" | "update" | "delete";

export class StorageMeters {
  private readonly durations = new Map<string, Histogram>();
  private readonly decodeErrors = new Map<string, number>();

  constructor(private readonly clock: Pick<Clock, "monotonic">) {}

  /** @param resource such as "deployments.apps" @returns a function to call when etcd has responded or failed */
  begin(operation: StorageOperation, resource: string): () => void {
    const started = this.clock.monotonic();
    return () => {
      const labels = `operation="${operation}",type="${resource}"`;
      const histogram = this.durations.get(labels) ?? new Histogram(LATENCY_BOUNDS);
      this.durations.set(labels, histogram);
      histogram.observe((this.clock.monotonic() - started) / 1000);
    };
  }

  decodeFailed(resource: string): void {
    const labels = `resource="${resource}"`;
    this.decodeErrors.set(labels, (this.decodeErrors.get(labels) ?? 0) + 1);
  }

  /** @param sizes the database size of each etcd cluster in bytes; undefined if it did not respond */
  text(sizes: readonly (number | undefined)[]): string {
    const known = sizes.flatMap((size, index) =>
      size === undefined ? [] : [[`storage_cluster_id="etcd-${index}"`, size] as const],
    );
    return [
      metricText(
        "apiserver_storage_decode_errors_total",
        "counter",
        "[ALPHA] Number of stored object decode errors split by object type",
        this.decodeErrors,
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
