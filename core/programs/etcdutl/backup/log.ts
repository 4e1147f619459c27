/**
 * Removes the old cluster's entries from the WAL of a backup (etcd 3.4 etcdctl/ctlv2/command/backup_command.go, etcd
 * 3.5 etcdutl/etcdutl/backup_command.go). As in 3.5, each is replaced by an empty entry. etcd 3.4 closes the gaps
 * instead, which puts the database's index ahead of the WAL and loses the first writes after the restart.
 */
import { InternalRaftRequest } from "../../../base/proto/gen/internalpb.ts";
import { Entry, EntryType } from "../../../base/proto/gen/raftpb.ts";
import { Request } from "../../../base/proto/gen/v2pb.ts";
import { WireError } from "../../../base/proto/wire.ts";

const MEMBER_ATTRIBUTES = /\/0\/members\/[0-9a-fA-F]{1,16}\/attributes/;

/** Returns undefined for a bare v2 request, or an entry without a request. */
export function requestOf(entry: Entry): InternalRaftRequest | undefined {
  if (entry.type !== EntryType.EntryNormal || entry.data === undefined || entry.data.length === 0) return undefined;
  try {
    return InternalRaftRequest.decode(entry.data);
  } catch (error) {
    if (error instanceof WireError) return undefined;
    throw error;
  }
}

/** @param withV3 keep requests for v3 data @param ignored called for each removed entry */
export function withoutCluster(entries: readonly Entry[], withV3: boolean, ignored: (what: string) => void): Entry[] {
  return entries.map((entry) => {
    const reason = reasonAgainst(entry, withV3);
    if (reason === undefined) return entry;
    ignored(reason);
    return Entry.create({ type: EntryType.EntryNormal, term: entry.term, index: entry.index });
  });
}

/** Whether a request concerns the old cluster itself instead of its data. */
export function isOfCluster({
  clusterMemberAttrSet,
  clusterVersionSet,
  downgradeInfoSet,
  downgradeVersionTest,
}: InternalRaftRequest): boolean {
  return (clusterMemberAttrSet ?? clusterVersionSet ?? downgradeInfoSet ?? downgradeVersionTest) !== undefined;
}

/** 3.4 refuses a newer cluster version; from 3.5 on members do not look for it in the v2 store. */
export function isNewerThanV2(version: string): boolean {
  const [major = 0, minor = 0] = version.split(".").map(Number);
  return major > 3 || (major === 3 && minor > 4);
}

function reasonAgainst(entry: Entry, withV3: boolean): string | undefined {
  if (entry.type !== EntryType.EntryNormal) return "ignoring EntryConfChange raft entry";
  if (entry.data === undefined || entry.data.length === 0) return undefined;
  const request = requestOf(entry);
  if (request === undefined) {
    const { method, path, val } = Request.decode(entry.data);
    if (method !== "PUT") return undefined;
    if (MEMBER_ATTRIBUTES.test(path)) return `ignoring member attribute update on ${path}`;
    return path === "/0/version" && isNewerThanV2(val) ? `ignoring cluster version ${val}` : undefined;
  }
  if (request.clusterMemberAttrSet !== undefined) return "ignoring cluster_member_attr_set";
  // the new cluster determines its own version, and 3.4 does not know these requests
  if (request.clusterVersionSet !== undefined) return "ignoring cluster_version_set";
  if (request.downgradeInfoSet !== undefined || request.downgradeVersionTest !== undefined)
    return "ignoring downgrade_info_set";
  return withV3 || request.header === undefined ? undefined : "ignoring v3 raft entry";
}
