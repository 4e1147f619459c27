/**
 * Translates the user's tuning flags for the lab's etcd. The flags come from an untrusted file, so only those listed here
 * are used: others could name an address or a file, or turn off TLS. Pure.
 */
import { parseDurationNs } from "../../programs/go/duration.ts";

type FlagValue = string | number | boolean;
type Kind = "number" | "boolean" | "duration" | "metrics";

interface TuningFlag {
  readonly kind: Kind;
  /** etcd 3.5 has it as experimental-NAME */
  readonly experimental?: true;
  /** the first patch release of 3.5 that has it */
  readonly since?: number;
}

const NOT_IN_35 = Infinity;

/** By their names in etcd 3.6 and 3.7. */
const FLAGS: ReadonlyMap<string, TuningFlag> = new Map(
  Object.entries<TuningFlag>({
    "backend-batch-interval": { kind: "duration" },
    "backend-batch-limit": { kind: "number" },
    "bootstrap-defrag-threshold-megabytes": { kind: "number", experimental: true },
    "compact-hash-check-time": { kind: "duration", experimental: true, since: 5 },
    "compaction-batch-limit": { kind: "number", experimental: true },
    "compaction-sleep-interval": { kind: "duration", since: NOT_IN_35 },
    "corrupt-check-time": { kind: "duration", experimental: true },
    "election-timeout": { kind: "number" },
    "grpc-keepalive-interval": { kind: "duration" },
    "grpc-keepalive-min-time": { kind: "duration" },
    "grpc-keepalive-timeout": { kind: "duration" },
    "heartbeat-interval": { kind: "number" },
    "initial-election-tick-advance": { kind: "boolean" },
    "max-concurrent-streams": { kind: "number", since: 5 },
    "max-learners": { kind: "number", since: NOT_IN_35 },
    "max-request-bytes": { kind: "number" },
    "max-snapshots": { kind: "number" },
    "max-txn-ops": { kind: "number" },
    "max-wals": { kind: "number" },
    metrics: { kind: "metrics" },
    "pre-vote": { kind: "boolean" },
    "quota-backend-bytes": { kind: "number" },
    "snapshot-catchup-entries": { kind: "number", since: NOT_IN_35 },
    "snapshot-count": { kind: "number" },
    "strict-reconfig-check": { kind: "boolean" },
    "warning-apply-duration": { kind: "duration", experimental: true },
    "watch-progress-notify-interval": { kind: "duration", experimental: true },
  }),
);

/** Feature gates of etcd 3.6 and 3.7, which 3.5 has as experimental-FLAG. */
const GATES = [
  { gate: "InitialCorruptCheck", flag: "initial-corrupt-check", since: 0 },
  { gate: "CompactHashCheck", flag: "compact-hash-check-enabled", since: 5 },
  { gate: "LeaseCheckpoint", flag: "enable-lease-checkpoint", since: 0 },
  { gate: "StopGRPCServiceOnDefrag", flag: "stop-grpc-service-on-defrag", since: 16 },
] as const;

export const QUOTA = "quota-backend-bytes";
export const DEFAULT_QUOTA_BYTES = 2 * 1024 ** 3;
/** For what the rehearsal writes. */
const SPARE_BYTES = 64 * 1024 ** 2;
const ELECTION_MS_MAX = 50_000;

const bare = (name: string): string => name.replace(/^experimental-/, "");

interface Tuning {
  readonly flags: Readonly<Record<string, string>>;
  readonly differences: readonly string[];
}

/** @param version of the lab's etcd: "3.5.21" */
export function tuningFor(given: Readonly<Record<string, string>>, version: string, databaseBytes: number): Tuning {
  const patchOf35 = version.startsWith("3.5.") ? Number.parseInt(version.slice(4)) : undefined;
  const exists = (since = 0): boolean => patchOf35 === undefined || patchOf35 >= since;
  const flags: Record<string, string> = {};
  const gates = new Map<string, boolean>();
  const [renamed, omitted]: [string[], string[]] = [[], []];

  const setGate = (shown: string, found: (typeof GATES)[number] | undefined, text: string): void => {
    const value = parse("boolean", text);
    if (found === undefined || typeof value !== "boolean" || !exists(found.since)) return void omitted.push(shown);
    const name = patchOf35 === undefined ? `feature-gates=${found.gate}` : `experimental-${found.flag}`;
    if (patchOf35 === undefined) gates.set(found.gate, value);
    else flags[name] = String(value);
    if (name !== shown) renamed.push(`--${shown} as --${name}`);
  };

  for (const [name, text] of Object.entries(given)) {
    const [flag, gate] = [FLAGS.get(bare(name)), GATES.find((one) => one.flag === bare(name))];
    if (name === "feature-gates") {
      for (const pair of text.split(",").filter(Boolean)) {
        const [key = "", value = ""] = pair.split("=").map((part) => part.trim());
        setGate(
          `feature-gates=${key}`,
          GATES.find((one) => one.gate === key),
          value,
        );
      }
    } else if (gate !== undefined) setGate(name, gate, text);
    else if (flag === undefined || !exists(flag.since) || parse(flag.kind, text) === undefined) omitted.push(name);
    else {
      const own = patchOf35 !== undefined && flag.experimental === true ? `experimental-${bare(name)}` : bare(name);
      flags[own] = flag.kind === "duration" ? text : String(parse(flag.kind, text));
      if (own !== name) renamed.push(`--${name} as --${own}`);
    }
  }
  if (gates.size > 0) flags["feature-gates"] = [...gates].map(([gate, on]) => `${gate}=${on}`).join(",");
  omitted.push(...removeInvalidTimeouts(flags));

  const isCompaction = (name: string): boolean => name.startsWith("auto-compaction-");
  const others = omitted.filter((name) => !isCompaction(name)).map((name) => `--${name}`);
  const differences = [
    renamed.length > 0 && `The lab's etcd ${version} takes ${renamed.join(", ")}.`,
    omitted.some(isCompaction) &&
      "The lab runs without automatic compaction, which would delete history from the data.",
    others.length > 0 && `The lab runs without ${others.join(", ")}.`,
    raiseQuota(flags, databaseBytes) &&
      `The lab's --${QUOTA} is ${flags[QUOTA]!}, because the database fills or nearly fills the cluster's quota.`,
  ];
  return { flags, differences: differences.filter((one) => one !== false) };
}

/** A flag's value as etcd's configuration file has it, where durations are nanoseconds. */
export function fileValue(name: string, text: string): FlagValue {
  const kind = GATES.some(({ flag }) => flag === bare(name)) ? "boolean" : FLAGS.get(bare(name))?.kind;
  return kind === undefined ? text : (parse(kind, text) ?? text);
}

/** @returns undefined if the value is invalid */
function parse(kind: Kind, text: string): FlagValue | undefined {
  if (kind === "number") return /^(?:0|[1-9]\d{0,14})$/.test(text) ? Number(text) : undefined;
  if (kind === "metrics") return text === "basic" || text === "extensive" ? text : undefined;
  if (kind === "boolean")
    return /^(?:1|t|true)$/i.test(text) ? true : /^(?:0|f|false)$/i.test(text) ? false : undefined;
  try {
    const nanoseconds = parseDurationNs(text);
    return Number.isSafeInteger(nanoseconds) && nanoseconds >= 0 ? nanoseconds : undefined;
  } catch {
    return undefined;
  }
}

/** etcd would not start with them. @returns their names */
function removeInvalidTimeouts(flags: Record<string, string>): string[] {
  const names = ["heartbeat-interval", "election-timeout"] as const;
  const [heartbeat, election] = [Number(flags[names[0]] ?? 100), Number(flags[names[1]] ?? 1000)];
  if (heartbeat > 0 && election >= 5 * heartbeat && election <= ELECTION_MS_MAX) return [];
  return names.filter((name) => name in flags && delete flags[name]);
}

/** @returns whether the quota was too small */
function raiseQuota(flags: Record<string, string>, databaseBytes: number): boolean {
  if (databaseBytes + SPARE_BYTES <= (Number(flags[QUOTA] ?? 0) || DEFAULT_QUOTA_BYTES)) return false;
  flags[QUOTA] = String(Math.max(DEFAULT_QUOTA_BYTES, 2 * databaseBytes));
  return true;
}
