/**
 * Flag values that are accepted but have no effect. Rejecting them would break released command lines, so the member
 * logs a warning for each.
 */
import { flagTable } from "./flag-table.ts";
import type { FlagValues } from "./settings.ts";

export const NO_EFFECT = "flag has no effect";

export interface IneffectiveFlag {
  readonly flag: string;
  readonly value: string;
  readonly reason: string;
}

const SHARED_BUFFER = "experimental-txn-mode-write-with-shared-buffer";

/** @param gates as the values set them */
export function ineffectiveFlags(values: FlagValues, gates: Readonly<Record<string, boolean>>): IneffectiveFlag[] {
  const found: IneffectiveFlag[] = [];
  const add = (name: string, reason: string): void =>
    void found.push({ flag: `--${name}`, value: values.own(name), reason });
  for (const name of values.names()) {
    const { noEffect, initial } = flagTable.get(name)!;
    if (noEffect !== undefined && values.own(name) !== initial) add(name, noEffect);
  }
  if (!["basic", "extensive", ""].includes(values.text("metrics")))
    add("metrics", 'every value other than "extensive" means "basic"');
  if (gates.TxnModeWriteWithSharedBuffer === false)
    add(
      values.isSet(SHARED_BUFFER) ? SHARED_BUFFER : "feature-gates",
      "TxnModeWriteWithSharedBuffer cannot be turned off: there is no read buffer to copy here",
    );
  return found;
}
