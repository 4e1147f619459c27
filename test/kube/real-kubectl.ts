/**
 * The reference kubectl binaries. KUBECTL lists one or more, separated as in PATH; the default is the installed
 * kubectl.
 */
import { execFileSync } from "node:child_process";
import { delimiter } from "node:path";
import { KUBERNETES_VERSION, kubernetesMinor } from "../../core/base/platform/kubernetes-versions.ts";

export interface RealKubectl {
  readonly name: string;
  readonly program: string;
  /** 32 for v1.32.4 */
  readonly minor: number;
}

const named = process.env["KUBECTL"];

function found(program: string): RealKubectl[] {
  try {
    const minor = Number(/v1\.(\d+)\./.exec(execFileSync(program, ["version", "--client"], { encoding: "utf8" }))![1]);
    return [{ name: `kubectl 1.${minor}`, program, minor }];
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "ENOENT" && named === undefined) return [];
    throw error;
  }
}

export const realKubectls: readonly RealKubectl[] = (named ?? "kubectl").split(delimiter).flatMap(found);

/** A placeholder for skipped tests, when no kubectl is installed. */
export const NO_KUBECTL: RealKubectl = {
  name: "kubectl (apt-get install kubernetes-client)",
  program: "kubectl",
  minor: 0,
};

/** The version whose output our kubectl matches in a new lab. */
export const OUR_MINOR = kubernetesMinor(KUBERNETES_VERSION);
/** For the titles of the tests that compare the two. */
export const NEEDS_OUR_MINOR = `(KUBECTL: one of version 1.${OUR_MINOR})`;

/** The first available kubectl. */
export const realKubectl = realKubectls[0] ?? NO_KUBECTL;
