/** Histograms of 3.7's watch send loop (v3rpc/metrics.go): time to send responses, including waits for slow clients. */
import { exponentialBounds, Histogram } from "../../../base/platform/histogram.ts";
import type { MetricSample } from "../../server/api.ts";

const BOUNDS = exponentialBounds(0.001, 2, 14);

/** Seconds. */
export class WatchTimes {
  /** a response with events */
  readonly events = new Histogram(BOUNDS);
  readonly perEvent = new Histogram(BOUNDS);
  /** a response that a watcher was created, rejected or canceled */
  readonly control = new Histogram(BOUNDS);
  /** a round of progress notifications */
  readonly progress = new Histogram(BOUNDS);

  samples(): MetricSample[] {
    return Object.entries({
      etcd_debugging_server_watch_send_loop_watch_stream_duration_seconds: this.events,
      etcd_debugging_server_watch_send_loop_watch_stream_duration_per_event_seconds: this.perEvent,
      etcd_debugging_server_watch_send_loop_control_stream_duration_seconds: this.control,
      etcd_debugging_server_watch_send_loop_progress_duration_seconds: this.progress,
    }).map(([name, histogram]) => ({ name, labels: {}, histogram }));
  }
}
