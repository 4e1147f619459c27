/** Finds a program's line, its time and its host among the fields that a log collector stores. */

export type Fields = Readonly<Record<string, unknown>>;

export interface Entry {
  /** one or more lines */
  readonly text: string;
  /** the host or pod; these three are "" if the fields do not show them */
  readonly source: string;
  readonly program: string;
  readonly stamp: string;
}

/** Docker and Fluent Bit, journald, Google Cloud, Grafana, CloudWatch and Elasticsearch. The first that exists counts. */
export const LINE_FIELDS = ["log", "MESSAGE", "textPayload", "jsonPayload", "line", "@message", "message"];
export const TIME_FIELDS = ["tsNs", "__REALTIME_TIMESTAMP", "@timestamp", "timestamp", "time", "date", "ts"];
export const SOURCE_FIELDS = [
  "pod",
  "kubernetes.pod_name",
  "kubernetes.pod.name",
  "resource.labels.pod_name",
  "fields.pod",
  "_HOSTNAME",
  "hostname",
  "host",
  "host.name",
  "fields.host",
  "logStreamName",
  "@logStream",
];
const SOURCE_PATHS = SOURCE_FIELDS.map((name) => [name, name.split(".")] as const);
const SOURCE_KEYS = new Set(SOURCE_PATHS.flatMap(([name, path]) => [name, path[0]]));

export const isFields = (value: unknown): value is Fields =>
  typeof value === "object" && value !== null && !Array.isArray(value);

/** @returns undefined if the fields have no line */
export function entryOf(given: Fields): Entry | undefined {
  const fields = isFields(given._source) ? given._source : given;
  const text = lineOf(fields);
  if (text === undefined) return undefined;
  const time = TIME_FIELDS.find((name) => scalar(fields[name]) !== "");
  const stamp = time === undefined ? "" : scalar(fields[time]);
  return { text, source: sourceOf(fields), program: scalar(fields.SYSLOG_IDENTIFIER), stamp };
}

export function sourceOf(fields: Fields): string {
  // Docker's logs have none, and looking for each is slow.
  if (!Object.keys(fields).some((key) => SOURCE_KEYS.has(key))) return "";
  for (const [name, path] of SOURCE_PATHS) {
    const value = fields[name] ?? path.reduce<unknown>((at, key) => (isFields(at) ? at[key] : undefined), fields);
    // The ID of a container changes with each restart.
    if (typeof value === "string" && value !== "") return value.replace(/-[\da-f]{64}\.log$/, "").slice(0, 253);
  }
  return "";
}

/** Whether these are the fields of one of etcd's records, which a collector has parsed. It may have renamed `msg`. */
export function isZap({ msg, message, caller, error }: Fields): boolean {
  if (typeof caller !== "string" && typeof error !== "string") return false;
  return typeof message === "string" ? !/^(?:\{|\d{4}-)/.test(message) : typeof msg === "string";
}

function lineOf(fields: Fields): string | undefined {
  for (const name of LINE_FIELDS) {
    const value = fields[name];
    if (value === undefined || (name === "message" && isZap(fields))) continue;
    if (typeof value === "string") return value;
    // journald gives the bytes of a message that has control characters.
    if (Array.isArray(value) && typeof value[0] === "number") return Buffer.from(value as number[]).toString();
    const inner = isFields(value) ? lineOf(value) : undefined;
    if (inner !== undefined) return inner;
  }
  if (!isZap(fields)) return undefined;
  // The collector's objects have fields such as `name`, which would be taken for the member's.
  const own = Object.entries(fields).filter(([name, value]) => name !== "level" && !isFields(value));
  return JSON.stringify({ level: scalar(fields.level ?? fields.severity).toLowerCase(), ...Object.fromEntries(own) });
}

function scalar(value: unknown): string {
  return typeof value === "string" || typeof value === "number" ? String(value) : "";
}
