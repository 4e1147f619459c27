/** The `before-heal` check: a key was not created, and files were not written, after the setup's faults were removed. */
import * as v from "valibot";
import { text, words } from "../fields.ts";
import { polledKind } from "../kind.ts";
import { changedAt } from "../processes.ts";
import { firstRevisionAfter } from "../queries.ts";
import { bad, good, type Verdict } from "../verdict.ts";

export const kind = polledKind({
  name: "before-heal",
  runs: "often",
  needs: ["writes"],
  args: ({ host }) => v.object({ host, files: v.optional(words), key: v.optional(text) }),
  async evaluate(args, inspector): Promise<Verdict> {
    const healedAt = inspector.healedAt();
    if (healedAt === undefined) return good("the fault has not been healed");
    const files = args.files ?? [];
    const late = files.find((path) => (changedAt(inspector, args.host, path) ?? 0) > healedAt);
    if (late !== undefined) return bad(`${late} was written after the fault was healed`);
    const [kv] = args.key !== undefined ? (await inspector.range(args.key, false)).kvs : [];
    return kv !== undefined && kv.createRevision > firstRevisionAfter(healedAt, inspector)
      ? bad(`${args.key} was created after the fault was healed`)
      : good("none of these steps came after the fault was healed");
  },
});
