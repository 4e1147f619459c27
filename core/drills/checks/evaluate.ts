/** Evaluates a check. Every verdict has a reason, whether the check passes or fails. */
import type { Args } from "./args.ts";
import type { ClusterInspector } from "./cluster-inspector.ts";
import type { CheckKind } from "./kind.ts";
import * as catalog from "./kinds/catalog.ts";
import { bad, type Verdict } from "./verdict.ts";

/** All check kinds, by name. */
export const checkKinds: ReadonlyMap<string, CheckKind> = new Map(
  Object.values<CheckKind>(catalog).map((kind) => [kind.name, kind]),
);

export interface CheckSpec {
  /** The name by which wrong solutions and scores refer to the check. */
  readonly id: string;
  /** The sentence shown to the learner. */
  readonly name: string;
  readonly kind: CheckKind;
  readonly args: Args;
  /** The check stays passed after it has passed once. */
  readonly once: boolean;
  /** The author's reasons, which replace the kind's default reasons. */
  readonly passed?: string;
  readonly failed?: string;
}

/** Replaces the kind's default reason, if the check has its own. */
export function withAuthorsReason(spec: CheckSpec, { passed, reason, output = reason, isBreach }: Verdict): Verdict {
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
