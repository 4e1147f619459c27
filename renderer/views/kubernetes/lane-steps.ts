/** Converts a request into the steps of a sequence diagram, in time order. Pure. */
import { agentName, isFailure } from "../../../core/contract/kubernetes/request-groups.ts";
import type { FollowedRequest } from "../../../core/contract/kubernetes/state.ts";
import { kubernetesText as t } from "../../text/kubernetes.ts";

export const LANES = ["client", "server", "etcd", "caches", "watchers"] as const;
export type Lane = (typeof LANES)[number];

export interface LaneStep {
  readonly id: string;
  /** Milliseconds after the request arrived. */
  readonly after: number;
  readonly from: Lane;
  readonly to: Lane;
  readonly words: string;
  readonly result: string;
  readonly tone: "plain" | "good" | "bad" | "warn";
  /** The index of the linked log entry; 0 for none. */
  readonly index: number;
  /** The key of the linked object; "" for none. */
  readonly key: string;
}

export function laneSteps({ request, written }: FollowedRequest): LaneStep[] {
  const steps: LaneStep[] = [];
  const begin = request.at;
  const add = (
    at: number,
    from: Lane,
    to: Lane,
    words: string,
    result: string,
    tone: LaneStep["tone"] = "plain",
    more: { index?: number; key?: string } = {},
  ): void => {
    steps.push({
      id: String(steps.length),
      after: Math.max(0, at - begin),
      from,
      to,
      words,
      result,
      tone,
      index: more.index ?? 0,
      key: more.key ?? "",
    });
  };
  const who = request.command !== "" ? request.command : agentName(request.agent);
  add(begin, "client", "server", `${who}: ${request.verb} ${t.what(request)}`, t.onHost(request.host));
  for (const operation of request.operations) {
    const tone =
      operation.outcome === "done"
        ? operation.op === "put" || operation.op === "delete"
          ? "good"
          : "plain"
        : operation.outcome === "conflict"
          ? "warn"
          : "bad";
    add(
      operation.at,
      "server",
      "etcd",
      t.operation(operation),
      `${t.outcome(operation)}, ${t.after(operation.ms)}`,
      tone,
    );
    const made =
      tone === "good"
        ? written.find((one) => one.revision === operation.revision && one.key === operation.key)
        : undefined;
    if (made === undefined) continue;
    if (made.entry !== null) {
      const { index, term, committedAt, applied } = made.entry;
      const times = [
        ...(committedAt > 0 ? [`${t.committed} +${t.after(Math.max(0, committedAt - begin))}`] : []),
        ...applied.map(({ host, at }) => `${t.applied(host)} +${t.after(Math.max(0, at - begin))}`),
      ];
      add(
        committedAt > 0 ? committedAt : operation.at,
        "etcd",
        "etcd",
        t.entry(index, term),
        times.join(", "),
        "plain",
        { index },
      );
    } else add(operation.at + operation.ms, "etcd", "etcd", t.entryUnknown, "");
    for (const { host, at } of made.heard)
      add(at, "etcd", "caches", t.heard(host), `revision ${made.revision}`, "plain", { key: made.key });
    for (const [words, at] of gathered(made.told)) add(at, "caches", "watchers", words, `revision ${made.revision}`);
  }
  if (request.moreOperations > 0)
    add(begin + request.ms, "server", "etcd", t.moreOperations(request.moreOperations), "");
  if (request.source === "cache")
    add(request.operations.length === 0 ? begin : begin + request.ms, "server", "caches", t.source.cache, "");
  const facts = [
    t.answered(request),
    ...(request.items >= 0 ? [t.items(request.items)] : []),
    ...(request.resourceVersion === "" ? [] : [t.rv(request.resourceVersion)]),
    ...(request.items >= 0 || request.verb === "get" ? [t.source[request.source]] : []),
  ];
  add(
    begin + request.ms,
    "server",
    "client",
    request.message === "" ? facts.join(", ") : request.message,
    request.message === "" ? t.after(request.ms) : facts.join(", "),
    isFailure(request) ? "bad" : "plain",
  );
  // Steps in the same millisecond keep their order, so that the response follows everything that it waited for.
  return steps
    .map((step, at) => ({ step, at }))
    .sort((a, b) => a.step.after - b.step.after || a.at - b.at)
    .map(({ step }) => step);
}

/** Merges the watches of one client on one host into one line. */
function gathered(reported: FollowedRequest["written"][number]["told"]): [string, number][] {
  const lines = new Map<string, number>();
  for (const { host, at, agent, command } of reported) {
    const words = t.reported(command !== "" ? command : agentName(agent), host);
    lines.set(words, Math.min(lines.get(words) ?? at, at));
  }
  return [...lines];
}
