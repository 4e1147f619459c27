/** Predicts what an etcd cluster can do after the loss of some hosts. Pure. */
import { plural } from "../../base/text/numbers.ts";
import type { Effect, Effects } from "../../contract/survival/state.ts";
import { type Cluster, hasLink, type Layout, type Member } from "./layout.ts";
import { continues, hostsOf, listed, located, partial, stops, unknown } from "./wording.ts";

/** A layout without some of its hosts. */
export interface Loss {
  readonly layout: Layout;
  readonly lost: ReadonlySet<string>;
}

interface Quorum {
  readonly effect: Effect;
  /** the voters that can reach a majority, and so can lead */
  readonly candidates: readonly Member[];
}

const remaining = ({ members }: Cluster, { lost }: Loss): Member[] =>
  members.filter(({ host, state }) => state !== "down" && !lost.has(host));

/** Whether `size` of the members are all connected to each other. */
function hasGroup(members: readonly Member[], size: number, areLinked: (a: Member, b: Member) => boolean): boolean {
  return (
    size === 0 ||
    members.some((first, at) =>
      hasGroup(
        members.slice(at + 1).filter((other) => areLinked(first, other)),
        size - 1,
        areLinked,
      ),
    )
  );
}

function quorumOf(cluster: Cluster, loss: Loss): Quorum {
  const { cuts, lossy } = loss.layout;
  const voters = cluster.members.filter(({ isLearner }) => !isLearner).length;
  const majority = Math.floor(voters / 2) + 1;
  const left = remaining(cluster, loss).filter(({ isLearner }) => !isLearner);
  const count = `${left.length} of ${plural(voters, "voter")} ${left.length === 1 ? "is" : "are"} left`;
  const candidates = left.filter(
    (one) => left.filter((other) => !hasLink(cuts, one.host, other.host)).length >= majority,
  );
  const effect = (): Effect => {
    if (left.length < majority) return stops(`${count}; a majority is ${majority}`);
    if (candidates.length === 0) return stops(`${count}, but no ${majority} of them can reach each other`);
    const areLinked = (a: Member, b: Member): boolean => !hasLink([...cuts, ...lossy], a.host, b.host);
    if (!hasGroup(left, majority, areLinked)) return unknown(`${count}, but some links between them are faulty`);
    const healthy = left.filter(({ state }) => state === "up");
    if (hasGroup(healthy, majority, areLinked)) return continues(`${count}; a majority is ${majority}`);
    const others = left.filter(({ state }) => state !== "up");
    return others.some(({ host }) => host === "")
      ? unknown(`${count}, but a majority needs a member outside this lab`)
      : unknown(`${count}, but ${located("member", others)} may be unable to vote`);
  };
  return { effect: effect(), candidates };
}

/** Whether a running voter can serve linearizable reads. Such a read needs its leader, and the leader a majority. */
export function predictMember(member: Member, cluster: Cluster, loss: Loss): Effect {
  const { effect, candidates } = quorumOf(cluster, loss);
  if (effect.outcome === "stops") return stops("etcd has no quorum");
  const { cuts } = loss.layout;
  const reached = candidates.filter(({ host }) => !hasLink(cuts, member.host, host));
  if (reached.length === 0) return stops(`the member on ${member.host} is cut off from the majority`);
  if (effect.outcome === "unknown") return unknown("etcd may have no quorum");
  return member.state === "up" && reached.length === candidates.length
    ? continues("etcd has a quorum")
    : unknown(`the member on ${member.host} may not reach the leader`);
}

export function predictEtcd(loss: Loss): Pick<Effects, "writes" | "reads"> {
  const cluster = loss.layout.etcd;
  if (typeof cluster === "string") {
    const effect = cluster === "none" ? stops("no member is running") : unknown("no member has listed the members");
    return { writes: effect, reads: effect };
  }
  const { effect } = quorumOf(cluster, loss);
  const { alarms } = cluster;
  return {
    writes: alarms.length > 0 && effect.outcome !== "stops" ? stops(`etcd has raised ${listed(alarms)}`) : effect,
    reads: readsOf(cluster, effect, remaining(cluster, loss)),
  };
}

function readsOf({ alarms }: Cluster, quorum: Effect, left: readonly Member[]): Effect {
  if (left.length === 0) return stops("no member is left");
  if (alarms.includes("CORRUPT")) return unknown("etcd has raised CORRUPT");
  if (quorum.outcome === "continues") return continues("a majority confirms linearizable reads");
  if (quorum.outcome === "unknown") return unknown("linearizable reads need a majority");
  // A learner serves serializable reads too.
  const serving = left.filter(({ state }) => state !== "unknown");
  return serving.length > 0
    ? partial(`${hostsOf(serving)} can answer, possibly with stale data; linearizable reads fail`)
    : unknown("linearizable reads fail, and no remaining member is known to serve clients");
}
