/** The members of the user's cluster: their names, hosts, URLs, directories and certificates. */
import { posix } from "node:path";
import type { MemberProfile, TlsFiles } from "../../contract/rehearsal.ts";
import { textAt } from "../../kubernetes/server/objects/kube-object.ts";
import type { Settings } from "../check/config/settings.ts";
import { etcdOf, type Evidence, type Provenance } from "./evidence.ts";
import { absolutePath, hostOf, isHost, isMemberName, plainUrls, printable } from "./values.ts";

const DEFAULT_DATA_DIR = "/var/lib/etcd";
const KUBEADM_PKI = "/etc/kubernetes/pki";

interface Listed {
  readonly name: string;
  readonly peerUrls: readonly string[];
  readonly clientUrls: readonly string[];
}

/**
 * @param isStaticPod whether etcd is known or assumed to run as kubeadm runs it
 * @param listNotes for the notes on names and URLs; `notes` gets those on files
 */
export function membersOf(
  evidence: Evidence,
  isStaticPod: boolean,
  listNotes: Provenance,
  notes: Provenance,
): MemberProfile[] {
  const all = etcdOf([...evidence.mirrored, ...evidence.configured]).filter(({ flags }) => !flags.has("config-file"));
  return listMembers(evidence, all, listNotes).map((member) => {
    const own = all.filter(({ flags }) => flags.get("name") === member.name);
    const setting = (flag: string): string | undefined => pathSetting(flag, member, own, all, notes);
    const clientUrl = clientUrlOf(member, notes);
    const [advertised] = own.flatMap(({ flags }) => plainUrls((flags.get("advertise-client-urls") ?? "").split(",")));
    if (advertised !== undefined && !member.clientUrls.includes(advertised) && advertised !== clientUrl)
      notes.assumptions.add(
        `${member.name} serves clients at ${clientUrl}, as in the backup. Its configuration says ${advertised}: if that is newer, rehearse with a new backup.`,
      );
    const peerHost = hostOf(member.peerUrls[0]!);
    const node =
      own.map(({ startedBy }) => (startedBy?.kind === "pod" ? startedBy.node : "")).find(isHost) ??
      evidence.nodes.find(({ name, addresses }) => isHost(name) && addresses.includes(peerHost))?.name;
    if (own.length === 0 && all.length > 0)
      notes.assumptions.add(`${member.name} is configured like ${printable(all[0]!.source)}.`);
    let dataDir = setting("data-dir") ?? absolutePath(textAt(evidence.kubeadm, "etcd.local.dataDir"));
    if (dataDir === undefined) notes.assumptions.add(`The data directory is ${(dataDir = DEFAULT_DATA_DIR)}.`);
    return {
      name: member.name,
      host: node ?? peerHost,
      peerUrls: member.peerUrls,
      clientUrl,
      dataDir,
      walDir: setting("wal-dir") ?? "",
      tls: clientUrl.startsWith("https:") ? tlsFiles(setting, evidence, isStaticPod, notes) : null,
    };
  });
}

function listMembers({ backup, mirrored }: Evidence, settings: readonly Settings[], notes: Provenance): Listed[] {
  const listed: Listed[] = [];
  const mirrors = etcdOf(mirrored).map(({ flags }) => flags.get("name"));
  const stored = backup.database.metadata.members;
  // Up to 3.5, the bucket can list members that were removed long ago.
  const mayBeStale = /^3\.[0-5]$/.test(backup.summary.etcdVersion);
  const configured = initialCluster(settings.filter((one) => !mirrored.includes(one)));
  const isKnown = (name: string): boolean => mirrors.includes(name) || configured.some((one) => one.name === name);
  const hasMirrors = stored.some(({ name }) => mirrors.includes(name));
  for (const { id, name, isLearner, ...urls } of stored) {
    const peerUrls = plainUrls(urls.peerUrls);
    const isListed = (one: Listed): boolean => one.name === name || one.peerUrls.some((url) => peerUrls.includes(url));
    let why = "";
    if (isLearner) why = "is a learner";
    else if (name === "") why = "has never started";
    else if (peerUrls.length === 0) why = "has no HTTP or HTTPS peer URL";
    else if (listed.some(isListed)) why = "has the name or a peer URL of another member";
    else if (mayBeStale && hasMirrors && !isKnown(name)) why = "has no mirror pod, so it was probably removed";
    if (why !== "") {
      notes.assumptions.add(`The member ${printable(name) || id} is left out, because it ${why}.`);
      continue;
    }
    const usable = isMemberName(name) ? name : `member-${id}`;
    if (usable !== name)
      notes.assumptions.add(
        `The name "${printable(name)}" cannot be used in --initial-cluster, so it is ${usable} here.`,
      );
    listed.push({ name: usable, peerUrls, clientUrls: plainUrls(urls.clientUrls) });
  }
  if (listed.length > 0) {
    notes.sources.add("Member names and URLs are from the backup's member list.");
    if (mayBeStale && !hasMirrors && listed.length > 1)
      notes.assumptions.add(
        `All listed members still exist. A backup of etcd ${backup.summary.etcdVersion} can list removed ones: compare with etcdctl member list.`,
      );
    return listed.sort((a, b) => (a.name < b.name ? -1 : 1));
  }
  const fromFlags = initialCluster(settings);
  if (fromFlags.length > 0) {
    notes.sources.add("Member names and URLs are from --initial-cluster, because the backup lists no usable member.");
    return fromFlags;
  }
  notes.assumptions.add("There is one member, with etcd's default name and URLs. The backup lists no usable member.");
  return [{ name: "default", peerUrls: ["http://localhost:2380"], clientUrls: ["http://localhost:2379"] }];
}

/** The longest list, because each member that joined later lists more of them. */
function initialCluster(settings: readonly Settings[]): Listed[] {
  const lists = settings.map(({ flags }) => (flags.get("initial-cluster") ?? "").split(","));
  const byName = new Map<string, string[]>();
  for (const entry of lists.sort((a, b) => b.length - a.length)[0] ?? []) {
    const [name = "", url = ""] = entry.split("=");
    for (const one of isMemberName(name) ? plainUrls([url]) : []) byName.set(name, [...(byName.get(name) ?? []), one]);
  }
  return [...byName].map(([name, peerUrls]) => ({ name, peerUrls, clientUrls: [] }));
}

function clientUrlOf({ clientUrls, peerUrls }: Listed, notes: Provenance): string {
  if (clientUrls.length > 0) return clientUrls[0]!;
  notes.assumptions.add("Members serve clients on port 2379 of their peer address.");
  return peerUrls[0]!.replace(/\d+$/, "2379");
}

/** The path on the host, from the member's own settings or else by analogy from another member's. */
function pathSetting(
  flag: string,
  member: Listed,
  own: readonly Settings[],
  all: readonly Settings[],
  notes: Provenance,
): string | undefined {
  for (const { flags, startedBy } of own.length > 0 ? own : all) {
    let path = absolutePath(flags.get(flag));
    if (path === undefined) continue;
    if (startedBy?.kind === "unit" && /%\w/.test(path)) {
      const written = path;
      path = path.replace(/%[Hl]/g, () => member.name).replace(/%[pN]/g, () => startedBy.file.split(".")[0]!);
      notes.assumptions.add(`systemd expands ${written} to ${path} on ${member.name}.`);
    }
    if (startedBy?.kind === "pod") {
      const inside = `${path}/`;
      const [mount] = startedBy.mounts
        .filter(({ mountPath }) => inside.startsWith(posix.join(mountPath, "/")))
        .sort((a, b) => b.mountPath.length - a.mountPath.length);
      if (mount !== undefined) path = posix.join(mount.hostPath, posix.relative(mount.mountPath, path));
    }
    return absolutePath(own.length > 0 ? path : renamed(path, flags.get("name") ?? "", member.name));
  }
  return undefined;
}

/** Kubespray and others name a member's certificates and data directory after the member. */
function renamed(path: string, from: string, to: string): string {
  // A member named "etcd" does not make every "etcd" in a path its name.
  if (!/\d/.test(from) || to.includes("/")) return path;
  return path.replaceAll(from, () => to);
}

function tlsFiles(
  setting: (flag: string) => string | undefined,
  { kubeadm }: Evidence,
  isStaticPod: boolean,
  notes: Provenance,
): TlsFiles {
  const [ca, cert, key] = ["trusted-ca-file", "cert-file", "key-file"].map(setting);
  const kubeadmFiles = (directory: string): TlsFiles => ({
    ca: `${directory}/ca.crt`,
    cert: `${directory}/healthcheck-client.crt`,
    key: `${directory}/healthcheck-client.key`,
  });
  if (ca !== undefined && cert !== undefined && key !== undefined) {
    const directory = posix.dirname(ca);
    if (isStaticPod && cert === `${directory}/server.crt` && ca === `${directory}/ca.crt`)
      return kubeadmFiles(directory);
    notes.assumptions.add(
      "A member's server certificate is also valid for client authentication, so etcdctl can use it.",
    );
    return { ca, cert, key };
  }
  const pki = absolutePath(textAt(kubeadm, "certificatesDir")) ?? KUBEADM_PKI;
  const files = isStaticPod
    ? kubeadmFiles(`${pki}/etcd`)
    : { ca: "/etc/etcd/pki/ca.crt", cert: "/etc/etcd/pki/client.crt", key: "/etc/etcd/pki/client.key" };
  notes.assumptions.add(`etcdctl uses ${files.ca}, ${files.cert} and ${files.key}.`);
  return files;
}
