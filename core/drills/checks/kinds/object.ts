/** The `object` check: the existence or a field of one Kubernetes object. */
import * as v from "valibot";
import { boolean, pattern, text } from "../fields.ts";
import { polledKind } from "../kind.ts";
import { lastErrorLine, namespaceFlag, valueAt, quoteArgument, formatValue } from "../kubectl.ts";
import { all, bad, good, short, type Verdict } from "../verdict.ts";

export const kind = polledKind({
  name: "object",
  runs: "seldom",
  needs: ["kubernetes"],
  args: ({ host }) =>
    v.object({
      host,
      kind: text,
      name: text,
      namespace: v.optional(text),
      absent: v.optional(boolean),
      path: v.optional(text),
      is: v.optional(text),
      matches: v.optional(pattern),
    }),
  // controllers and kubelets update objects
  lags: () => true,
  async evaluate(args, inspector): Promise<Verdict> {
    const { host, kind, name } = args;
    const { namespace } = args;
    const output = `${kind} ${namespace === undefined ? "" : `${namespace}/`}${name}`;
    const answer = await inspector.run(
      host,
      `kubectl get ${quoteArgument(kind)} ${quoteArgument(name)}${namespaceFlag(namespace)} -o json`,
    );
    const missing = answer.status !== 0 && /NotFound|not found/.test(answer.err);
    if (answer.status !== 0 && !missing) return bad(`kubectl failed on ${host}: ${lastErrorLine(answer)}`);
    if (args.absent) return missing ? good(`${output} does not exist`) : bad(`${output} still exists`);
    if (missing) return bad(`${output} does not exist`);
    if (args.path === undefined) return good(`${output} exists`);
    const found = formatValue(valueAt(JSON.parse(answer.out), args.path));
    const where = `${args.path} of ${output} is ${short(found)}`;
    return all(
      [
        args.is !== undefined && found !== args.is ? bad(`${where}; it should be ${args.is}`) : undefined,
        args.matches !== undefined && !args.matches.test(found)
          ? bad(`${where}, which is not what the task asks for`)
          : undefined,
      ],
      where,
    );
  },
});
