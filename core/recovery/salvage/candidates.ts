/** The databases from which a salvage can start, each checked, and with its gaps filled as far as possible. */
import { decodeMetaPage, isBadMeta } from "../../etcd/bbolt/meta.ts";
import type { PageFile, Task } from "../etcd-files/index.ts";
import { audit, type AuditContext, type AuditedTree, flawsOf, withStaleGaps } from "./database/audit.ts";
import { offeredBy, withHistoryOf, withLoosePages, withRecordsOf } from "./database/fill.ts";
import { type LoosePages, readLoosePages } from "./database/loose-pages.ts";
import { recordsOf } from "./database/slices.ts";
import { isStalePage, lastRecordOf, readTree, type Tree, withoutIndex } from "./database/tree.ts";
import type { ClusterLog } from "./log/cluster-log.ts";
import { LoggedPuts } from "./log/logged-puts.ts";
import { hasForeignDatabase, type Member, type MemberDatabase } from "./members.ts";
import { ALL_REVISIONS, complement, FIRST_WRITE, only, overlaps, type Ranges, within } from "./ranges.ts";

export interface Candidate {
  readonly member: Member;
  readonly database: MemberDatabase;
  /** Which meta page leads to it. If both are lost, the newest root page counts as the older one. */
  readonly meta: "current" | "older" | "none";
  readonly tree: AuditedTree;
  /** Nothing is wrong with the current tree, so the file can be copied. */
  readonly isIntact: boolean;
  /** the revisions that were taken from other trees */
  readonly filled: readonly { readonly donor: string; readonly revisions: Ranges }[];
  /** the revisions that were looked for in loose pages */
  readonly searched: Ranges;
}

type Owner = Pick<Candidate, "member" | "database">;

export const nameOfTree = ({ database, meta }: Candidate): string =>
  meta === "older"
    ? `the ${database.file.meta === undefined ? "newest root" : "older meta"} page of ${database.name}`
    : database.name;

export async function findCandidates(members: readonly Member[], log: ClusterLog, task: Task): Promise<Candidate[]> {
  const finder = new Finder(members, { log, puts: await LoggedPuts.of(log, task), task });
  const found: Candidate[] = [];
  for (const member of members)
    for (const database of member.databases) found.push(...(await finder.treesOf({ member, database })));
  const filled: Candidate[] = [];
  for (const candidate of found) filled.push(await finder.fill(candidate, found));
  return filled.filter(({ tree }) => tree.slices.length > 0 || tree.lost.length === 0);
}

class Finder {
  private readonly loose = new Map<PageFile, LoosePages>();

  constructor(
    private readonly members: readonly Member[],
    private readonly context: Omit<AuditContext, "peers" | "isConfirmed">,
  ) {}

  async treesOf(owner: Owner): Promise<Candidate[]> {
    const { file, tree } = owner.database;
    const current =
      tree === undefined
        ? await this.check(owner, "none", await this.withoutRoot(file))
        : await this.check(owner, "current", tree);
    if (current.isIntact) return [current];
    const root = file.meta === undefined ? (await this.loosePages(file)).root : olderRoot(file);
    const older = root === undefined ? undefined : await readTree(file, root, this.context.task);
    if (older?.index !== undefined && owner.member.restore === "before")
      return [current, await this.check(owner, "older", withoutIndex(older))];
    return older?.index === undefined ? [current] : [current, await this.check(owner, "older", older)];
  }

  async fill(candidate: Candidate, found: readonly Candidate[]): Promise<Candidate> {
    let wanted = flawsOf(candidate.tree);
    if (wanted.length === 0) return candidate;
    // A database that was copied back has other writes at the same revisions.
    const all = found.filter(({ member }) => hasForeignDatabase(member) === hasForeignDatabase(candidate.member));
    let tree: Tree = candidate.tree;
    const filled: Candidate["filled"][number][] = [];
    for (const donor of all) {
      const revisions = offeredBy(donor.tree, tree, wanted);
      if (revisions.length === 0) continue;
      tree = withRecordsOf(donor.tree, tree, revisions);
      wanted = within(wanted, complement(revisions));
      filled.push({ donor: nameOfTree(donor), revisions });
    }
    for (const donor of all) {
      const completed = overlaps(wanted, 0, tree.compacted) ? withHistoryOf(donor.tree, tree) : undefined;
      if (completed === undefined) continue;
      filled.push({ donor: nameOfTree(donor), revisions: [{ from: FIRST_WRITE, to: tree.compacted }] });
      tree = completed;
      break;
    }
    const searched = tree.lost;
    if (searched.length > 0) tree = withLoosePages(tree, await this.loosePages(candidate.database.file));
    return { ...candidate, filled, searched, tree: await this.audit(candidate, tree) };
  }

  private async withoutRoot(file: PageFile): Promise<Tree> {
    const hasStalePages = file.meta !== undefined && isStalePage(file, file.meta.root * file.pageSize);
    return { ...(await this.loosePages(file)).fallback, hasStalePages };
  }

  private async check(owner: Owner, meta: Candidate["meta"], read: Tree): Promise<Candidate> {
    const isStale = await this.hasStaleRoot(read, owner.database.file);
    const tree = withStaleGaps(
      await this.audit(owner, isStale ? { ...read, lost: [ALL_REVISIONS], hasStalePages: true } : read),
    );
    const isIntact = meta === "current" && flawsOf(tree).length === 0 && tree.buckets.damaged.size === 0;
    return { ...owner, meta, tree, isIntact, filled: [], searched: [] };
  }

  /** Any old leaf is a valid tree by itself. Only later records elsewhere in the file show that it is not the root. */
  private async hasStaleRoot(tree: Tree, file: PageFile): Promise<boolean> {
    const last = lastRecordOf(tree);
    const { lost, slices, compacted } = tree;
    if (lost.at(-1)?.to === Infinity || (last >= compacted && (lost.length > 0 || slices.length > 1))) return false;
    const later = within((await this.loosePages(file)).slices, [{ from: last + 1, to: Infinity }]);
    // An interrupted commit also leaves a leaf with later records.
    if (last >= compacted) return later.length > 1;
    // The records end before the compacted revision, which is right only if that was a deletion and nothing followed.
    if (lost.length > 0 || later.some(({ to }) => to > compacted)) return true;
    return later.length > 0 && recordsOf(within(later, [only(compacted)])).next().value?.[0].deleted !== true;
  }

  private audit({ member }: Owner, tree: Tree): Promise<AuditedTree> {
    const id = member.wal.scan.metadata?.memberId;
    // Two copies of one directory have the same damage.
    const others = this.members.filter(
      (one) => one !== member && (id === undefined || one.wal.scan.metadata?.memberId !== id),
    );
    const peers = others.flatMap(({ databases: [first] }) => (first?.tree === undefined ? [] : first));
    const all = this.members.flatMap(({ databases }) => databases);
    const sealed = new Set(all.flatMap(({ file, digest }) => (digest === "valid" ? file : [])));
    return audit(tree, {
      ...this.context,
      peers: peers.map(({ peerTree }) => peerTree!),
      // A record that was taken from a peer is equal to itself.
      isConfirmed: (file, votes) =>
        sealed.has(file) || votes.some((vote, at) => vote === "equal" && peers[at]!.file !== file),
    });
  }

  private async loosePages(file: PageFile): Promise<LoosePages> {
    if (!this.loose.has(file)) this.loose.set(file, await readLoosePages(file, this.context.task));
    return this.loose.get(file)!;
  }
}

function olderRoot(file: PageFile): number | undefined {
  const metas = [0, file.pageSize].map((offset) => decodeMetaPage(file.read(offset, file.pageSize)));
  return metas.flatMap((meta) => (isBadMeta(meta) || meta.root === file.meta?.root ? [] : meta.root))[0];
}
