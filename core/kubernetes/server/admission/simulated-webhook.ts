/**
 * The response of a simulated pod behind a webhook's Service. The pod runs no code, so its annotations state its
 * policy. Nothing is sent over the network.
 */
import type { KubeObject } from "../../schema/index.ts";
import { isReady } from "../objects/conditions.ts";
import { at, isPlainObject, type JsonMap, listAt, numberAt } from "../objects/kube-object.ts";
import { evaluator, typed } from "./cel.ts";
import type { Lookups } from "./write.ts";

/** A CEL expression over `request`, `object` and `oldObject`, as in a match condition. */
const ADMIT = "quorum-lab/admit";
/** The message for a request that is not admitted. */
const DENIAL = "quorum-lab/denial";

/**
 * @returns the `response` of an AdmissionReview, or undefined if no pod serves that port of the Service
 * @throws Error if the pod's expression cannot be evaluated
 */
export async function simulatedResponse(
  service: KubeObject,
  port: number,
  request: JsonMap,
  lookups: Pick<Lookups, "list">,
): Promise<JsonMap | undefined> {
  const selector = at(service, "spec.selector");
  const hasPort = listAt(service, "spec.ports").some((one) => numberAt(one, "port", 0) === port);
  if (!isPlainObject(selector) || !hasPort) return undefined;
  const policy = (await lookups.list("", "pods", service.metadata.namespace!))
    .filter((pod) => isReady(pod) && pod.metadata.deletionTimestamp === undefined)
    .filter(({ metadata }) => Object.entries(selector).every(([key, value]) => metadata.labels?.[key] === value))
    .map(({ metadata }) => metadata.annotations ?? {})
    .find((annotations) => annotations[ADMIT] !== undefined);
  if (policy === undefined) return undefined;
  const evaluate = await evaluator();
  const variables = typed({ request, object: request["object"], oldObject: request["oldObject"] }) as JsonMap;
  try {
    if (evaluate(policy[ADMIT]!, variables) === true) return { allowed: true };
  } catch (error) {
    const { summary = String(error) } = error as { readonly summary?: string };
    throw new Error(`the lab cannot evaluate the pod's annotation ${ADMIT}: ${summary}`, { cause: error });
  }
  return { allowed: false, status: { message: policy[DENIAL] ?? "" } };
}
