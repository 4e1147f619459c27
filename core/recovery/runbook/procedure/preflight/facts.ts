/** What the runbook believes about the cluster, as shell variables. */
import { computeMemberId } from "../../../../etcd/membership/ids.ts";
import type { ClusterProfile, MemberProfile } from "../../../../contract/rehearsal/state.ts";
import { firstWithBump, restoreTool, REVISION_BUMP } from "../../../findings/index.ts";
import { ETCD_CONTAINER_LOG, journalOf } from "../../../procedures/index.ts";
import { backupName } from "../backup-file.ts";
import { clusterToken, initialCluster, minorVersion } from "../etcd-tools.ts";
import { HOST_DIRECTORY, localPath, quote } from "../shell.ts";
import type { ProcedureInput } from "../step.ts";

type Variables = Readonly<Record<string, string | readonly string[]>>;

const SETTINGS_KEYS = {
  manifest: "manifest",
  flags: "flags-file",
  environment: "environment-file",
  yaml: "config-file",
};

/** Begins the suffix of the data from before a recovery. */
export const BEFORE = ".before-recovery";

const indented = (lines: readonly string[]): string[] => lines.map((line) => `  ${line}`);

/** One on each line, and so are the items of an array. */
function assignments(variables: Variables): string[] {
  return Object.entries(variables).flatMap(([name, value]) => {
    if (typeof value === "string") return `${name}=${quote(value)}`;
    return value.length === 0 ? `${name}=()` : [`${name}=(`, ...indented(value.map(quote)), ")"];
  });
}

function memberVariables({ learners, controlPlane }: ClusterProfile, member: MemberProfile): Record<string, string> {
  const roles = [
    learners.includes(member) ? "learner" : "voter",
    ...(controlPlane?.hosts.includes(member.host) === true ? ["control-plane"] : []),
  ];
  return {
    NAME: member.name,
    HOST: member.host,
    PEER_URLS: member.peerUrls.toSorted().join(","),
    CLIENT_URL: member.clientUrl,
    DATA_DIR: member.dataDir,
    WAL_DIR: member.walDir,
    ROLES: roles.join(" "),
    ETCDCTL_CACERT: member.tls?.ca ?? "",
    ETCDCTL_CERT: member.tls?.cert ?? "",
    ETCDCTL_KEY: member.tls?.key ?? "",
  };
}

/** A function that sets the variables of the nth member. Values that all members share are written once. */
function memberFunction(profile: ClusterProfile): string[] {
  const all = [...profile.members, ...profile.learners].map((member) => memberVariables(profile, member));
  const isShared = (name: string): boolean => all.every((one) => one[name] === all[0]![name]);
  const part = (one: Variables, test: (name: string) => boolean): string[] =>
    assignments(Object.fromEntries(Object.entries(one).filter(([name]) => test(name))));
  const cases = all.flatMap((one, index) => [
    `${index + 1})`,
    ...indented([...part(one, (name) => !isShared(name)), ";;"]),
  ]);
  const body = [...part(all[0]!, isShared), ...(all.length > 1 ? ["case $1 in", ...indented(cases), "esac"] : [])];
  return ["use_member() {", ...indented(body), "}"];
}

/**
 * Text of which this cluster's database contains at least one. A cluster that bootstraps again gets the same member IDs,
 * so the UID is better. The runbook's own restore changes the IDs, in a way that is known in advance.
 */
function marks({ profile: { identity, members }, backup }: ProcedureInput): string[] {
  if (identity.uid !== "") return [identity.uid];
  if (identity.memberIds.length === 0) return [];
  const restored = members.map(({ peerUrls }) => computeMemberId(peerUrls, clusterToken(backup)).toString(16));
  return [...new Set([...identity.memberIds, ...restored])];
}

/** The key of the namespace kube-system, whose UID identifies the cluster; "" if the backup has no such UID. */
export function uidKey({ identity, controlPlane }: ClusterProfile): string {
  if (identity.uid === "" || controlPlane === null) return "";
  return `${controlPlane.prefix.replace(/\/$/, "")}/namespaces/kube-system`;
}

export function facts(input: ProcedureInput): string {
  const { profile, backup, profileOptions } = input;
  const { members, learners, service, controlPlane } = profile;
  const version = minorVersion(profile);
  const memberHosts = new Set([...members, ...learners].map(({ host }) => host));
  const peerUrlsOf = (some: readonly MemberProfile[]): string[] => some.flatMap(({ peerUrls }) => peerUrls);
  const regenerate = [
    `quorum-lab backup rehearse ${localPath(backupName(backup.file))}`,
    "--skip-rehearsal --runbook runbook.md --preflight preflight.sh",
    ...profileOptions.map(quote),
  ];
  const groups: Record<string, string[]> = {
    "The members. VOTERS has their client URLs.": assignments({
      MEMBER_COUNT: String(members.length + learners.length),
      INITIAL_CLUSTER: initialCluster(members),
      VOTERS: members.map(({ clientUrl }) => clientUrl),
      VOTER_PEERS: peerUrlsOf(members),
      LEARNER_PEERS: peerUrlsOf(learners),
    }),
    "use_member NUMBER: sets the variables of one member.": memberFunction(profile),
    "How etcd and Kubernetes are installed.": assignments({
      ...(service.form === "manifest"
        ? { SERVICE: service.path, ETCD_LOG: ETCD_CONTAINER_LOG }
        : {
            SERVICE: service.unit.replace(/^-/, "\\x2d"),
            OWNER: service.user || "root",
            ETCD_LOG: `${journalOf(quote(service.unit))} -n 50`,
          }),
      SETTINGS_KEY: SETTINGS_KEYS[service.form],
      SETTINGS_FILE: service.path,
      VERSION: version,
      RESTORE_TOOL: restoreTool(version),
      OLDEST_TOOL: firstWithBump(version) ?? `${version}.0`,
      CONTROL_PLANE: controlPlane?.form ?? "",
      HAS_HOSTS_WITHOUT_MEMBER: String(controlPlane?.hosts.some((host) => !memberHosts.has(host)) === true),
    }),
    "The backup. A database of this cluster contains at least one of the MARKS.": assignments({
      BACKUP_REVISION: String(backup.revision),
      BACKUP_BYTES: String(backup.bytes),
      MARKS: marks(input),
      UID_KEY: uidKey(profile),
      REGENERATE: regenerate.join(" "),
    }),
    "What a recovery uses.": assignments({
      WORK: HOST_DIRECTORY,
      OLD_DATA_SUFFIX: BEFORE,
      DEFAULT_BUMP: String(REVISION_BUMP),
    }),
  };
  return Object.entries(groups)
    .map(([comment, lines]) => [`# ${comment}`, ...lines].join("\n"))
    .join("\n\n");
}
