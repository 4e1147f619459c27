/** The `reboot` check: other checks pass again after a reboot of the hosts, which `run/reboot-check.ts` performs. */
import type { CheckKind } from "../kind.ts";
import { bad } from "../verdict.ts";

export const kind: CheckKind = {
  name: "reboot",
  takes: { hosts: "hosts!", checks: "words!", within: "duration" },
  final: true,
  evaluate: () => Promise.resolve(bad("not checked: the hosts have not been rebooted")),
};
