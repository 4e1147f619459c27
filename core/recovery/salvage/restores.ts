/**
 * Relates databases to a WAL that begins after a restore. A restore counts Raft indexes from 1 again, and its WAL says
 * nothing of the snapshot.
 */
import { checkpoint, type Task } from "../etcd-files/index.ts";
import { audit } from "./database/audit.ts";
import { recordsOf } from "./database/slices.ts";
import { revisionOf, type Tree, withoutIndex } from "./database/tree.ts";
import { endsInLog } from "./histories.ts";
import { ClusterLog, wasRestored } from "./log/cluster-log.ts";
import { LoggedPuts } from "./log/logged-puts.ts";
import { isWrite, requestOf } from "../data-directory/index.ts";
import { hasForeignDatabase, type Member } from "./members.ts";

/** Restored records are the oldest. Several are compared, because a client may have written some of them again. */
const RECORDS_COMPARED = 16;

/** Sets each member's `restore`. */
export async function relateToRestore(members: readonly Member[], task: Task): Promise<readonly Member[]> {
  const restored = members.filter(({ wal }) => wasRestored(wal));
  if (restored.length === 0) return members;
  const related: Member[] = [];
  for (const member of members) related.push(await relate(member, restored, task));
  const hasSnapshot = related.some((member) => member.restore === "before" && !hasForeignDatabase(member));
  const hasRestoredData = related.some(
    ({ restore, wal, databases }) => restore === undefined && wasRestored(wal) && databases[0]?.tree !== undefined,
  );
  // These databases have other writes at the revisions of the better input.
  const isSuperseded = (member: Member): boolean =>
    member.restore === "lost" ? hasSnapshot : hasForeignDatabase(member) && (hasSnapshot || hasRestoredData);
  return related.map((member) => (isSuperseded(member) ? { ...member, databases: [] } : member));
}

async function relate(member: Member, restored: readonly Member[], task: Task): Promise<Member> {
  const [database, hasWal] = [member.databases[0], member.wal.scan.segments.length > 0];
  if (database?.tree === undefined || (hasWal && !restored.includes(member))) return member;
  const { tree } = database;
  const log = new ClusterLog(hasWal ? [member.wal] : restored.map(({ wal }) => wal), []);
  const puts = await LoggedPuts.of(log, task);
  const isAnotherMembers = hasWal && lacksMember(tree, member.wal.scan.metadata?.memberId);
  if (!isAnotherMembers && (await beginsWithLog(tree, log, puts, task))) return { ...member, restore: "lost" };
  if ((await audit(tree, { log, puts, peers: [], task })).anchors.length > 0) return member;
  if (hasWal && !isAnotherMembers && mayContinue(tree, log)) return member;
  if (!isAnotherMembers) for (const other of restored) if (await endsInLog(member, other, task)) return member;
  return { ...member, restore: "before", databases: [{ ...database, tree: withoutIndex(tree) }] };
}

/** A restore writes the new members into the database. With the same names and token, they have the old IDs. */
function lacksMember({ buckets, metadata }: Tree, id: bigint | undefined): boolean {
  if (id === undefined || metadata.members.length === 0 || buckets.damaged.has("members")) return false;
  return !(["members", "members_removed"] as const).some((name) => buckets.entries.get(name)?.has(id.toString(16)));
}

/** For a database that shows none of the log's writes: whether damage may hide them, or a replay can test its index. */
function mayContinue({ index, lost, metadata }: Tree, log: ClusterLog): boolean {
  if (index === undefined || lost.length > 0) return true;
  return log.entry(index) !== undefined && !log.contradicts({ index, term: metadata.appliedTerm });
}

/** Whether the log has the oldest records, and enough writes for all revisions. */
async function beginsWithLog(tree: Tree, log: ClusterLog, puts: LoggedPuts, task: Task): Promise<boolean> {
  let compared = 0;
  for (const [{ pair, deleted }] of recordsOf(tree.slices)) {
    if (deleted || puts.keepsValue(pair)) continue;
    if (puts.indexOf(pair) === undefined) return false;
    if (++compared === RECORDS_COMPARED) break;
  }
  if (compared === 0 && tree.lost.length > 0) return false;
  let writes = tree.index ?? log.reach(0);
  for (const entry of log.entries(1, writes)) {
    await checkpoint(task, "decoding", 0, 0);
    const request = requestOf(entry);
    if (request === undefined || !isWrite(request)) writes--;
  }
  return revisionOf(tree) <= 1 + writes;
}
