/** Evaluates a check against a stub of a lab with three hosts. */
import { posix } from "node:path";
import { Args, problemsOfArgs } from "../checks/args.ts";
import type { ClusterInspector } from "../checks/cluster-inspector.ts";
import { checkKinds, evaluate } from "../checks/evaluate.ts";

const HOSTS = ["m1", "m2", "m3"];

/** @returns the reason, after "passed: " or "failed: " @throws Error if the arguments are invalid */
export async function checkWith(
  name: string,
  values: Record<string, unknown>,
  seen: Partial<ClusterInspector>,
): Promise<string> {
  const kind = checkKinds.get(name)!;
  const problems = problemsOfArgs(kind, values, HOSTS);
  if (problems.length > 0) throw new Error(problems.join("; "));
  const defaults: Partial<ClusterInspector> = {
    hosts: HOSTS,
    resolvePath: (_host, path) => posix.resolve(path),
    hostAt: (_from, host) => HOSTS.find((one) => host === one || host === `10.0.0.${one.slice(1)}`),
  };
  const { passed, reason } = await evaluate({ id: "a", name: "a", kind, args: new Args(values), once: false }, {
    ...defaults,
    ...seen,
  } as ClusterInspector);
  return `${passed ? "passed" : "failed"}: ${reason}`;
}
