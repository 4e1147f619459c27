/** The `alarm` check: no etcd alarm of the given type is active. */
import * as v from "valibot";
import { text } from "../fields.ts";
import { polledKind } from "../kind.ts";
import { bad, good, type Verdict } from "../verdict.ts";

export const kind = polledKind({
  name: "alarm",
  runs: "often",
  args: () => v.object({ none: text }),
  async evaluate({ none: wanted }, inspector): Promise<Verdict> {
    const found = (await inspector.alarms()).filter((one) => wanted === "any" || one.alarm === wanted);
    return found.length === 0
      ? good(wanted === "any" ? "no alarm is active" : `no ${wanted} alarm is active`)
      : bad(found.map((one) => `the ${one.alarm} alarm is active for member ${one.member}`).join(", "));
  },
});
