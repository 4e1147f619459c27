/** The `encrypted` check: the values under a prefix in etcd are encrypted at rest with a given key. */
import * as v from "valibot";
import { number, text } from "../fields.ts";
import { polledKind } from "../kind.ts";
import { bad, good, list, type Verdict } from "../verdict.ts";

/** The prefix of an encrypted value, as in k8s:enc:aescbc:v1:key1: */
const ENCRYPTED = "k8s:enc:";
const HEADER = /^k8s:enc:([^:]+:[^:]+):([^:]+):/;

export const kind = polledKind({
  name: "encrypted",
  runs: "seldom",
  args: () => v.object({ prefix: text, with: text, "at-least": v.optional(number) }),
  /** Every value under the prefix is encrypted with that provider and key, or with a key of that name in any provider. */
  async evaluate(args, inspector): Promise<Verdict> {
    const { prefix, with: key } = args;
    const { kvs } = await inspector.range(prefix, true);
    const other = kvs.filter((kv) => {
      const [, provider, name] = HEADER.exec(kv.value.toString("latin1")) ?? [];
      return name === undefined || (key !== name && !`${provider}:${name}:`.startsWith(`${key}:`));
    });
    const open = other.filter((kv) => !kv.value.subarray(0, ENCRYPTED.length).equals(Buffer.from(ENCRYPTED)));
    const names = (some: typeof kvs): string =>
      list([
        ...some.slice(0, 3).map((kv) => kv.key.toString()),
        ...(some.length > 3 ? [`${some.length - 3} more`] : []),
      ]);
    if (args["at-least"] !== undefined && kvs.length < args["at-least"])
      return bad(`${kvs.length} keys under ${prefix}, fewer than ${args["at-least"]}`);
    if (open.length > 0) return bad(`${open.length} of ${kvs.length} values are not encrypted: ${names(open)}`);
    if (other.length > 0)
      return bad(`${other.length} of ${kvs.length} values are encrypted with a key other than ${key}: ${names(other)}`);
    return good(`all ${kvs.length} values under ${prefix} are encrypted with ${key}`);
  },
});
