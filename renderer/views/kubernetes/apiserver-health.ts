/** Derives an API server's status from its own reports and those of the members. Pure. */
import { isWrite } from "../../../core/contract/kubernetes/request-groups.ts";
import type { ApiserverView, KubeRequest } from "../../../core/contract/kubernetes/state.ts";
import type { MemberView } from "../../../core/contract/members/state.ts";
import { isLive } from "../../derive/member-display.ts";

export type ApiserverCondition = "ended" | "silent" | "serves" | "ahead" | "haunted" | "away" | "refused";

export interface ApiserverHealth {
  readonly condition: ApiserverCondition;
  readonly tone: "good" | "warn" | "bad" | "plain";
  /** The highest revision that any of its caches has seen; 0 for none. */
  readonly seen: number;
}

const TONES: Readonly<Record<ApiserverCondition, ApiserverHealth["tone"]>> = {
  ended: "bad",
  silent: "plain",
  serves: "good",
  ahead: "bad",
  haunted: "warn",
  away: "bad",
  refused: "warn",
};

/** The highest revision that a running member reported; 0 if none did. */
export function storeRevision(members: readonly MemberView[]): number {
  return Math.max(0, ...members.filter(isLive).map((member) => member.raft?.revision ?? 0));
}

export function apiserverHealth(server: ApiserverView, revision: number): ApiserverHealth {
  const seen = Math.max(0, ...server.caches.map((cache) => cache.revision));
  const condition = conditionOf(server, seen, revision);
  return { condition, tone: TONES[condition], seen };
}

function conditionOf({ runs, etcd }: ApiserverView, seen: number, revision: number): ApiserverCondition {
  if (!runs) return "ended";
  if (etcd === null) return "silent";
  if (etcd.failure !== "") return "away";
  // Require that its own calls saw etcd's revision decrease, because the members' reports may only be slightly late.
  if (revision > 0 && seen > revision && etcd.highest > etcd.revision) return "ahead";
  if (etcd.refused !== "") return "refused";
  // After a restore, etcd has passed the old revision again, but the caches never receive the events that they missed.
  return etcd.forgotten > 0 ? "haunted" : "serves";
}

export interface LastAnswers {
  readonly etcd: KubeRequest | undefined;
  readonly cache: KubeRequest | undefined;
  readonly write: KubeRequest | undefined;
}

/**
 * The last external read from etcd, read from the cache, and write.
 * @param requests in time order
 */
export function lastAnswers(requests: readonly KubeRequest[], host: string): LastAnswers {
  const own = requests.filter((one) => one.host === host && one.from === "http" && one.resource !== "");
  return {
    etcd: own.findLast((one) => one.source === "etcd" && !isWrite(one)),
    cache: own.findLast((one) => one.source === "cache" && !isWrite(one)),
    write: own.findLast((one) => isWrite(one)),
  };
}
