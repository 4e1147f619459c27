/** Evaluates a check. Every verdict has a reason, whether the check passes or fails. */
import * as v from "valibot";
import type { ClusterInspector } from "./cluster-inspector.ts";
import type { PolledKind } from "./kind.ts";
import { bad, type Verdict } from "./verdict.ts";

export interface CheckSpec {
  /** The name by which wrong solutions and scores refer to the check. */
  readonly id: string;
  /** The sentence shown to the learner. */
  readonly name: string;
  readonly kind: PolledKind;
  /** What the schema of `kind` has returned. */
  readonly args: object;
  /** The check stays passed after it has passed once. */
  readonly once: boolean;
  /** The author's reasons, which replace the kind's default reasons. */
  readonly passed?: string;
  readonly failed?: string;
}

/** Returns a check that no checks.yaml lists. */
export function checkOf<Args extends object>(name: string, kind: PolledKind<Args>, args: NoInfer<Args>): CheckSpec {
  return { id: name, name, kind, args, once: false };
}

/** Returns a check that has a function in place of a kind, so that grading can wait for any observation. */
export function observation(
  name: string,
  observe: (inspector: ClusterInspector) => Promise<Verdict>,
  lags = false,
): CheckSpec {
  return checkOf(
    name,
    {
      name,
      runs: "seldom",
      args: () => v.object({}),
      lags: () => lags,
      evaluate: (_args, inspector) => observe(inspector),
    },
    {},
  );
}

/** Replaces the kind's default reason, if the check has its own. */
export function withAuthorsReason(
  spec: Pick<CheckSpec, "passed" | "failed">,
  { passed, reason, output = reason, isBreach }: Verdict,
): Verdict {
  const sentence = passed ? spec.passed : spec.failed;
  return { passed, reason: sentence?.replaceAll("{output}", () => output) ?? reason, ...(isBreach && { isBreach }) };
}

/** Never throws: an error during the inspection fails the check and becomes its reason. */
export async function evaluate(spec: CheckSpec, inspector: ClusterInspector): Promise<Verdict> {
  try {
    return withAuthorsReason(spec, await spec.kind.evaluate(spec.args, inspector));
  } catch (error) {
    return bad(error instanceof Error ? error.message : String(error));
  }
}
