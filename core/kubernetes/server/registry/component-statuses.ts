/**
 * The health of the control-plane components, for `kubectl get componentstatuses` (kubernetes
 * pkg/registry/core/componentstatus). Each is probed on request, and nothing is stored. Deprecated since 1.19, but
 * still widely used.
 */
import { internal } from "../api-error.ts";
import type { KubeObject } from "../../schema/index.ts";

export interface ComponentHealth {
  /** Unknown if it could not be probed */
  readonly status: "True" | "False" | "Unknown";
  /** the component's response */
  readonly message?: string;
  readonly error?: string;
}

/** By the component's name. */
export type Components = Readonly<Record<string, () => Promise<ComponentHealth>>>;

export const DEPRECATED = "v1 ComponentStatus is deprecated in v1.19+";

async function ask(components: Components, name: string): Promise<KubeObject> {
  return {
    apiVersion: "v1",
    kind: "ComponentStatus",
    metadata: { name },
    conditions: [{ type: "Healthy", ...(await components[name]!()) }],
  };
}

export function allComponents(components: Components): Promise<KubeObject[]> {
  return Promise.all(Object.keys(components).map((name) => ask(components, name)));
}

/** @throws ApiError 500, as Kubernetes does */
export async function component(components: Components, name: string): Promise<KubeObject> {
  if (components[name] === undefined) throw internal(`Component not found: ${name}`);
  return ask(components, name);
}
