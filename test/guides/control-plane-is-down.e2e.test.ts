import { it } from "vitest";
import { missing, needs } from "../shell/quorum-lab.ts";
import { checkGuide } from "./guide.ts";

it.skipIf(missing.length > 0)(`the guide "The control plane is down" shows the real output${needs}`, () =>
  checkGuide("control-plane-is-down", {
    failing: /^quorum-lab diagnose/m,
    varying: [
      // A lab takes the first addresses that are free.
      /\b127\.\d+\.\d+\./,
      // Each election adds an entry, and the two intact WALs can end at different entries.
      /entries \d+ to \d+ from the WAL of m[12]/,
    ],
  }),
);
