/**
 * The request, watch and process metrics in /metrics, with kube-apiserver's names (apiserver pkg/endpoints/metrics).
 */
import { Histogram } from "../../../base/platform/histogram.ts";
import { VERSION } from "../http/discovery.ts";
import { histogramText, LATENCY_BOUNDS, metricText } from "./metrics-text.ts";
import type { RequestInfo } from "../http/request-info.ts";

/** Upper bounds of the remaining lifetime of certificates, from hours. */
const LIFETIME_BOUNDS = [0, 0.5, 1, 2, 6, 12, 24, 48, 96, 168, 720, 2160, 4320, 8640].map((hours) => hours * 3600);
/** The maximum number of series, because label values come from clients. */
const ROWS_MAX = 2000;

export class RequestMeters {
  private readonly totals = new Map<string, number>();
  private readonly durations = new Map<string, Histogram>();
  private readonly lifetimes = new Histogram(LIFETIME_BOUNDS);
  private readonly running = { mutating: 0, readOnly: 0, watches: 0 };

  /** Whether a request other than a watch is in progress. */
  get busy(): boolean {
    return this.running.mutating + this.running.readOnly > 0;
  }

  /** @returns a function to call when the request has finished */
  begin(info: RequestInfo): () => void {
    const kind =
      info.verb === "watch" ? "watches" : ["get", "list", "head"].includes(info.verb) ? "readOnly" : "mutating";
    this.running[kind]++;
    return () => void this.running[kind]--;
  }

  over(info: RequestInfo, code: number, ms: number): void {
    if (!info.isResource) return;
    const { group, version, plural, subresource } = info;
    const verb =
      info.verb === "create"
        ? "POST"
        : info.verb === "update"
          ? "PUT"
          : info.verb === "deletecollection"
            ? "DELETECOLLECTION"
            : info.verb.toUpperCase();
    const scope = info.name !== "" ? "resource" : info.namespace === "" ? "cluster" : "namespace";
    const labels = `component="apiserver",group="${label(group)}",resource="${label(plural)}",scope="${scope}",subresource="${label(subresource)}",verb="${verb}",version="${label(version)}"`;
    const row = `code="${code}",${labels.replace(",verb", ',dry_run="",verb')}`;
    if (this.totals.size < ROWS_MAX || this.totals.has(row)) this.totals.set(row, (this.totals.get(row) ?? 0) + 1);
    if (verb === "WATCH") return;
    let found = this.durations.get(labels);
    if (found === undefined) {
      if (this.durations.size >= ROWS_MAX) return;
      this.durations.set(labels, (found = new Histogram(LATENCY_BOUNDS)));
    }
    found.observe(ms / 1000);
  }

  /** A request came with a client certificate. @param seconds until that expires */
  certificateSeen(seconds: number): void {
    this.lifetimes.observe(seconds);
  }

  /** @param startedAt ms */
  text(startedAt: number): string {
    const { user, system } = process.cpuUsage();
    return [
      histogramText(
        "apiserver_client_certificate_expiration_seconds",
        "[ALPHA] Distribution of the remaining lifetime on the certificate used to authenticate a request.",
        [["", this.lifetimes]],
      ),
      metricText(
        "apiserver_current_inflight_requests",
        "gauge",
        "[STABLE] Maximal number of currently used inflight request limit of this apiserver per request kind in last second.",
        [
          ['request_kind="mutating"', this.running.mutating],
          ['request_kind="readOnly"', this.running.readOnly],
        ],
      ),
      metricText(
        "apiserver_longrunning_requests",
        "gauge",
        "[STABLE] Gauge of all active long-running apiserver requests.",
        [['component="apiserver",verb="WATCH"', this.running.watches]],
      ),
      histogramText(
        "apiserver_request_duration_seconds",
        "[STABLE] Response latency distribution in seconds for each verb, dry run value, group, version, resource, subresource, scope and component.",
        this.durations,
      ),
      metricText(
        "apiserver_request_total",
        "counter",
        "[STABLE] Counter of apiserver requests broken out for each verb, dry run value, group, version, resource, scope, component, and HTTP response code.",
        this.totals,
      ),
      metricText(
        "kubernetes_build_info",
        "gauge",
        "[ALPHA] A metric with a constant '1' value labeled by major, minor, git version, git commit, git tree state, build date, Go version, and compiler from which Kubernetes was built, and platform on which it is running.",
        [
          [
            `git_version="${VERSION.gitVersion}",major="${VERSION.major}",minor="${VERSION.minor}",platform="${VERSION.platform}"`,
            1,
          ],
        ],
      ),
      metricText("process_cpu_seconds_total", "counter", "Total user and system CPU time spent in seconds.", [
        ["", (user + system) / 1e6],
      ]),
      metricText("process_resident_memory_bytes", "gauge", "Resident memory size in bytes.", [
        ["", process.memoryUsage.rss()],
      ]),
      metricText("process_start_time_seconds", "gauge", "Start time of the process since unix epoch in seconds.", [
        ["", startedAt / 1000],
      ]),
    ].join("");
  }
}

function label(text: string): string {
  return text.replace(/[\\"\n]/g, (one) => (one === "\n" ? "\\n" : `\\${one}`));
}
