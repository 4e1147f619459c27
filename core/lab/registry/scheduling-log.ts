/** The schedulers' latest decisions, by pod. Bounded; the pod that was decided longest ago is evicted first. */
import type { SchedulingFact } from "../../base/probe/scheduling-fact.ts";
import type { SchedulingDecision } from "../../contract/kubernetes/state.ts";

const PODS_MAX = 500;

export class SchedulingLog {
  private readonly pods = new Map<string, SchedulingDecision>();

  accept(host: string, fact: SchedulingFact): void {
    // The pod is bound in a later attempt than the preemption, when its victims are gone.
    const earlier = this.pods.get(fact.uid)?.victims ?? [];
    const added = fact.victims.filter(
      ({ namespace, name }) => !earlier.some((one) => one.namespace === namespace && one.name === name),
    );
    this.pods.delete(fact.uid);
    this.pods.set(fact.uid, { ...fact, host, victims: [...earlier, ...added] });
    for (const uid of this.pods.keys()) {
      if (this.pods.size <= PODS_MAX) break;
      this.pods.delete(uid);
    }
  }

  of(uid: string): SchedulingDecision | null {
    return this.pods.get(uid) ?? null;
  }
}
