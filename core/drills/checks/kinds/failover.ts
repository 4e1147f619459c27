/** The `failover` check: writes resume without the leader's zone, which `run/leader-checks.ts` powers off. */
import type { CheckKind } from "../kind.ts";
import { bad } from "../verdict.ts";

export const kind: CheckKind = {
  name: "failover",
  takes: { "starts-within": "duration!", checks: "words!" },
  needs: "zones",
  final: true,
  evaluate: () => Promise.resolve(bad("not checked: the leader has not been powered off")),
};
