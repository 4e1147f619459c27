import { it } from "vitest";
import { missing, needs } from "../shell/quorum-lab.ts";
import { checkGuide } from "./guide.ts";

it.skipIf(missing.length > 0)(`the guide "Check your backups every night" shows the real output${needs}`, () =>
  checkGuide("check-backups-every-night", {
    failing: /--metrics-file/,
    // The size of a database depends on when etcd commits its batches.
    varying: [/\d+ kB/],
  }),
);
