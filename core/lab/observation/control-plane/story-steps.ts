/** Merges the requests of one chain of causes into the steps that a person reads. Pure. */
import type { RequestDetail } from "../../../base/probe/traffic-facts.ts";
import type { Endpoint } from "../../../contract/control-plane/endpoint.ts";
import { NAMES_MAX, type StoryStep } from "../../../contract/control-plane/workloads.ts";
import { endpointKey } from "./connections.ts";
import type { Effect } from "./workloads.ts";

export interface StoryRequest extends RequestDetail {
  /** the host of the API server, and its number for the request; "" if no API server has seen it */
  readonly id: string;
  /** wall ms */
  readonly at: number;
  readonly path: readonly Endpoint[];
  readonly verb: string;
  /** plural, with any subresource; "" for discovery */
  readonly resource: string;
  readonly name: string;
  readonly outcome: StoryStep["outcome"];
  readonly revision: number;
}

export interface Link {
  readonly request: StoryRequest;
  readonly kind: string;
  readonly effect: Effect;
  readonly replication: StoryStep["replication"];
}

/** Requests with the same key did the same to several objects. */
export function stepKey({ request: { path, controller, namespace, outcome, code }, kind, effect }: Link): string {
  return [endpointKey(path[0]!), controller, effect.action, kind, namespace, outcome, code].join(" ");
}

export function stepsOf(chain: readonly Link[]): StoryStep[] {
  const steps: StoryStep[] = [];
  /** The steps that later requests can join. `counted` has all names, whereas a step lists at most NAMES_MAX. */
  const open = new Map<string, { readonly at: number; readonly counted: Set<string> }>();
  for (const link of chain) {
    const { request, kind, effect, replication } = link;
    const { path, controller, namespace, name, outcome, code, stage, command, revision } = request;
    // In a rollout, each round of scaling has pods of its own.
    if (effect.action === "scale") open.clear();
    const known = open.get(stepKey(link));
    if (known === undefined) {
      const names = name === "" ? [] : [name];
      open.set(stepKey(link), { at: steps.length, counted: new Set(names) });
      steps.push({
        ...{ path, controller, ...effect, kind, namespace, revision, names, count: 1, outcome },
        ...(outcome === "refused" && { code, ...(stage && { stage }) }),
        ...(replication && { replication }),
        ...(path[0]!.name === "client" && { command }),
        ...(steps.length === 0 && { beginsChain: true }),
      });
      continue;
    }
    const step = steps[known.at]!;
    const isNew = outcome === "done" && !known.counted.has(name);
    known.counted.add(name);
    steps[known.at] = {
      ...step,
      ...(isNew && { count: step.count + 1, names: [...step.names, name].slice(0, NAMES_MAX) }),
      ...(effect.nodes && { nodes: [...new Set([...(step.nodes ?? []), ...effect.nodes])].sort() }),
    };
  }
  return steps;
}
