import { join } from "node:path";
import { it } from "vitest";
import { missing, needs } from "../shell/quorum-lab.ts";
import { checkGuide } from "./guide.ts";

it.skipIf(missing.length > 0)(`the guide "Teach a class" shows the real output${needs}`, { timeout: 600_000 }, () =>
  checkGuide("teach-a-class", {
    failing: /etcdctl del --prefix/,
    // Each learner has a record of their own. The working directory is shared, so no file needs to be sent.
    run({ prompt, command }, terminal) {
      const home = join(terminal.home, prompt.slice(0, -1));
      return terminal.run(prompt === "$" ? command : `HOME='${home}' ${command}`);
    },
  }),
);
