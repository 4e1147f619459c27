/** Decides which created objects the plan deletes. Only an explicit choice deletes an object that is still in use. */
import type { Deletion } from "../outcome.ts";
import type { PlannedCluster } from "./planned-cluster.ts";
import type { Uses } from "./uses.ts";

/** It starts again from the offers each time, because the other steps decide what is in use. */
export function decideDeletions(deletions: readonly Deletion[], cluster: PlannedCluster, uses: Uses): void {
  const { draft } = cluster;
  const offers = new Map(deletions.map((one) => [one, one.offer!]));
  const isForced = (one: Deletion): boolean => draft.given(one.name, offers.get(one)!).length > 0;
  const isOrdinary = (one: Deletion): boolean => offers.get(one)!.kind === "creation";
  // An object stays an ordinary creation if --delete-created deletes its users too.
  for (const one of deletions)
    if (isOrdinary(one) || isForced(one)) cluster.set(one);
    else cluster.drop(one.name.key);
  for (let hasChanged = true; hasChanged;) {
    hasChanged = false;
    for (const one of deletions.filter(isOrdinary)) {
      if (uses.usersOf(one.name, "") === "") continue;
      offers.set(one, { ...one.offer!, kind: "conflict" });
      if (!isForced(one)) cluster.drop(one.name.key);
      hasChanged = true;
    }
  }
  if (draft.request.deleteCreated !== true) for (const one of deletions) if (!isForced(one)) cluster.drop(one.name.key);
  for (const [one, offer] of offers) {
    const users = uses.usersOf(one.name, "");
    const reason = users === "" ? offer.reason : `${offer.reason} These still use it: ${users}.`;
    if (draft.offer(one.name, { ...offer, reason }) && users === "")
      cluster.set({ ...one, guards: [{ kind: "unused" }] });
  }
}
