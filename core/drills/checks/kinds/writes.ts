/** The `writes` check: the workload's acknowledged writes are still present. */
import { Ledger } from "../../records/ledger.ts";
import type { CheckKind } from "../kind.ts";
import { ledgerKeys } from "../queries.ts";
import { bad, type Evaluate, good } from "../verdict.ts";

const evaluate: Evaluate = async (args, inspector) => {
  const { ledger } = inspector;
  const from = Math.max(
    args.has("after") ? (ledger.marks.get(args.text("after"))?.at ?? 0) : 0,
    args.flag("during-attempt") ? inspector.attemptStartedAt : 0,
  );
  const to = args.has("before") ? (ledger.marks.get(args.text("before"))?.at ?? 0) : Number.POSITIVE_INFINITY;
  const due = ledger.acknowledged(from, to);
  const acknowledged = due.length;
  const lost = Ledger.lost(due, await ledgerKeys(inspector));
  const which = args.has("before")
    ? ` before the ${args.text("before")}`
    : args.has("after")
      ? ` since the ${args.text("after")}`
      : args.flag("during-attempt")
        ? " of the attempt"
        : "";
  const allowed = args.has("lost-at-most") ? args.number("lost-at-most") : 0;
  if (lost.length > allowed)
    return bad(
      `${lost.length} of ${acknowledged} acknowledged writes${which} are lost: ${lost[0]!.key}${lost.length > 1 ? ` to ${lost.at(-1)!.key}` : ""}`,
    );
  return good(
    lost.length === 0
      ? `all ${acknowledged} acknowledged writes${which} are present`
      : `${lost.length} of ${acknowledged} acknowledged writes${which} are lost, which is within the limit of ${allowed}`,
  );
};

export const kind: CheckKind = {
  name: "writes",
  takes: { before: "text", after: "text", "during-attempt": "boolean", "lost-at-most": "number" },
  needs: "writes",
  slow: true,
  evaluate,
};
