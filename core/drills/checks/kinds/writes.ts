/** The `writes` check: the workload's acknowledged writes are still present. */
import * as v from "valibot";
import { Ledger } from "../../records/ledger.ts";
import { boolean, number } from "../fields.ts";
import { polledKind } from "../kind.ts";
import { ledgerKeys } from "../queries.ts";
import { bad, good, type Verdict } from "../verdict.ts";

export const kind = polledKind({
  name: "writes",
  runs: "seldom",
  needs: ["writes"],
  judgesLostWrites: true,
  args: ({ mark }) =>
    v.object({
      before: v.optional(mark),
      after: v.optional(mark),
      "during-attempt": v.optional(boolean),
      "lost-at-most": v.optional(number),
    }),
  async evaluate(args, inspector): Promise<Verdict> {
    const { ledger } = inspector;
    const from = Math.max(
      args.after !== undefined ? (ledger.marks.get(args.after)?.at ?? 0) : 0,
      args["during-attempt"] ? inspector.attemptStartedAt : 0,
    );
    const to = args.before !== undefined ? (ledger.marks.get(args.before)?.at ?? 0) : Number.POSITIVE_INFINITY;
    const due = ledger.acknowledged(from, to);
    const acknowledged = due.length;
    const lost = Ledger.lost(due, await ledgerKeys(inspector));
    const which =
      args.before !== undefined
        ? ` before the ${args.before}`
        : args.after !== undefined
          ? ` since the ${args.after}`
          : args["during-attempt"]
            ? " of the attempt"
            : "";
    const allowed = args["lost-at-most"] ?? 0;
    if (lost.length > allowed)
      return bad(
        `${lost.length} of ${acknowledged} acknowledged writes${which} are lost: ${lost[0]!.key}${lost.length > 1 ? ` to ${lost.at(-1)!.key}` : ""}`,
      );
    return good(
      lost.length === 0
        ? `all ${acknowledged} acknowledged writes${which} are present`
        : `${lost.length} of ${acknowledged} acknowledged writes${which} are lost, which is within the limit of ${allowed}`,
    );
  },
});
