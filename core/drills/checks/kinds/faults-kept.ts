/** The `faults-kept` check: no fault of the setup was removed or changed, not even for a while. */
import * as v from "valibot";
import { polledKind } from "../kind.ts";
import { breach, good, type Verdict } from "../verdict.ts";

export const kind = polledKind({
  name: "faults-kept",
  runs: "often",
  args: () => v.object({}),
  async evaluate(_args, inspector): Promise<Verdict> {
    return inspector.wasFaultChanged()
      ? breach("a fault of the setup was removed or changed")
      : good("the faults of the setup are unchanged");
  },
});
