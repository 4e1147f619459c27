/** The `zone-return` check: a zone does not form a second cluster when `run/zone-return-check.ts` boots it. */
import type { CheckKind } from "../kind.ts";
import { bad } from "../verdict.ts";

export const kind: CheckKind = {
  name: "zone-return",
  takes: { zone: "text!", checks: "words!" },
  needs: "zones",
  final: true,
  evaluate: () => Promise.resolve(bad("not checked: the zone has not been booted")),
};
