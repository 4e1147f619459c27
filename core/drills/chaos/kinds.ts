/**
 * Injects each kind of fault into a running lab, and detects when it is fixed. Never inspects the learner's commands.
 */
import { X509Certificate } from "node:crypto";
import { existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { WalRecords } from "../../lab/disk/wal-records.ts";
import { findDamageTarget } from "../../lab/disk/damage-targets.ts";
import type { Lab } from "../../lab/index.ts";
import type { Clock } from "../../base/platform/clock.ts";
import { ClusterService } from "../../base/proto/gen/etcdserverpb.ts";
import { expiredCopy } from "../../base/tls/expired-copy.ts";
import type { ChaosKind } from "../format/chaos-spec.ts";
import type { LabInspector } from "../run/lab-inspector.ts";
import type { PlannedFault } from "./plan.ts";

export interface FaultContext {
  readonly lab: Lab;
  readonly inspector: LabInspector;
  readonly clock: Clock;
  /** The hosts of the initial cluster. */
  readonly hosts: readonly string[];
  readonly signal: AbortSignal;
}

/** A fault that has been injected. */
export interface InjectedFault {
  /** A description for the debrief. */
  readonly text: string;
  /** The affected hosts. */
  readonly hosts: readonly string[];
  /** Whether the fault is completely fixed. */
  fixed(): Promise<boolean>;
  /**
   * Removes a network or disk fault, which the learner cannot fix from a shell, as soon as it is reported. Undefined if
   * the learner must fix the fault.
   */
  readonly fixByOtherTeam: (() => void) | undefined;
}

type Injector = (planned: PlannedFault, context: FaultContext) => Promise<InjectedFault>;

const WAIT_MS = 100;
const WAIT_TRIES = 100;
const CALL_MS = 5000;
const SLOW_MS = [300, 400, 500] as const;
const FILL_KEYS = 10;
const FILL_BYTES = 200_000;
const FILL_PUTS_MAX = 200;
/** A database that uses this fraction of its quota would soon raise the alarm again. */
const QUOTA_FRACTION_MAX = 0.6;
const CONFIG = "/etc/etcd/etcd.conf.yml";
const PKI = "/etc/etcd/pki";
const SOME_BIT = 0x08;

/** Configuration lines that keep etcd from running. Each replaces the existing setting, or is appended. */
const WRONG_LINES: readonly { readonly line: string; readonly replaces: RegExp | undefined; readonly text: string }[] =
  [
    {
      line: "heartbeat-interval: 900",
      replaces: undefined,
      text: "a heartbeat interval close to the election timeout",
    },
    {
      line: "listen-peer-urls: https://10.9.8.7:2380",
      replaces: /^listen-peer-urls: .*$/m,
      text: "listen-peer-urls set to an address that the host does not have",
    },
    { line: "data-dir: /var/lib/etcd-new", replaces: /^data-dir: .*$/m, text: "data-dir set to an empty directory" },
    {
      line: "quota-backend-bytes: plenty",
      replaces: /^quota-backend-bytes: .*$/m,
      text: "a quota that is not a number",
    },
  ];

async function until(context: FaultContext, seen: () => boolean | Promise<boolean>): Promise<void> {
  for (let tries = 0; tries < WAIT_TRIES && !context.signal.aborted; tries++) {
    if (await seen()) return;
    await new Promise<void>((resolve) => context.clock.after(WAIT_MS, resolve));
  }
}

async function leaderOf({ inspector, hosts }: FaultContext): Promise<string> {
  const statuses = await Promise.all(hosts.map(async (host) => ({ host, status: await inspector.status(host) })));
  const found = statuses.find(({ status }) => status !== undefined && status.id === status.leader);
  if (found === undefined) throw new Error("the cluster has no leader");
  return found.host;
}

async function kill(host: string, context: FaultContext): Promise<void> {
  const machine = context.lab.machine(host);
  if (machine.member.runs) await context.lab.faults.kill(host);
  await until(context, () => !machine.member.runs);
}

/** Tries to start etcd once, as an operator would on finding it down. */
function startOnce(host: string, context: FaultContext): void {
  // the start is expected to fail: that failure is what the learner finds
  context.lab
    .machine(host)
    .services.start("etcd")
    .catch(() => undefined);
}

/** Wraps entries of the lab's fault list as one fault, which is fixed when all of them are gone. */
function fromFaultList(
  text: string,
  hosts: readonly string[],
  ids: readonly string[],
  { lab }: FaultContext,
): InjectedFault {
  const left = (): string[] =>
    lab.faults
      .active()
      .map((row) => row.id)
      .filter((id) => ids.includes(id));
  return {
    text,
    hosts,
    fixed: () => Promise.resolve(left().length === 0),
    fixByOtherTeam: () => {
      for (const id of left()) lab.faults.undo(id);
    },
  };
}

/** A fault that is fixed when the member on that host is healthy again. */
function untilHealthy(text: string, host: string, { inspector }: FaultContext): InjectedFault {
  return { text, hosts: [host], fixed: () => inspector.serves(host), fixByOtherTeam: undefined };
}

const killed: Injector = async ({ host }, context) => {
  await kill(host, context);
  return untilHealthy(`etcd on ${host} was killed`, host, context);
};

/** Cuts the link between the leader and a follower. A cut between two followers would have no visible effect. */
const cut: Injector = async ({ host }, context) => {
  const leader = await leaderOf(context);
  const others = context.hosts.filter((one) => one !== leader);
  const other = others.includes(host) ? host : others[0]!;
  const rows = [context.lab.faults.link(leader, other, "cut", 0), context.lab.faults.link(other, leader, "cut", 0)];
  return fromFaultList(
    `the link between the leader ${leader} and ${other} was cut`,
    [leader, other],
    rows.map((row) => row.id),
    context,
  );
};

const isolatedLeader: Injector = async (_planned, context) => {
  const leader = await leaderOf(context);
  const before = new Set(context.lab.faults.active().map((row) => row.id));
  context.lab.faults.isolate(leader);
  const ids = context.lab.faults
    .active()
    .map((row) => row.id)
    .filter((id) => !before.has(id));
  return fromFaultList(`the leader ${leader} was isolated from the other members`, [leader], ids, context);
};

const slowDisk: Injector = ({ host, way }, context) => {
  const ms = SLOW_MS[way % SLOW_MS.length]!;
  const row = context.lab.faults.disk(host, "slow-fsync", ms);
  return Promise.resolve(fromFaultList(`every fsync on ${host} took ${ms} ms longer`, [host], [row.id], context));
};

const nospace: Injector = async (_planned, context) => {
  const { inspector } = context;
  const value = Buffer.alloc(FILL_BYTES, "x");
  for (let put = 0; put < FILL_PUTS_MAX && !context.signal.aborted; put++) {
    try {
      const host = context.hosts[put % context.hosts.length]!;
      await inspector
        .client(host)
        .put({ key: Buffer.from(`/reports/${put % FILL_KEYS}`), value }, { timeoutMs: CALL_MS });
    } catch (error) {
      if (error instanceof Error && error.message.includes("space exceeded")) break;
      // this member is down; try the next one
      await new Promise<void>((resolve) => context.clock.after(WAIT_MS, resolve));
    }
  }
  return {
    text: "a reporting job filled the database to its quota and raised the NOSPACE alarm",
    hosts: [],
    fixed: async () => {
      if ((await inspector.alarms()).some((one) => one.alarm === "NOSPACE")) return false;
      const statuses = await Promise.all(context.hosts.map((host) => inspector.status(host)));
      return statuses.every(
        (status) => status === undefined || status.quota <= 0 || status.dbSize < QUOTA_FRACTION_MAX * status.quota,
      );
    },
    fixByOtherTeam: undefined,
  };
};

const corrupt: Injector = async ({ host }, context) => {
  await kill(host, context);
  const { files, dataDirectory } = place(host, context);
  const directory = `${dataDirectory}/member/wal`;
  const name = readdirSync(files.real(directory))
    .filter((one) => one.endsWith(".wal"))
    .sort()
    .at(-1)!;
  const real = files.real(`${directory}/${name}`);
  const spot = await findDamageTarget(
    { real, shown: name, kind: "wal", region: "middle", offset: 0 },
    new WalRecords(),
  );
  const bytes = readFileSync(real);
  bytes[spot.offset] = bytes[spot.offset]! ^ SOME_BIT;
  writeFileSync(real, bytes);
  startOnce(host, context);
  return untilHealthy(`the WAL of ${host} had a corrupt byte after a crash`, host, context);
};

const deletedData: Injector = async ({ host }, context) => {
  await kill(host, context);
  const { files, dataDirectory } = place(host, context);
  rmSync(files.real(dataDirectory), { recursive: true, force: true });
  startOnce(host, context);
  return untilHealthy(`the data directory of ${host} was deleted`, host, context);
};

function place(host: string, { lab }: FaultContext) {
  const machine = lab.machine(host);
  return { files: machine.files, dataDirectory: machine.dataDirectory() };
}

const wrongFlag: Injector = async ({ host, way }, context) => {
  const machine = context.lab.machine(host);
  const { line, replaces, text } = WRONG_LINES[way % WRONG_LINES.length]!;
  await machine.services.stop("etcd");
  await until(context, () => !machine.member.runs);
  const real = machine.files.real(CONFIG);
  const before = readFileSync(real, "utf8");
  writeFileSync(
    real,
    replaces !== undefined && replaces.test(before) ? before.replace(replaces, line) : `${before.trimEnd()}\n${line}\n`,
  );
  startOnce(host, context);
  return untilHealthy(`the configuration of ${host} was changed: ${text}`, host, context);
};

const expiredCertificate: Injector = async ({ host }, context) => {
  const machine = context.lab.machine(host);
  const real = (name: string): string => machine.files.real(`${PKI}/${name}`);
  await machine.services.stop("etcd");
  await until(context, () => !machine.member.runs);
  const [ca, key] = [readFileSync(real("ca.crt")), readFileSync(real("ca.key"))];
  const names = ["server.crt", "peer.crt"];
  for (const name of names)
    writeFileSync(real(name), expiredCopy(readFileSync(real(name)), ca, key, new Date(context.clock.now())));
  startOnce(host, context);
  const valid = (name: string): boolean => {
    if (!existsSync(real(name))) return false;
    return Date.parse(new X509Certificate(readFileSync(real(name))).validTo) > context.clock.now();
  };
  return {
    text: `the certificates of ${host} had expired when it was restarted`,
    hosts: [host],
    fixed: async () => names.every(valid) && (await context.inspector.serves(host)),
    fixByOtherTeam: undefined,
  };
};

const badMember: Injector = async ({ way }, context) => {
  const url = `https://10.0.${way}.9:2380`;
  const client = context.inspector.client(context.hosts[way % context.hosts.length]!);
  await client.call(ClusterService.MemberAdd, { peerURLs: [url], isLearner: false }, { timeoutMs: CALL_MS });
  return {
    text: `a member was added with the unreachable peer URL ${url}`,
    hosts: [],
    fixed: async () => !(await context.inspector.members()).some((member) => member.peerUrls.includes(url)),
    fixByOtherTeam: undefined,
  };
};

export const faultInjectors: Readonly<Record<ChaosKind, Injector>> = {
  killed,
  cut,
  "isolated-leader": isolatedLeader,
  "slow-disk": slowDisk,
  nospace,
  corrupt,
  "wrong-flag": wrongFlag,
  "expired-certificate": expiredCertificate,
  "deleted-data": deletedData,
  "bad-member": badMember,
};
