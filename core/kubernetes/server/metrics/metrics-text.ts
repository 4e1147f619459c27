/** Prometheus' text format. Labels are given as they are printed: `a="1",b="2"`. */
import type { Histogram } from "../../../base/platform/histogram.ts";

/** Upper bounds of kube-apiserver's latency histograms, s. */
export const LATENCY_BOUNDS = [
  0.005, 0.025, 0.05, 0.1, 0.2, 0.4, 0.6, 0.8, 1, 1.25, 1.5, 2, 3, 4, 5, 6, 8, 10, 15, 20, 30, 45, 60,
];

export function metricText(
  name: string,
  type: "counter" | "gauge",
  help: string,
  values: Iterable<readonly [labels: string, value: number]>,
): string {
  return family(
    name,
    type,
    help,
    [...values].map(([labels, value]) => `${name}${braced(labels)} ${value}`),
  );
}

export function histogramText(
  name: string,
  help: string,
  histograms: Iterable<readonly [labels: string, histogram: Histogram]>,
): string {
  const rows = [...histograms].flatMap(([labels, histogram]) => [
    ...[...histogram.buckets(), ["+Inf", histogram.count] as const].map(
      ([bound, count]) => `${name}_bucket${braced(labels, `le="${bound}"`)} ${count}`,
    ),
    `${name}_sum${braced(labels)} ${histogram.sum}`,
    `${name}_count${braced(labels)} ${histogram.count}`,
  ]);
  return family(name, "histogram", help, rows);
}

function family(name: string, type: string, help: string, rows: readonly string[]): string {
  return `${[`# HELP ${name} ${help}`, `# TYPE ${name} ${type}`, ...rows].join("\n")}\n`;
}

function braced(...labels: readonly string[]): string {
  const text = labels.filter((one) => one !== "").join(",");
  return text === "" ? "" : `{${text}}`;
}
