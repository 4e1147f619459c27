/**
 * Takes a database's leases back to an entry before its index. Unlike keys, leases, users and roles have no history in
 * the database, so only the log can show what they were.
 */
import { Lease } from "../../../base/proto/gen/leasepb.ts";
import { changesAuth } from "../../data-directory/index.ts";
import { leaseKey } from "../../../etcd/lease/lease.ts";
import type { Task } from "../../etcd-files/index.ts";
import { revisionOf } from "../database/tree.ts";
import type { Plan } from "../plans.ts";
import { evidenceFor, type Evidence } from "./buckets/evidence.ts";
import { leasesAt } from "./buckets/leases.ts";
import type { StateMachine } from "./state-machine.ts";

/**
 * Call it after the last entry, because it goes around the lessor.
 * @returns uncertain: a lease may differ. impossible: the database may keep a later change, and must not be used.
 */
export async function rewind(
  plan: Plan,
  machine: StateMachine,
  index: number,
  task: Task,
): Promise<"certain" | "uncertain" | "impossible"> {
  const { base } = plan;
  if (base === undefined || index >= base.tree.metadata.appliedIndex) return "certain";
  const evidence = await evidenceFor(plan, base, task);
  if (index < earliestIndex(evidence)) return "impossible";
  let areCertain = true;
  for (const [ID, fact] of leasesAt(evidence, index)) {
    // The grant of a lease that already has keys must have failed.
    if (fact === "unknown" || (fact === "absent" && (machine.lessor.lookup(ID)?.keys.size ?? 0) > 0))
      areCertain = false;
    else if (fact === "absent") machine.backend.delete("lease", leaseKey(ID));
    else machine.backend.put("lease", leaseKey(ID), Lease.encode(Lease.create({ ID, TTL: fact })));
  }
  return areCertain ? "certain" : "uncertain";
}

/** The oldest revision that a plan's database can give, with any of its anchors. */
export async function firstRevisionOf(plan: Plan, task: Task): Promise<number> {
  const { base, replay, start, bump = 0 } = plan;
  if (base === undefined || replay === "none" || replay === "restore") return start.revision + bump;
  const earliest = earliestIndex(await evidenceFor(plan, base, task));
  const first = base.tree.anchors.find(({ index, revision }) => index >= earliest && revision >= base.tree.compacted);
  return first?.revision ?? revisionOf(base.tree);
}

/** From this entry on, the log has every change up to the database's index, and none is of users or roles. */
function earliestIndex({ base, first, changes, mayBeAhead }: Evidence): number {
  const last = changes.findLast(
    ({ index, request }) =>
      changesAuth(request) && (index <= base.index || (mayBeAhead && request.authEnable !== undefined)),
  );
  return Math.max(first - 1, last?.index ?? 0);
}
