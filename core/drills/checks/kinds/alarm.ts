/** The `alarm` check: no etcd alarm of the given type is active. */
import type { CheckKind } from "../kind.ts";
import { bad, type Evaluate, good } from "../verdict.ts";

const evaluate: Evaluate = async (args, inspector) => {
  const wanted = args.text("none");
  const found = (await inspector.alarms()).filter((one) => wanted === "any" || one.alarm === wanted);
  return found.length === 0
    ? good(wanted === "any" ? "no alarm is active" : `no ${wanted} alarm is active`)
    : bad(found.map((one) => `the ${one.alarm} alarm is active for member ${one.member}`).join(", "));
};

export const kind: CheckKind = { name: "alarm", takes: { none: "text!" }, evaluate };
