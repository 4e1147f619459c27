/** Helpers for checks that run `kubectl` or `crictl` on a host: quoting arguments and reading the output. */
import type { CommandResult } from "./cluster-inspector.ts";
import { short } from "./verdict.ts";

/** `spec.containers[0].image` or `metadata.labels.app`; a dot in a name is written `\.`. */
export function valueAt(value: unknown, path: string): unknown {
  const steps = path
    .split(/(?<!\\)\.|\[(?=\d+\])/)
    .map((step) => step.replace(/\]$/, "").replaceAll("\\.", "."))
    .filter((step) => step !== "");
  let at: unknown = value;
  for (const step of steps)
    at = typeof at === "object" && at !== null ? (at as Readonly<Record<string, unknown>>)[step] : undefined;
  return at;
}

export function formatValue(value: unknown): string {
  if (value === undefined) return "not set";
  return typeof value === "string" ? value : JSON.stringify(value);
}

export const quoteArgument = (text: string): string => `'${text.replaceAll("'", `'\\''`)}'`;
export const namespaceFlag = (namespace: string | undefined): string =>
  namespace === undefined ? "" : ` -n ${quoteArgument(namespace)}`;
/** The last line of a failed command's output, for use in a reason. */
export const lastErrorLine = ({ out, err }: CommandResult): string =>
  short((err.trim() || out.trim()).split("\n").at(-1) || "no response in time");
