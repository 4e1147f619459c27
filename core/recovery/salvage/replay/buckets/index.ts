/** Verifies and repairs the users, roles and leases of a plan's database, before the replay depends on them. */
import type { Backend } from "../../../../etcd/backend/backend.ts";
import { keyBytes } from "../../../../etcd/mvcc/key-range.ts";
import type { Task } from "../../../etcd-files/index.ts";
import type { Plan } from "../../plans.ts";
import { verifyAuth } from "./auth.ts";
import { evidenceFor, type Verdict } from "./evidence.ts";
import { verifyLeases } from "./leases.ts";

export type BucketChecks = Readonly<Record<"auth" | "leases", Omit<Verdict, "entries">>>;

/** @param backend has the base's buckets */
export async function repairBuckets(plan: Plan, backend: Backend, task: Task): Promise<BucketChecks> {
  const { base } = plan;
  if (base === undefined) return { auth: { state: "confirmed" }, leases: { state: "confirmed" } };
  const evidence = await evidenceFor(plan, base, task);
  const [auth, leases] = [await verifyAuth(evidence, task), verifyLeases(evidence)];
  for (const [bucket, entries] of [...auth.entries, ...leases.entries]) {
    const stored = base.tree.buckets.entries.get(bucket);
    for (const key of stored?.keys() ?? []) if (!entries.has(key)) backend.delete(bucket, keyBytes(key));
    for (const [key, value] of entries)
      if (stored?.get(key)?.equals(value) !== true) backend.put(bucket, keyBytes(key), value);
  }
  return { auth, leases };
}
