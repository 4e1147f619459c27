/** Evaluates a check against a stub of a lab with three hosts. */
import { posix } from "node:path";
import { checkKinds, isPolled } from "../checks/all-kinds.ts";
import type { ClusterInspector } from "../checks/cluster-inspector.ts";
import { checkOf, evaluate } from "../checks/evaluate.ts";
import { readArguments } from "../format/read-arguments.ts";

const HOSTS = ["m1", "m2", "m3"];

/** @returns the reason, after "passed: " or "failed: " @throws Error if the arguments are invalid */
export async function checkWith(
  name: string,
  values: Record<string, unknown>,
  seen: Partial<ClusterInspector>,
): Promise<string> {
  const kind = checkKinds.get(name)!;
  if (!isPolled(kind)) throw new Error(`${name} is a final check`);
  const args = readArguments(kind, values, { hosts: HOSTS }, (problem) => {
    throw new Error(problem);
  })!;
  const defaults: Partial<ClusterInspector> = {
    hosts: HOSTS,
    resolvePath: (_host, path) => posix.resolve(path),
    hostAt: (_from, host) => HOSTS.find((one) => host === one || host === `10.0.0.${one.slice(1)}`),
  };
  const { passed, reason } = await evaluate(checkOf("a", kind, args), {
    ...defaults,
    ...seen,
  } as ClusterInspector);
  return `${passed ? "passed" : "failed"}: ${reason}`;
}
