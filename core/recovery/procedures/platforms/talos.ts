/** Talos, whose nodes have no shell. The commands are from its pages on disaster recovery and on etcd's maintenance. */
import { quote } from "../../../base/text/shell-quote.ts";
import type { FixStep } from "../../../contract/diagnosis.ts";
import { argument } from "../../findings/index.ts";
import type { Procedures, Request, Target } from "../procedures.ts";
import type { MemberFacts, Situation } from "../situation.ts";
import { chain, diagnosed, follow, hostOf, sentences, step, subject, voters } from "../steps.ts";

const DOCS = "https://docs.siderolabs.com/talos/v1.13";
const OPERATIONS = `${DOCS}/build-and-extend-talos/cluster-operations-and-maintenance`;
export const PAGES = {
  recovery: `${OPERATIONS}/disaster-recovery`,
  maintenance: `${OPERATIONS}/etcd-maintenance`,
  removeMember: `${DOCS}/reference/cli#talosctl-etcd-remove-member`,
  troubleshooting: `${DOCS}/troubleshooting/troubleshooting`,
} as const;

export const DATA_DIR = "/var/lib/etcd";
export const WIPE = "reset --graceful=false --reboot --system-labels-to-wipe=EPHEMERAL";
export const RAISE_QUOTA =
  "raise `quota-backend-bytes` in the machine configuration's `cluster.etcd.extraArgs`, and reboot one node at a time";

/** @param nodes a shell word */
export const talosctl = (nodes: string, command: string): string => `talosctl --nodes=${nodes} ${command}`;
/** @param database a shell word */
export const bootstrapFrom = (database: string, hasDigest: boolean): string =>
  `bootstrap --recover-from ${database}${hasDigest ? "" : " --recover-skip-hash-check"}`;

/** Only a snapshot shows the revision. */
const COMMANDS: Readonly<Record<Request, string>> = {
  revision: 'etcd snapshot "etcd-$(date +%s).db"',
  members: "etcd members",
  health: "service etcd",
  "cluster-health": "etcd status",
  alarms: "etcd alarm list",
  disarm: "etcd alarm disarm",
};

const addressOf = ({ peerUrls }: MemberFacts): string | undefined => peerUrls?.[0] && quote(hostOf(peerUrls[0]));

function nodeOf(situation: Situation, target: Target): string {
  return target === "self"
    ? (addressOf(situation) ?? "NODE")
    : (addressOf(voters(situation.others)[0] ?? {}) ?? "OTHER_NODE");
}

const copyOut = (node: string): string => talosctl(node, `cp ${DATA_DIR} "$(mktemp -d ./etcd-copy.XXXXXX)"`);
const ERASES = "This erases the EPHEMERAL partition, with everything under /var, and reboots the node.";

function remove(situation: Situation): FixStep[] {
  return [
    step(
      sentences(
        `Remove ${subject(situation)} from the cluster.`,
        situation.id ? "" : "MEMBER_ID is its ID in the member list.",
      ),
      talosctl(nodeOf(situation, "others"), `etcd remove-member ${argument(situation.id || "MEMBER_ID")}`),
    ),
  ];
}

const COPY_ALL = step(
  "Copy etcd's files from each control-plane node to this computer. NODE is the address of each in turn.",
  copyOut("NODE"),
);

function recover(database: string, hasDigest: boolean): FixStep[] {
  return [
    step(
      `Wipe each control-plane node that is up. Its type must be controlplane, not init. ${ERASES} See ${PAGES.recovery}`,
      talosctl("NODE", WIPE),
    ),
    step("Wait until etcd is in the state Preparing on every node.", talosctl("NODE", COMMANDS.health)),
    step(
      "Bootstrap one node from the database. The others join when the control plane is up.",
      talosctl("NODE", bootstrapFrom(database, hasDigest)),
    ),
  ];
}

export const TALOS: Procedures = {
  hasShell: false,
  page: PAGES.recovery,
  // Files are read from a copy.
  dataDirectory: () => undefined,
  access(situation, target) {
    const node = nodeOf(situation, target);
    return {
      note: node.endsWith("NODE")
        ? `${node} is the address of ${target === "self" ? "the" : "another"} control-plane node.`
        : "",
      command: (...requests) => requests.map((one) => talosctl(node, COMMANDS[one])).join("\n"),
    };
  },
  log: (host) =>
    step(
      `Diagnose etcd's own log on ${host ?? "a control-plane node"}.`,
      diagnosed(talosctl(quote(host ?? "NODE"), "logs etcd")),
    ),
  start: (situation) =>
    step(
      "Talos starts etcd with the settings of the machine configuration. Check it.",
      talosctl(nodeOf(situation, "self"), COMMANDS.health),
    ),
  remove,
  replace(situation, isListed) {
    const node = nodeOf(situation, "self");
    return [
      ...(isListed ? remove(situation) : []),
      step(
        `Copy the files of ${subject(situation)} to this computer, and wipe its node. ${ERASES}`,
        chain(copyOut(node), talosctl(node, WIPE)),
      ),
      step(
        "The node joins by itself. Check that it is listed.",
        talosctl(nodeOf(situation, "others"), COMMANDS.members),
      ),
    ];
  },
  lostQuorum: () => [
    COPY_ALL,
    step(
      "Make a snapshot from the copies, which also has the writes that are only in the WAL.",
      "quorum-lab salvage etcd-copy.* -o survivor.db && quorum-lab backup check survivor.db",
    ),
    ...recover("survivor.db", true),
  ],
  prepareRestore: () => [COPY_ALL],
  restore: (_, { file }) => recover(file, true),
  freeSpace(situation) {
    const node = nodeOf(situation, "self");
    return [
      step("See the alarm, and how much of the database is in use.", talosctl(node, "etcd status")),
      step(
        "Defragment each control-plane node in turn. NODE is its address. The member does not answer meanwhile.",
        talosctl("NODE", "etcd defrag"),
      ),
      step(`If IN USE is near the quota, 2 GiB by default, ${RAISE_QUOTA}. See ${PAGES.maintenance}`),
      step("Disarm the alarm.", talosctl(node, COMMANDS.disarm)),
    ];
  },
  renewCertificates: () => follow("repair the certificates, which Talos issues itself", PAGES.troubleshooting),
  changeAddress: () => follow("give the member a new address", PAGES.troubleshooting),
};
