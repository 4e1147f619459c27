/**
 * crictl's table format (cri-tools, and pkg/tabwriter in Kubernetes): columns as wide as their widest cell, and
 * human-readable ages.
 */

/** The last column is not padded. */
export function table(head: readonly string[], rows: readonly (readonly string[])[]): string {
  const all = [head, ...rows];
  const widths = head.map((_, at) => Math.max(...all.map((row) => row[at]?.length ?? 0)) + 3);
  return all
    .map(
      (row) =>
        `${row.map((cell, at) => (at === head.length - 1 ? cell : cell.padEnd(Math.max(widths[at]!, 20)))).join("")}\n`,
    )
    .join("");
}

/** units.HumanDuration, as "3 minutes ago" */
export function age(ms: number): string {
  return `${span(ms)} ago`;
}

function span(ms: number): string {
  const seconds = Math.floor(ms / 1000);
  const minutes = Math.floor(seconds / 60);
  const hours = Math.round(ms / 3_600_000);
  if (seconds < 1) return "Less than a second";
  if (seconds === 1) return "1 second";
  if (seconds < 60) return `${seconds} seconds`;
  if (minutes === 1) return "About a minute";
  if (minutes < 60) return `${minutes} minutes`;
  if (hours === 1) return "About an hour";
  if (hours < 48) return `${hours} hours`;
  if (hours < 24 * 7 * 2) return `${Math.floor(hours / 24)} days`;
  return hours < 24 * 30 * 2 ? `${Math.floor(hours / 24 / 7)} weeks` : `${Math.floor(hours / 24 / 30)} months`;
}

/** 24.1MB */
export function size(bytes: number): string {
  const units = ["B", "kB", "MB", "GB"];
  let value = bytes;
  let at = 0;
  while (value >= 1000 && at < units.length - 1) {
    value /= 1000;
    at++;
  }
  return `${Number(value.toPrecision(3))}${units[at]}`;
}
