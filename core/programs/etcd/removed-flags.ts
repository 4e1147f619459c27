/** Flags that work here but that etcd 3.7 rejects, with their replacements, so that users learn the current names. */
import { flagTable, gateFlags } from "./flag-table.ts";
import type { FlagValues } from "./settings.ts";

const OTHERS: Readonly<Record<string, string>> = {
  discovery: "--discovery-endpoints and --discovery-token",
  "discovery-proxy": "--discovery-endpoints and --discovery-token",
  debug: "--log-level=debug",
  "log-output": "--log-outputs",
  "experimental-warning-unary-request-duration": "--warning-unary-request-duration",
};

/** The current form of each removed flag that was given, by its old name. */
export function removedFlags(values: FlagValues): Record<string, string> {
  const today: Record<string, string> = {};
  for (const name of values.names()) {
    const { means } = flagTable.get(name)!;
    const gate = gateFlags[name];
    const successor =
      gate !== undefined
        ? `--feature-gates=${gate}=${values.bool(name)}`
        : means !== undefined
          ? `--${means}`
          : OTHERS[name];
    if (successor !== undefined && values.own(name) !== "") today[`--${name}`] = successor;
  }
  return today;
}
