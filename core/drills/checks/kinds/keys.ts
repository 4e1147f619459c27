/** The `keys` check: the number of keys under a prefix, and whether they match the keys recorded at a mark. */
import * as v from "valibot";
import type { KeyValue } from "../../../base/proto/gen/mvccpb.ts";
import { plural } from "../../../base/text/numbers.ts";
import type { ClusterInspector } from "../cluster-inspector.ts";
import { boolean, number, text } from "../fields.ts";
import { type ArgsOf, polledKind } from "../kind.ts";
import { all, bad, good, list, type Verdict } from "../verdict.ts";

type Args = ArgsOf<typeof kind>;

const NAMED = 3;

/** The expected values are often the answer to the task, so only keys are named. */
function compare(
  current: readonly KeyValue[],
  sameAs: string,
  { prefix, unmodified = false }: Args,
  inspector: ClusterInspector,
): Verdict {
  const mark = sameAs.replace(/^@/, "");
  const recorded = inspector.ledger.marks.get(mark)?.recorded;
  if (recorded === undefined || !prefix.startsWith(recorded.prefix))
    return bad(`the drill's setup did not record these keys: it needs drill mark ${mark} ${prefix}`);
  const expected = recorded.kvs.filter(({ key }) => key.toString().startsWith(prefix));
  if (expected.length === 0)
    return bad(`not checked: the drill's setup recorded no keys under ${prefix} at the mark ${mark}`);
  const byKey = new Map(current.map((kv) => [kv.key.toString(), kv]));
  const differing = (
    problem: string,
    differs: (before: KeyValue, now: KeyValue | undefined) => boolean,
  ): Verdict | undefined => {
    const keys = expected.filter((kv) => differs(kv, byKey.get(kv.key.toString()))).map(({ key }) => key.toString());
    const named = keys.length > NAMED ? [...keys.slice(0, NAMED), `${keys.length - NAMED} more`] : keys;
    return keys.length === 0
      ? undefined
      : bad(`${problem} (${keys.length} of ${plural(expected.length, "key")}): ${list(named)}`);
  };
  return (
    differing("missing", (_, now) => now === undefined) ??
    differing("not the original value", (before, now) => !before.value.equals(now!.value)) ??
    differing("not the original lease", (before, now) => before.lease !== now!.lease) ??
    differing(
      "written again, so not the original revision",
      (before, now) => unmodified && before.modRevision !== now!.modRevision,
    ) ??
    good(
      expected.length === 1
        ? `${expected[0]!.key.toString()} has its original value`
        : `all ${expected.length} original keys under ${prefix} have their original values`,
    )
  );
}

export const kind = polledKind({
  name: "keys",
  runs: "often",
  args: ({ revision }) =>
    v.object({
      prefix: text,
      count: v.optional(number),
      "at-least": v.optional(number),
      "at-most": v.optional(number),
      "same-as": v.optional(revision),
      unmodified: v.optional(boolean),
    }),
  async evaluate(args, inspector): Promise<Verdict> {
    const { prefix } = args;
    const { kvs } = await inspector.range(prefix, true);
    const count = kvs.length;
    const output = `${plural(count, "key")} under ${prefix}`;
    const compared = args["same-as"] !== undefined ? compare(kvs, args["same-as"], args, inspector) : undefined;
    return all(
      [
        args.count !== undefined && count !== args.count ? bad(`${output}; there should be ${args.count}`) : undefined,
        args["at-least"] !== undefined && count < args["at-least"]
          ? bad(`${output}; there should be at least ${args["at-least"]}`)
          : undefined,
        args["at-most"] !== undefined && count > args["at-most"]
          ? bad(`${output}; there should be at most ${args["at-most"]}`)
          : undefined,
        compared,
      ],
      compared?.reason ?? output,
    );
  },
});
