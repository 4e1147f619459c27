/** The `stable-leader` check: the term stays the same for some time, which `run/leader-checks.ts` observes. */
import type { CheckKind } from "../kind.ts";
import { bad } from "../verdict.ts";

export const kind: CheckKind = {
  name: "stable-leader",
  takes: { for: "duration!", checks: "words!" },
  final: true,
  evaluate: () => Promise.resolve(bad("not checked: the term has not been observed")),
};
