import { it } from "vitest";
import { missing, needs } from "../shell/quorum-lab.ts";
import { checkGuide } from "./guide.ts";

const MISTAKES = [/(\d+) +changed .*configmaps\/settings/, /(\d+) +deleted .*secrets\/login/];

it.skipIf(missing.length > 0)(`the guide "Undo a bad change" shows the real output${needs}`, () => {
  const revisions: string[] = [];
  return checkGuide("undo-a-bad-change", {
    varying: [
      // The control plane writes all the time. The second form is the column REVISION.
      /(?<=[Rr]evision |--change )\d+|\b\d+(?= +(?:created|changed|deleted) )/,
      // How well a time is known depends on when the Leases were renewed.
      /±\w+|or (?:earlier|later)/,
    ],
    // The guide tells readers to use the revisions from their own output.
    async run({ command }, terminal) {
      const outcome = await terminal.run(command.replace(/(?<=--change )\d+/g, () => revisions.shift()!));
      revisions.push(...MISTAKES.flatMap((row) => row.exec(outcome.output)?.[1] ?? []));
      return outcome;
    },
  });
});
