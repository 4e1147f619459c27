/** The `key` check: the value, revision and lease of one key, or its absence. */
import type { CheckKind } from "../kind.ts";
import { revisionOf } from "../queries.ts";
import { all, bad, type Evaluate, good, short } from "../verdict.ts";

const evaluate: Evaluate = async (args, inspector) => {
  const name = args.text("key");
  const kv = (await inspector.range(name, false)).kvs[0];
  if (args.flag("absent"))
    return kv === undefined
      ? good(`the key ${name} does not exist`)
      : bad(`the key ${name} still exists, with the value "${short(kv.value.toString())}"`);
  if (kv === undefined) return bad(`the key ${name} does not exist`);
  const value = kv.value.toString();
  return all(
    [
      args.has("value") && value !== args.text("value")
        ? bad(`${name} is "${short(value)}"; it should be "${args.text("value")}"`)
        : undefined,
      args.has("matches") && !args.pattern("matches").test(value)
        ? bad(`${name} is "${short(value)}", which is not what the task asks for`)
        : undefined,
      args.has("revision-at-least") && kv.modRevision < revisionOf(args, "revision-at-least", inspector)
        ? bad(
            `${name} was last modified at revision ${kv.modRevision}, which is before ${revisionOf(args, "revision-at-least", inspector)}`,
          )
        : undefined,
      args.has("leased") && args.flag("leased") !== (kv.lease !== 0n)
        ? bad(`${name} has ${kv.lease === 0n ? "no" : "a"} lease`)
        : undefined,
    ],
    `${name} is "${short(value)}"`,
  );
};

export const kind: CheckKind = {
  name: "key",
  takes: {
    key: "text!",
    value: "text",
    matches: "pattern",
    absent: "boolean",
    "revision-at-least": "revision",
    leased: "boolean",
  },
  evaluate,
};
