/** The `keys` check: the number of keys under a prefix, and whether they match the keys recorded at a mark. */
import type { KeyValue } from "../../../base/proto/gen/mvccpb.ts";
import { plural } from "../../../base/text/numbers.ts";
import type { Args } from "../args.ts";
import type { ClusterInspector } from "../cluster-inspector.ts";
import type { CheckKind } from "../kind.ts";
import { all, bad, type Evaluate, good, list, type Verdict } from "../verdict.ts";

const NAMED = 3;

/** The expected values are often the answer to the task, so only keys are named. */
function compare(current: readonly KeyValue[], args: Args, inspector: ClusterInspector): Verdict {
  const [prefix, mark] = [args.text("prefix"), args.text("same-as").replace(/^@/, "")];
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
      (before, now) => args.flag("unmodified") && before.modRevision !== now!.modRevision,
    ) ??
    good(
      expected.length === 1
        ? `${expected[0]!.key.toString()} has its original value`
        : `all ${expected.length} original keys under ${prefix} have their original values`,
    )
  );
}

const evaluate: Evaluate = async (args, inspector) => {
  const prefix = args.text("prefix");
  const { kvs } = await inspector.range(prefix, true);
  const count = kvs.length;
  const output = `${plural(count, "key")} under ${prefix}`;
  const compared = args.has("same-as") ? compare(kvs, args, inspector) : undefined;
  return all(
    [
      args.has("count") && count !== args.number("count")
        ? bad(`${output}; there should be ${args.number("count")}`)
        : undefined,
      args.has("at-least") && count < args.number("at-least")
        ? bad(`${output}; there should be at least ${args.number("at-least")}`)
        : undefined,
      args.has("at-most") && count > args.number("at-most")
        ? bad(`${output}; there should be at most ${args.number("at-most")}`)
        : undefined,
      compared,
    ],
    compared?.reason ?? output,
  );
};

export const kind: CheckKind = {
  name: "keys",
  takes: {
    prefix: "text!",
    count: "number",
    "at-least": "number",
    "at-most": "number",
    "same-as": "revision",
    unmodified: "boolean",
  },
  evaluate,
};
