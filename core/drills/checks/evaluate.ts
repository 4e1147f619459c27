/** Looks whether a check passes. A verdict's reason is a plain sentence, whether it passed or not. */
import type { Args } from "./args.ts";
import type { Eyes } from "./eyes.ts";
import type { CheckKind } from "./kind.ts";
import * as catalogue from "./kinds/catalogue.ts";
import { bad, type Verdict } from "./verdict.ts";

/** by name */
export const checkKinds: ReadonlyMap<string, CheckKind> = new Map(
  Object.values<CheckKind>(catalogue).map((kind) => [kind.name, kind]),
);

export interface CheckSpec {
  /** what wrong solutions and scores name it by */
  readonly id: string;
  /** a sentence for people */
  readonly name: string;
  readonly kind: CheckKind;
  readonly args: Args;
  /** green for good once it was green */
  readonly once: boolean;
  /** the author's reasons, in place of those of the kind */
  readonly passed?: string;
  readonly failed?: string;
}

/** What cannot be looked at is a reason, not a failure of the program. */
export async function evaluate({ kind, args, ...sentences }: CheckSpec, eyes: Eyes): Promise<Verdict> {
  try {
    const { passed, reason, output = reason } = await kind.evaluate(args, eyes);
    const sentence = passed ? sentences.passed : sentences.failed;
    return { passed, reason: sentence?.replaceAll("{output}", () => output) ?? reason };
  } catch (error) {
    return bad(error instanceof Error ? error.message : String(error));
  }
}
