/** Decides what the exported cluster consists of: its members, etcd release, flags and security. */
import { ETCD_RELEASES, minorOf } from "../../base/platform/etcd-versions.ts";
import { CommandError } from "../../contract/backend.ts";
import { slugOf } from "../library/catalog.ts";
import type { HostSettings } from "./host-settings.ts";
import type { LabSnapshot } from "./lab-snapshot.ts";

export interface ExportPlan {
  /** any text: it must be escaped wherever it is written */
  readonly labName: string;
  /** a DNS label, for the Compose project, the namespace and the cluster token */
  readonly project: string;
  /** the voters' names, which need no quoting */
  readonly members: readonly string[];
  readonly release: string;
  /** as `--name=value`; they need no quoting */
  readonly flags: readonly string[];
  readonly tls: boolean;
  readonly auth: boolean;
  readonly snapshot: Pick<LabSnapshot, "keys" | "revision" | "bytes">;
  /** how the export differs from the lab, a sentence each */
  readonly notes: readonly string[];
}

/** The settings that do not depend on a host's paths or addresses. */
const CARRIED = `quota-backend-bytes heartbeat-interval election-timeout initial-election-tick-advance pre-vote
  auto-compaction-mode auto-compaction-retention snapshot-count max-wals max-txn-ops max-request-bytes
  max-concurrent-streams backend-batch-limit strict-reconfig-check auth-token-ttl bcrypt-cost log-level metrics
  backend-batch-interval grpc-keepalive-min-time grpc-keepalive-interval grpc-keepalive-timeout`.split(/\s+/);
/** Up to etcd 3.5 these have the prefix `experimental-`. */
const PROMOTED = `compaction-batch-limit compaction-sleep-interval snapshot-catchup-entries max-learners
  watch-progress-notify-interval warning-apply-duration corrupt-check-time compact-hash-check-time`.split(/\s+/);
/** A config file gives durations in nanoseconds, without the unit that a flag needs. */
const DURATION = /^(?!heartbeat|election).*-(interval|time|timeout|duration)$/;
/** The settings that the export replaces with its own, or that only the lab has. */
const REPLACED =
  /^(name|(data|wal)-dir|initial-cluster.*|.*-urls|.*-file|.*cert-auth|.*auto-tls|.*-transport-security|enable-v2|logger|log-outputs)$/;
/** For data whose version no host has installed, or only in a release that is too old. */
const RELEASES: Readonly<Record<string, string>> = { ...ETCD_RELEASES, "3.5": "3.5.37" };
/** These lack /livez and /readyz, and up to 3.5.9 also --bump-revision. */
const TOO_OLD = /^3\.5\.(\d|10)(?!\d)/;
const PLAIN_VALUE = /^[\w.,=-]+$/;
const PLAIN_NAME = /^[A-Za-z0-9][\w.-]{0,62}$/;
const DEFAULT_QUOTA_BYTES = 2 * 1024 ** 3;

/** @throws CommandError */
export function planExport(labName: string, hosts: readonly HostSettings[], snapshot: LabSnapshot): ExportPlan {
  const { source, metadata } = snapshot;
  const notes = [...snapshot.notes];
  const wanted = releaseOf(metadata.clusterVersion, [source, ...hosts]);
  const release = TOO_OLD.test(wanted) ? RELEASES["3.5"]! : wanted;
  if (release !== wanted)
    notes.push(`The export has etcd ${release} instead of ${wanted}, because its probes and restores need 3.5.11.`);
  const members = membersOf(snapshot, notes);
  const flags = flagsOf(source.settings, release, notes);
  for (const { host, settings, release: own } of hosts) {
    if (!members.includes(settings.get("name") ?? "")) continue;
    if (own !== wanted && own !== release)
      notes.push(`${host} runs etcd ${own} in the lab. All members are exported with ${release}.`);
    if (flagsOf(settings, release, []).join() !== flags.join())
      notes.push(`${host} has other flags than ${source.host}. All members get those of ${source.host}.`);
  }
  const quota = Number(source.settings.get("quota-backend-bytes")) || DEFAULT_QUOTA_BYTES;
  if (quota > 0 && snapshot.bytes >= quota)
    notes.push("The database exceeds its quota. Raise --quota-backend-bytes, or the first write raises NOSPACE.");
  const hasTls = hosts.some(({ settings }) =>
    ["listen-client-urls", "listen-peer-urls"].some((name) => settings.get(name)?.includes("https://")),
  );
  const auth = metadata.authEnabled;
  const project = `etcd-${slugOf(labName)}`.slice(0, 50).replace(/-+$/, "");
  // With a root certificate, probes and backups need no stored password.
  return { labName, project, members, release, flags, tls: hasTls || auth, auth, snapshot, notes };
}

/** During an upgrade, the data has the version of the oldest member. */
function releaseOf(clusterVersion: string, hosts: readonly HostSettings[]): string {
  const minor = minorOf(clusterVersion);
  const running = hosts.find(({ release }) => minorOf(release) === minor)?.release;
  return running ?? RELEASES[minor] ?? hosts[0]!.release;
}

function membersOf({ metadata }: LabSnapshot, notes: string[]): string[] {
  const names: string[] = [];
  const stored = metadata.members.toSorted((a, b) => a.name.localeCompare(b.name, "en", { numeric: true }));
  for (const { id, name, isLearner } of stored) {
    const usable = PLAIN_NAME.test(name) && !names.includes(name) ? name : `member-${id}`;
    if (isLearner) notes.push(`The learner ${usable} is left out, because a restore creates only voters.`);
    else if (name === "") notes.push(`The member ${id} is left out, because it has never started.`);
    else {
      if (usable !== name) notes.push(`The member ${id} is named ${usable}, because its name is not unique or plain.`);
      names.push(usable);
    }
  }
  if (names.length === 0) throw new CommandError("failed", "the lab's cluster has not formed yet: start the lab first");
  return names;
}

function flagsOf(settings: ReadonlyMap<string, string>, release: string, notes: string[]): string[] {
  const is35 = minorOf(release) === "3.5";
  const flags = new Map<string, string>();
  const left: string[] = [];
  for (const [given, value] of settings) {
    const name = given.replace(/^experimental-/, "");
    const isCarried = CARRIED.includes(name) || PROMOTED.includes(name) || (name === "feature-gates" && !is35);
    if (isCarried && PLAIN_VALUE.test(value))
      flags.set(
        is35 && PROMOTED.includes(name) ? `experimental-${name}` : name,
        DURATION.test(name) && /^\d+$/.test(value) ? `${value}ns` : value,
      );
    else if (!REPLACED.test(name) && value !== "" && PLAIN_NAME.test(given)) left.push(`--${given}`);
  }
  if (left.length > 0) notes.push(`These flags are not carried over: ${left.sort().join(", ")}.`);
  return [...flags].map(([name, value]) => `--${name}=${value}`).sort();
}
