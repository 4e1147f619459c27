/** What the runbook believes about the cluster, as shell variables. */
import { computeMemberId } from "../../../etcd/membership/ids.ts";
import type { ClusterProfile, MemberProfile } from "../../../contract/rehearsal.ts";
import { firstWithBump, restoreTool } from "../../../findings/restore.ts";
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

const assignments = (variables: Variables): string =>
  Object.entries(variables)
    .map(([name, value]) => `${name}=${typeof value === "string" ? quote(value) : `(${value.map(quote).join(" ")})`}`)
    .join(" ");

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
function memberFunction(profile: ClusterProfile): string {
  const all = [...profile.members, ...profile.learners].map((member) => memberVariables(profile, member));
  const isShared = (name: string): boolean => all.every((one) => one[name] === all[0]![name]);
  const part = (one: Variables, test: (name: string) => boolean): string =>
    assignments(Object.fromEntries(Object.entries(one).filter(([name]) => test(name))));
  const shared = [
    part(all[0]!, (name) => isShared(name) && !name.startsWith("ETCDCTL_")),
    part(all[0]!, (name) => isShared(name) && name.startsWith("ETCDCTL_")),
  ];
  const cases = all.map((one, index) => `  ${index + 1}) ${part(one, (name) => !isShared(name))} ;;`);
  const lines = [...shared.filter(Boolean), ...(all.length > 1 ? ["case $1 in", ...cases, "esac"] : [])];
  return ["use_member() {", ...lines.map((line) => `  ${line}`), "}"].join("\n");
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

export function facts(input: ProcedureInput): string {
  const { profile, backup, profileOptions } = input;
  const { members, learners, service } = profile;
  const peerUrlsOf = (some: readonly MemberProfile[]): string[] => some.flatMap(({ peerUrls }) => peerUrls);
  const regenerate = [
    `quorum-lab backup rehearse ${localPath(backupName(backup.file))} --auto --runbook runbook.md`,
    ...profileOptions.map(quote),
  ];
  const lines: Variables[] = [
    { MEMBER_COUNT: String(members.length + learners.length), INITIAL_CLUSTER: initialCluster(members) },
    { VOTER_PEERS: peerUrlsOf(members), LEARNER_PEERS: peerUrlsOf(learners) },
    { VOTERS: members.map(({ clientUrl }) => clientUrl) },
    service.form === "manifest"
      ? { SERVICE: service.path }
      : { SERVICE: service.unit.replace(/^-/, "\\x2d"), OWNER: service.user || "root" },
    { SETTINGS_KEY: SETTINGS_KEYS[service.form], SETTINGS_FILE: service.path },
    {
      VERSION: minorVersion(profile),
      RESTORE_TOOL: restoreTool(minorVersion(profile)),
      OLDEST_TOOL: firstWithBump(minorVersion(profile)) ?? `${minorVersion(profile)}.0`,
    },
    { BACKUP_REVISION: String(backup.revision), BACKUP_BYTES: String(backup.bytes), WORK: HOST_DIRECTORY },
    { MARKS: marks(input) },
    { REGENERATE: regenerate.join(" ") },
  ];
  return [memberFunction(profile), ...lines.map(assignments)].join("\n");
}
