/** The `faults-kept` check: no fault of the setup was removed or changed, not even for a while. */
import type { CheckKind } from "../kind.ts";
import { breach, type Evaluate, good } from "../verdict.ts";

const evaluate: Evaluate = async (_args, inspector) =>
  inspector.wasFaultChanged()
    ? breach("a fault of the setup was removed or changed")
    : good("the faults of the setup are unchanged");

export const kind: CheckKind = { name: "faults-kept", takes: {}, evaluate };
