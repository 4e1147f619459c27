/**
 * The six stages of a command: client, API server, etcd, watch caches, controllers, and etcd again. Pure. A stage that
 * has not been reached yet has the state "waits".
 */
import { isFailure, mainOf } from "../../../core/contract/kubernetes/request-groups.ts";
import type { FollowedRequest } from "../../../core/contract/kubernetes/state.ts";
import { kubernetesText } from "../../text/kubernetes.ts";

const t = kubernetesText.stops;

export interface CommandStage {
  readonly name: keyof typeof t.names;
  readonly state: "reached" | "waits" | "failed";
  /** Milliseconds after the command's first request; null if the stage was not reached or has no time. */
  readonly after: number | null;
  readonly words: string;
}

/** @param followed the requests of one command, at least one */
export function commandStages(followed: readonly FollowedRequest[]): CommandStage[] {
  const own = followed.filter((one) => one.depth === 0);
  const request = mainOf(own.map((one) => one.request));
  const begin = Math.min(...own.map((one) => one.request.at));
  const after = (at: number): number => Math.max(0, at - begin);
  const written = own.flatMap((one) => one.written);
  const failed = isFailure(request);
  const stops: CommandStage[] = [
    { name: "client", state: "reached", after: 0, words: t.asks(request) },
    {
      name: "server",
      state: failed ? "failed" : "reached",
      after: after(request.at),
      words: `${request.host}: ${kubernetesText.answered(request)}`,
    },
  ];

  if (written.length === 0) {
    const asked = request.operations.at(-1);
    const refusal = request.stages?.refusal;
    // A plugin's read does not mean that a refused request reached etcd.
    if (asked !== undefined && (refusal === undefined || refusal.stage === "storage")) {
      const bad = asked.outcome !== "done";
      const words = bad ? kubernetesText.outcome(asked) : t.read(asked.revision);
      stops.push({ name: "etcd", state: bad ? "failed" : "reached", after: after(asked.at + asked.ms), words });
    }
    if (request.source === "cache" && !failed)
      stops.push({
        name: "caches",
        state: "reached",
        after: after(request.at + request.ms),
        words: t.fromCache(request.resourceVersion),
      });
    return stops;
  }

  // A cache may get the event before the API server gets its response, so use the commit time if members reported it.
  const stored = written.map(({ revision, entry }) => {
    const answer = own.flatMap((one) => one.request.operations).find((one) => one.revision === revision);
    return entry !== null && entry.committedAt > 0
      ? entry.committedAt
      : answer === undefined
        ? begin
        : answer.at + answer.ms;
  });
  const heard = written.flatMap((one) => one.heard);
  const effects = followed.filter((one) => one.depth > 0 && one.written.length > 0);
  const agents = [...new Set(effects.map((one) => one.request.agent))];
  const later = effects.flatMap((one) => one.written.map(({ revision }) => revision));
  return [
    ...stops,
    {
      name: "etcd",
      state: "reached",
      after: after(Math.min(...stored)),
      words: t.wrote(written.map(({ revision }) => revision)),
    },
    heard.length === 0
      ? { name: "caches", state: "waits", after: null, words: t.notHeard }
      : {
          name: "caches",
          state: "reached",
          after: after(Math.min(...heard.map(({ at }) => at))),
          words: [...new Set(heard.map(({ host }) => host))].sort().join(", "),
        },
    effects.length === 0
      ? { name: "controllers", state: "waits", after: null, words: t.noneYet }
      : {
          name: "controllers",
          state: "reached",
          after: after(Math.min(...effects.map(({ request: { at } }) => at))),
          words: t.agents(agents),
        },
    effects.length === 0
      ? { name: "again", state: "waits", after: null, words: "" }
      : {
          name: "again",
          state: "reached",
          after: after(Math.max(...effects.map(({ request: { at, ms } }) => at + ms))),
          words: t.more(later.length, Math.max(...later)),
        },
  ];
}
