/** The `objects` check: the number of Kubernetes objects that match a selector or a field value. */
import * as v from "valibot";
import { number, text } from "../fields.ts";
import { polledKind } from "../kind.ts";
import { lastErrorLine, namespaceFlag, valueAt, quoteArgument, formatValue } from "../kubectl.ts";
import { all, bad, type Verdict } from "../verdict.ts";

export const kind = polledKind({
  name: "objects",
  runs: "seldom",
  needs: ["kubernetes"],
  args: ({ host }) =>
    v.object({
      host,
      kind: text,
      namespace: v.optional(text),
      selector: v.optional(text),
      count: v.optional(number),
      "at-least": v.optional(number),
      path: v.optional(text),
      is: v.optional(text),
    }),
  // controllers and kubelets update objects
  lags: () => true,
  async evaluate(args, inspector): Promise<Verdict> {
    const { host, kind, path } = args;
    const namespace = args.namespace !== undefined ? namespaceFlag(args.namespace) : " -A";
    const selector = args.selector !== undefined ? ` -l ${quoteArgument(args.selector)}` : "";
    const answer = await inspector.run(host, `kubectl get ${quoteArgument(kind)}${namespace}${selector} -o json`);
    if (answer.status !== 0) return bad(`kubectl failed on ${host}: ${lastErrorLine(answer)}`);
    const items = (JSON.parse(answer.out) as { readonly items?: readonly unknown[] }).items ?? [];
    const counted = path !== undefined ? items.filter((one) => formatValue(valueAt(one, path)) === args.is) : items;
    const output = `found ${counted.length} ${kind}${path !== undefined ? ` with ${path} ${args.is}` : ""}`;
    return all(
      [
        args.count !== undefined && counted.length !== args.count
          ? bad(`${output}; there should be ${args.count}`)
          : undefined,
        args["at-least"] !== undefined && counted.length < args["at-least"]
          ? bad(`${output}; there should be at least ${args["at-least"]}`)
          : undefined,
      ],
      output,
    );
  },
});
