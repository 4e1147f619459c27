/** How each kind of fault is done to a running lab, and how one sees that it is mended. Nothing here looks at what was typed. */
import { X509Certificate } from "node:crypto";
import { existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { WalRecords } from "../../lab/disk/wal-records.ts";
import { weakSpot } from "../../lab/disk/weak-spots.ts";
import type { Lab } from "../../lab/index.ts";
import type { Clock } from "../../base/platform/clock.ts";
import { ClusterService } from "../../base/proto/gen/etcdserverpb.ts";
import { expiredCopy } from "../../base/tls/expired-copy.ts";
import type { ChaosKind } from "../format/chaos-spec.ts";
import type { LabEyes } from "../run/lab-eyes.ts";
import type { PlannedFault } from "./plan.ts";

export interface Ground {
  readonly lab: Lab;
  readonly eyes: LabEyes;
  readonly clock: Clock;
  /** of the cluster at the start */
  readonly hosts: readonly string[];
  readonly signal: AbortSignal;
}

/** A fault that has come. */
export interface DoneFault {
  /** a sentence, for the debrief */
  readonly text: string;
  /** hosts that it befell */
  readonly hosts: readonly string[];
  /** true when nothing of it is left */
  mended(): Promise<boolean>;
  /** what no shell reaches, the network and the disks, is mended by others as soon as it is named; undefined: it is the learner's */
  readonly byOthers: (() => void) | undefined;
}

type Doing = (planned: PlannedFault, ground: Ground) => Promise<DoneFault>;

const WAIT_MS = 100;
const WAIT_TRIES = 100;
const CALL_MS = 5000;
const SLOW_MS = [300, 400, 500] as const;
const FILL_KEYS = 10;
const FILL_BYTES = 200_000;
const FILL_PUTS_MAX = 200;
/** a database this full of its quota raises the alarm again before long */
const ROOM = 0.6;
const CONFIG = "/etc/etcd/etcd.conf.yml";
const PKI = "/etc/etcd/pki";
const SOME_BIT = 0x08;

/** Lines of a configuration that keep etcd from running; each is in its place or at the end. */
const WRONG_LINES: readonly { readonly line: string; readonly replaces: RegExp | undefined; readonly text: string }[] =
  [
    {
      line: "heartbeat-interval: 900",
      replaces: undefined,
      text: "a heartbeat nearly as long as the election timeout",
    },
    {
      line: "listen-peer-urls: https://10.9.8.7:2380",
      replaces: /^listen-peer-urls: .*$/m,
      text: "listen-peer-urls at an address of no interface",
    },
    { line: "data-dir: /var/lib/etcd-new", replaces: /^data-dir: .*$/m, text: "an empty data-dir" },
    { line: "quota-backend-bytes: plenty", replaces: /^quota-backend-bytes: .*$/m, text: "a quota that is no number" },
  ];

async function until(ground: Ground, seen: () => boolean | Promise<boolean>): Promise<void> {
  for (let tries = 0; tries < WAIT_TRIES && !ground.signal.aborted; tries++) {
    if (await seen()) return;
    await new Promise<void>((resolve) => ground.clock.after(WAIT_MS, resolve));
  }
}

async function leaderOf({ eyes, hosts }: Ground): Promise<string> {
  const statuses = await Promise.all(hosts.map(async (host) => ({ host, status: await eyes.status(host) })));
  const found = statuses.find(({ status }) => status !== undefined && status.id === status.leader);
  if (found === undefined) throw new Error("no member leads");
  return found.host;
}

async function kill(host: string, ground: Ground): Promise<void> {
  const machine = ground.lab.machine(host);
  if (machine.member.runs) ground.lab.faults.kill(host);
  await until(ground, () => !machine.member.runs);
}

/** As somebody does who finds it down and only tries once more. */
function startOnce(host: string, ground: Ground): void {
  // it fails, which is what is found
  ground.lab
    .machine(host)
    .services.start("etcd")
    .catch(() => undefined);
}

/** Faults of the board, as one that is gone when none of its rows is there any more. */
function ofBoard(text: string, hosts: readonly string[], ids: readonly string[], { lab }: Ground): DoneFault {
  const left = (): string[] =>
    lab.faults
      .list()
      .map((row) => row.id)
      .filter((id) => ids.includes(id));
  return {
    text,
    hosts,
    mended: () => Promise.resolve(left().length === 0),
    byOthers: () => {
      for (const id of left()) lab.faults.undo(id);
    },
  };
}

/** A fault that is over when the member on that host serves again. */
function untilServed(text: string, host: string, { eyes }: Ground): DoneFault {
  return { text, hosts: [host], mended: () => eyes.serves(host), byOthers: undefined };
}

const killed: Doing = async ({ host }, ground) => {
  await kill(host, ground);
  return untilServed(`etcd on ${host} was killed`, host, ground);
};

/** The leader and another one: between two followers nobody would feel it. */
const cut: Doing = async ({ host }, ground) => {
  const leader = await leaderOf(ground);
  const others = ground.hosts.filter((one) => one !== leader);
  const other = others.includes(host) ? host : others[0]!;
  const rows = [ground.lab.faults.link(leader, other, "cut", 0), ground.lab.faults.link(other, leader, "cut", 0)];
  return ofBoard(
    `the link between ${leader}, which led, and ${other} was cut`,
    [leader, other],
    rows.map((row) => row.id),
    ground,
  );
};

const isolatedLeader: Doing = async (_planned, ground) => {
  const leader = await leaderOf(ground);
  const before = new Set(ground.lab.faults.list().map((row) => row.id));
  ground.lab.faults.isolate(leader);
  const ids = ground.lab.faults
    .list()
    .map((row) => row.id)
    .filter((id) => !before.has(id));
  return ofBoard(`${leader}, which led, was cut off from all others`, [leader], ids, ground);
};

const slowDisk: Doing = ({ host, way }, ground) => {
  const ms = SLOW_MS[way % SLOW_MS.length]!;
  const row = ground.lab.faults.disk(host, "slow-fsync", ms);
  return Promise.resolve(ofBoard(`every fsync of ${host} took ${ms} ms longer`, [host], [row.id], ground));
};

const nospace: Doing = async (_planned, ground) => {
  const { eyes } = ground;
  const value = Buffer.alloc(FILL_BYTES, "x");
  for (let put = 0; put < FILL_PUTS_MAX && !ground.signal.aborted; put++) {
    try {
      const host = ground.hosts[put % ground.hosts.length]!;
      await eyes.client(host).put({ key: Buffer.from(`/reports/${put % FILL_KEYS}`), value }, { timeoutMs: CALL_MS });
    } catch (error) {
      if (error instanceof Error && error.message.includes("space exceeded")) break;
      // a member that is down: the next one is asked
      await new Promise<void>((resolve) => ground.clock.after(WAIT_MS, resolve));
    }
  }
  return {
    text: "somebody's reports filled the database to its quota: the alarm NOSPACE",
    hosts: [],
    mended: async () => {
      if ((await eyes.alarms()).some((one) => one.alarm === "NOSPACE")) return false;
      const statuses = await Promise.all(ground.hosts.map((host) => eyes.status(host)));
      return statuses.every(
        (status) => status === undefined || status.quota <= 0 || status.dbSize < ROOM * status.quota,
      );
    },
    byOthers: undefined,
  };
};

const corrupt: Doing = async ({ host }, ground) => {
  await kill(host, ground);
  const { files, dataDirectory } = place(host, ground);
  const folder = `${dataDirectory}/member/wal`;
  const name = readdirSync(files.real(folder))
    .filter((one) => one.endsWith(".wal"))
    .sort()
    .at(-1)!;
  const real = files.real(`${folder}/${name}`);
  const spot = await weakSpot({ real, shown: name, kind: "wal", region: "middle", offset: 0 }, new WalRecords());
  const bytes = readFileSync(real);
  bytes[spot.offset] = bytes[spot.offset]! ^ SOME_BIT;
  writeFileSync(real, bytes);
  startOnce(host, ground);
  return untilServed(`a byte of the log of ${host} was wrong after a crash`, host, ground);
};

const deletedData: Doing = async ({ host }, ground) => {
  await kill(host, ground);
  const { files, dataDirectory } = place(host, ground);
  rmSync(files.real(dataDirectory), { recursive: true, force: true });
  startOnce(host, ground);
  return untilServed(`the data-dir of ${host} was deleted`, host, ground);
};

function place(host: string, { lab }: Ground) {
  const machine = lab.machine(host);
  return { files: machine.files, dataDirectory: machine.dataDirectory() };
}

const wrongFlag: Doing = async ({ host, way }, ground) => {
  const machine = ground.lab.machine(host);
  const { line, replaces, text } = WRONG_LINES[way % WRONG_LINES.length]!;
  await machine.services.stop("etcd");
  await until(ground, () => !machine.member.runs);
  const real = machine.files.real(CONFIG);
  const before = readFileSync(real, "utf8");
  writeFileSync(
    real,
    replaces !== undefined && replaces.test(before) ? before.replace(replaces, line) : `${before.trimEnd()}\n${line}\n`,
  );
  startOnce(host, ground);
  return untilServed(`the configuration of ${host} was changed: ${text}`, host, ground);
};

const expiredCertificate: Doing = async ({ host }, ground) => {
  const machine = ground.lab.machine(host);
  const real = (name: string): string => machine.files.real(`${PKI}/${name}`);
  await machine.services.stop("etcd");
  await until(ground, () => !machine.member.runs);
  const [ca, key] = [readFileSync(real("ca.crt")), readFileSync(real("ca.key"))];
  const names = ["server.crt", "peer.crt"];
  for (const name of names)
    writeFileSync(real(name), expiredCopy(readFileSync(real(name)), ca, key, new Date(ground.clock.now())));
  startOnce(host, ground);
  const valid = (name: string): boolean => {
    if (!existsSync(real(name))) return false;
    return Date.parse(new X509Certificate(readFileSync(real(name))).validTo) > ground.clock.now();
  };
  return {
    text: `the certificates of ${host} had expired when it was restarted`,
    hosts: [host],
    mended: async () => names.every(valid) && (await ground.eyes.serves(host)),
    byOthers: undefined,
  };
};

const badMember: Doing = async ({ way }, ground) => {
  const url = `https://10.0.${way}.9:2380`;
  const client = ground.eyes.client(ground.hosts[way % ground.hosts.length]!);
  await client.call(ClusterService.MemberAdd, { peerURLs: [url], isLearner: false }, { timeoutMs: CALL_MS });
  return {
    text: `a member was added at ${url}, where nobody is`,
    hosts: [],
    mended: async () => !(await ground.eyes.members()).some((member) => member.peerUrls.includes(url)),
    byOthers: undefined,
  };
};

export const chaosDoings: Readonly<Record<ChaosKind, Doing>> = {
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
