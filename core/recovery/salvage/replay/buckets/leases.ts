/** Verifies the IDs and granted TTLs of a database's leases, and repairs them from the log or from another member. */
import { Lease } from "../../../../base/proto/gen/leasepb.ts";
import { leaseKey } from "../../../../etcd/lease/lease.ts";
import { LEASE_TTL_MAX } from "../../../../etcd/lease/lessor.ts";
import { keyString } from "../../../../etcd/mvcc/key-range.ts";
import { leaseIdOf } from "../../../data-directory/index.ts";
import { LEASE_SECONDS_MIN } from "../state-machine.ts";
import { commonIndex, type Copy, type Evidence, isConnected, majorityOf, type Verdict } from "./evidence.ts";

/** etcd raises a TTL to one and a half election timeouts, and the longest timeout is 50 seconds. */
const RAISED_TTL_MAX = 75;

type LeaseTable = Map<bigint, Lease>;
/** A TTL, or what else the log says about a lease. */
type Fact = number | "absent" | "unknown";

export function verifyLeases(evidence: Evidence): Verdict {
  const { base, isComplete } = evidence;
  const own = compareWithLog(evidence, base);
  const facts = factsAt(evidence, base.index);
  const isAllKnown = isComplete && ![...facts.values()].includes("unknown");
  if (isAllKnown)
    return { entries: entriesOf(own.leases), state: "confirmed", ...(!own.isSound && { repairedFrom: "the WAL" }) };

  // Without the log, etcd 3.4 does not show whether two databases have applied the same grants.
  const hasLog = evidence.first <= evidence.last;
  const peers = evidence.peers.filter((peer) => isConnected(evidence, peer) && (hasLog || !evidence.mayBeAhead));
  const votes = [own, ...peers.map((peer) => compareWithLog(evidence, peer))].filter(({ isSound }) => isSound);
  const common = commonIndex(
    evidence,
    votes.map(({ copy }) => copy),
  );
  const first = Math.min(...votes.map(({ copy }) => copy.index));
  const changed = idsBetween(evidence, first, common);
  const majority = majorityOf(votes, (a, b) => agree(a.leases, b.leases, changed));
  const state = majority.length > 1 ? "confirmed" : "unverified";
  if (majority.includes(own)) {
    const isUnused = own.leases.size === 0 && !base.candidate.tree.buckets.paged.has("lease");
    return { entries: entriesOf(own.leases), state: isUnused ? "confirmed" : state };
  }

  const donor = majority.find(
    ({ copy }) =>
      copy.index <= base.index &&
      ![...idsBetween(evidence, copy.index, base.index)].some((id) => facts.get(id) === "unknown"),
  );
  if (donor === undefined) return { entries: entriesOf(own.leases), state: "damaged" };
  correct(donor.leases, facts);
  return { entries: entriesOf(donor.leases), state, repairedFrom: donor.copy.candidate.database.name };
}

/** For an entry before the base's index: the leases that the base may have changed since, as they were then. */
export function leasesAt(evidence: Evidence, index: number): Map<bigint, Fact> {
  const { base, changes, isComplete, mayBeAhead } = evidence;
  const [facts, leases] = [factsAt(evidence, index), new Map<bigint, Fact>()];
  for (const change of changes) {
    const id = leaseIdOf(change.request);
    if (id === undefined || change.index <= index || leases.has(id)) continue;
    if (change.index > base.index && !mayBeAhead) break;
    // A lease that was granted before the log and revoked since has left no record of its TTL.
    const fact = facts.get(id) ?? (isComplete || change.request.leaseGrant !== undefined ? "absent" : "unknown");
    leases.set(id, typeof fact === "number" ? Math.max(fact, LEASE_SECONDS_MIN) : fact);
  }
  return leases;
}

/** @returns the copy's leases with the log's corrections, and whether they needed none */
function compareWithLog(evidence: Evidence, copy: Copy): { copy: Copy; leases: LeaseTable; isSound: boolean } {
  const { entries, damaged } = copy.candidate.tree.buckets;
  const records = [...(entries.get("lease")?.values() ?? [])].map((value) => Lease.decode(value));
  const leases = new Map(records.map((lease) => [lease.ID, lease]));
  const facts = factsAt(evidence, copy.index);
  if (evidence.isComplete) for (const id of leases.keys()) if (!facts.has(id)) facts.set(id, "absent");
  const mayDiffer = idsBetween(evidence, copy.index, evidence.mayBeAhead ? Infinity : 0);
  const corrected = correct(leases, facts);
  return { copy, leases, isSound: !damaged.has("lease") && corrected.every((id) => mayDiffer.has(id)) };
}

function factsAt({ changes, isComplete }: Evidence, last: number): Map<bigint, Fact> {
  const facts = new Map<bigint, Fact>();
  for (const { index, request, isPermitted, mayHaveAlarm } of changes) {
    const id = leaseIdOf(request);
    if (index > last) break;
    if (id === undefined || id === 0n) continue;
    const [known, ttl] = [facts.get(id) ?? (isComplete ? "absent" : undefined), request.leaseGrant?.TTL];
    if (ttl === undefined) facts.set(id, known === "absent" || (isPermitted && !mayHaveAlarm) ? "absent" : "unknown");
    // A second grant of an ID fails. One from before the log is not expected, because etcd normally picks the ID.
    else if (typeof known !== "number" && ttl <= LEASE_TTL_MAX)
      facts.set(id, mayHaveAlarm || known === "unknown" ? "unknown" : ttl);
  }
  return facts;
}

/** @returns the IDs of the leases that contradicted the facts */
function correct(leases: LeaseTable, facts: ReadonlyMap<bigint, Fact>): bigint[] {
  const [shortest, second] = [...leases.values()].map(({ TTL }) => TTL).sort((a, b) => a - b);
  // A damaged TTL could pass for a raised one, unless two leases have it or the log asks for no more than the default.
  const isShared = shortest === second;
  const fits = (stored: number, asked: number): boolean =>
    stored === Math.max(asked, LEASE_SECONDS_MIN) ||
    stored === asked ||
    (stored > asked && stored === shortest && stored <= RAISED_TTL_MAX && (isShared || asked <= LEASE_SECONDS_MIN));
  const corrected: bigint[] = [];
  for (const [ID, fact] of facts) {
    const stored = leases.get(ID);
    if (
      fact === "unknown" ||
      (fact === "absent" ? stored === undefined : stored !== undefined && fits(stored.TTL, fact))
    )
      continue;
    corrected.push(ID);
    if (fact === "absent") leases.delete(ID);
    else leases.set(ID, Lease.create({ ID, TTL: Math.max(fact, LEASE_SECONDS_MIN) }));
  }
  return corrected;
}

function idsBetween({ changes }: Evidence, after: number, last: number): Set<bigint> {
  return new Set(
    changes.flatMap(({ index, request }) => (after < index && index <= last ? (leaseIdOf(request) ?? []) : [])),
  );
}

function agree(a: LeaseTable, b: LeaseTable, ignored: ReadonlySet<bigint>): boolean {
  return [...a.keys(), ...b.keys()].every((id) => ignored.has(id) || a.get(id)?.TTL === b.get(id)?.TTL);
}

function entriesOf(leases: LeaseTable): Verdict["entries"] {
  return new Map([
    ["lease", new Map([...leases.values()].map((lease) => [keyString(leaseKey(lease.ID)), Lease.encode(lease)]))],
  ]);
}
