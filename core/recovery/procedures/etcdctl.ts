/** How etcdctl reaches a member, and the procedures that need nothing else. */
import { quote } from "../../base/text/shell-quote.ts";
import type { FixStep } from "../../contract/diagnosis/report.ts";
import type { TlsFiles } from "../../contract/rehearsal/state.ts";
import { argument, restoreTool } from "../findings/index.ts";
import type { Access, FullDatabases, Request, Target } from "./procedures.ts";
import type { MemberFacts, Situation } from "./situation.ts";
import { continued, sentences, step, subject, voters } from "./steps.ts";
import { asStep, type VendorSteps } from "./vendor-step.ts";

export interface Etcdctl {
  /** shell syntax, to which the arguments are appended */
  readonly program: string;
  /** where to run it, and what it needs; may be "" */
  readonly note: string;
}

export type Client = (situation: Situation, target: Target) => Etcdctl;

/** etcdctl's default of 5 seconds is too short for a large database. */
const LONG = "--command-timeout=10m";
export const DEFRAGMENT = `defrag ${LONG}`;
/** Without --physical, a defragmentation could begin before the compaction has freed anything. */
export const compact = (revision: number | string): string => `compact ${revision} --physical ${LONG}`;

const ARGUMENTS: Readonly<Record<Request, string>> = {
  revision: `endpoint status -w fields | grep -E '^"(ClusterID|Revision|Endpoint)"'`,
  members: "member list",
  health: "endpoint health",
  "cluster-health": "endpoint health --cluster",
  alarms: "alarm list",
  disarm: "alarm disarm",
};

/** "3.5"; "" if it is not known */
export const minorOf = (version = ""): string => /^\d+\.\d+/.exec(version)?.[0] ?? "";

/** For a member that is stopped. etcd 3.4 has no etcdutl. */
export const defragmentOffline = (version: string | undefined): string =>
  `${restoreTool(minorOf(version))} defrag --data-dir DIRECTORY`;

const membersOf = (situation: Situation, target: Target): readonly MemberFacts[] =>
  target === "self" ? [situation] : voters(situation.others);

/** etcdctl on the computer at hand. It refuses --endpoints in a shell that exports ETCDCTL_ENDPOINTS, so that is set instead. */
export const localClient: Client = (situation, target) => {
  const urls = membersOf(situation, target).flatMap(({ clientUrls }) => clientUrls?.[0] ?? []);
  const endpoints = urls.join(",") || (target === "self" ? "CLIENT_URL" : "OTHER_CLIENT_URLS");
  if (situation.connect !== undefined) return { program: situation.connect(endpoints), note: "" };
  const isPlain = urls.length > 0 && urls.every((url) => url.startsWith("http:"));
  return {
    program: `ETCDCTL_ENDPOINTS=${quote(endpoints)} etcdctl`,
    note: isPlain ? "" : "With TLS, export ETCDCTL_CACERT, ETCDCTL_CERT and ETCDCTL_KEY first.",
  };
};

/** A platform's own way, unless the situation has one that is known to work. */
export function ownClient(client: Client): Client {
  return (situation, target) => (situation.connect === undefined ? client : localClient)(situation, target);
}

/** Variables instead of flags, because etcdctl refuses a flag whose variable is set. */
export function onLocalhost(port: number, { ca, cert, key }: TlsFiles): string {
  return continued(
    `ETCDCTL_CACERT=${quote(ca)}`,
    `ETCDCTL_CERT=${quote(cert)}`,
    `ETCDCTL_KEY=${quote(key)}`,
    `ETCDCTL_ENDPOINTS=https://127.0.0.1:${port} etcdctl`,
  );
}

/** The etcdctl of etcd's own container, which needs no API server, and does not see the shell's variables. */
export function inEtcdContainer({ ca, cert, key }: TlsFiles, crictl = "crictl"): string {
  return continued(
    `${crictl} exec "$(${crictl} ps -q --name '^etcd$')" etcdctl`,
    `--cacert=${quote(ca)} --cert=${quote(cert)}`,
    `--key=${quote(key)}`,
  );
}

/** For a client that reaches only the member on its own host. @param hosts such as "server" */
export function whereToRun(situation: Situation, target: Target, hosts: string): string {
  return target === "self"
    ? `Run it on the host of ${subject(situation)}.`
    : `Run it on another ${hosts} whose etcd runs.`;
}

/** Several calls of a long program share a function. */
function calls({ program }: Etcdctl, lines: (etcdctl: string) => readonly string[]): string {
  if (!program.includes("\n") || lines("").length === 1) return lines(program).join("\n");
  return [`ctl() { ${program} "$@"; }`, ...lines("ctl")].join("\n");
}

export function accessWith(client: Client): (situation: Situation, target: Target) => Access {
  return (situation, target) => {
    const etcdctl = client(situation, target);
    return {
      note: etcdctl.note,
      command: (...requests) => calls(etcdctl, (program) => requests.map((one) => `${program} ${ARGUMENTS[one]}`)),
    };
  };
}

export function removeMember(client: Client, situation: Situation): FixStep[] {
  const { program, note } = client(situation, "others");
  const lookup = situation.id ? "" : "MEMBER_ID is in the first column of the member list.";
  return [
    step(
      sentences(`Remove ${subject(situation)} from the cluster.`, lookup, note),
      `${program} member remove ${argument(situation.id || "MEMBER_ID")}`,
    ),
  ];
}

/** https://etcd.io/docs/v3.6/op-guide/maintenance/#space-quota */
export function spaceSteps(
  client: Client,
  situation: Situation,
  full?: FullDatabases,
): VendorSteps<"compact" | "defragment" | "disarm"> {
  const etcdctl = client(situation, "self");
  const { program } = etcdctl;
  const all = client({ ...situation, others: full?.endpoints.map((url) => ({ clientUrls: [url] })) }, "others");
  const compaction = (ctl: string): string[] =>
    full === undefined
      ? [
          `revision=$(${ctl} endpoint status -w fields | awk '/"Revision"/ {print $3; exit}')`,
          `${ctl} ${compact('"$revision"')}`,
        ]
      : [`${ctl} ${compact(full.revision)}`];
  return {
    compact: {
      title: "Compact the history",
      text: 'Compact the history, which discards the old values of keys. "has been compacted" is harmless.',
      command: calls(etcdctl, compaction),
    },
    defragment: {
      title: "Defragment each member",
      text: "Defragment the members. Each pauses while it is defragmented.",
      command: `${full === undefined ? program : all.program} ${DEFRAGMENT}${full?.hasMore === false ? "" : " --cluster"}`,
    },
    disarm: {
      title: "Disarm the alarm",
      text: "Disarm the alarm. A restart or a larger quota alone does not clear it.",
      command: `${program} ${ARGUMENTS.disarm}`,
    },
  };
}

export function freeSpace(client: Client, situation: Situation, full?: FullDatabases): FixStep[] {
  const { program, note } = client(situation, "self");
  const steps = spaceSteps(client, situation, full);
  // A member whose database stays full raises the alarm again.
  const offline = full?.offline.join(" and ") ?? "";
  return [
    step(sentences("Confirm that the alarm is still active.", note), `${program} ${ARGUMENTS.alarms}`),
    asStep(steps.compact),
    asStep(steps.defragment),
    ...(offline === ""
      ? []
      : [step(`On ${offline}, stop etcd, run ${defragmentOffline(situation.etcdVersion)}, and start it again.`)]),
    asStep(steps.disarm),
    step(
      "If the alarm returns, delete keys or raise --quota-backend-bytes. `quorum-lab backup size` shows what fills a snapshot. Without Kubernetes, set --auto-compaction-retention.",
    ),
  ];
}
