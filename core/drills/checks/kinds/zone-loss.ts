/** The `zone-loss` check: writes continue without each zone in turn, which `run/zone-loss-check.ts` powers off. */
import type { CheckKind } from "../kind.ts";
import { bad } from "../verdict.ts";

export const kind: CheckKind = {
  name: "zone-loss",
  takes: { checks: "words!" },
  needs: "zones",
  final: true,
  evaluate: () => Promise.resolve(bad("not checked: no zone has been powered off")),
};
