/** The `key` check: the value, revision and lease of one key, or its absence. */
import * as v from "valibot";
import { boolean, pattern, text } from "../fields.ts";
import { polledKind } from "../kind.ts";
import { revisionOf } from "../queries.ts";
import { all, bad, good, short, type Verdict } from "../verdict.ts";

export const kind = polledKind({
  name: "key",
  runs: "often",
  args: ({ revision }) =>
    v.object({
      key: text,
      value: v.optional(text),
      matches: v.optional(pattern),
      absent: v.optional(boolean),
      "revision-at-least": v.optional(revision),
      leased: v.optional(boolean),
    }),
  async evaluate(args, inspector): Promise<Verdict> {
    const name = args.key;
    const kv = (await inspector.range(name, false)).kvs[0];
    if (args.absent)
      return kv === undefined
        ? good(`the key ${name} does not exist`)
        : bad(`the key ${name} still exists, with the value "${short(kv.value.toString())}"`);
    if (kv === undefined) return bad(`the key ${name} does not exist`);
    const value = kv.value.toString();
    return all(
      [
        args.value !== undefined && value !== args.value
          ? bad(`${name} is "${short(value)}"; it should be "${args.value}"`)
          : undefined,
        args.matches !== undefined && !args.matches.test(value)
          ? bad(`${name} is "${short(value)}", which is not what the task asks for`)
          : undefined,
        args["revision-at-least"] !== undefined && kv.modRevision < revisionOf(args["revision-at-least"], inspector)
          ? bad(
              `${name} was last modified at revision ${kv.modRevision}, which is before ${revisionOf(args["revision-at-least"], inspector)}`,
            )
          : undefined,
        args.leased !== undefined && args.leased !== (kv.lease !== 0n)
          ? bad(`${name} has ${kv.lease === 0n ? "no" : "a"} lease`)
          : undefined,
      ],
      `${name} is "${short(value)}"`,
    );
  },
});
