import type { CheckKind } from "../kind.ts";
import { all, bad, type Evaluate, list, plural } from "../verdict.ts";

const evaluate: Evaluate = async (args, eyes) => {
  const rows = await eyes.members();
  const voters = rows.filter((row) => !row.learner);
  const learners = rows.filter((row) => row.learner);
  const started = rows.filter((row) => row.name !== "");
  const names = started.map((row) => row.name).sort();
  const said = `${plural(voters.length, "voter")}${learners.length > 0 ? `, ${plural(learners.length, "learner")}` : ""}: ${list(rows.map((row) => (row.name === "" ? `${row.id} (not started)` : row.name)))}`;
  return all(
    [
      args.has("voters") && voters.length !== args.number("voters") ? bad(`${said}; there should be ${plural(args.number("voters"), "voter")}`) : undefined,
      args.has("learners") && learners.length !== args.number("learners")
        ? bad(`${said}; there should be ${plural(args.number("learners"), "learner")}`)
        : undefined,
      args.has("started") && started.length !== args.number("started")
        ? bad(`${started.length} of ${rows.length} members are started; ${args.number("started")} should be`)
        : undefined,
      args.has("names") && names.join() !== [...args.words("names")].sort().join()
        ? bad(`members are ${list(names)}; they should be ${list(args.words("names"))}`)
        : undefined,
      args.has("without") && rows.some((row) => args.words("without").some((one) => one === row.name || one === row.id))
        ? bad(`${list(args.words("without"))} is still a member`)
        : undefined,
    ],
    said,
  );
};

export const kind: CheckKind = {
  name: "members",
  takes: { voters: "number", learners: "number", started: "number", names: "words", without: "words" },
  evaluate,
};
