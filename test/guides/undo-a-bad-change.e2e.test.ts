import { it } from "vitest";
import { missing, needs } from "../shell/quorum-lab.ts";
import { checkGuide } from "./guide.ts";

const REVISION_OPTION = /--revision \d+/;

it.skipIf(missing.length > 0)(`the guide "Undo a bad change" shows the real output${needs}`, () => {
  let printed = "";
  return checkGuide("undo-a-bad-change", {
    varying: [
      // The control plane writes all the time. The second form is the column REVISION.
      /(?<=[Rr]evision )\d+|\b\d+(?= +(?:created|changed|deleted) )/,
      // How well a time is known depends on when the Leases were renewed.
      /±\w+|or (?:earlier|later)/,
    ],
    // The guide tells readers to use the revision from their own output.
    async run({ command }, terminal) {
      const outcome = await terminal.run(command.replace(REVISION_OPTION, printed));
      printed = REVISION_OPTION.exec(outcome.output)?.[0] ?? printed;
      return outcome;
    },
  });
});
