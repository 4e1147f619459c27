/** The `objects` check: the number of Kubernetes objects that match a selector or a field value. */
import type { CheckKind } from "../kind.ts";
import { lastErrorLine, namespaceFlag, valueAt, quoteArgument, formatValue } from "../kubectl.ts";
import { all, bad, type Evaluate } from "../verdict.ts";

const evaluate: Evaluate = async (args, inspector) => {
  const [host, kind] = [args.text("host"), args.text("kind")];
  const namespace = args.has("namespace") ? namespaceFlag(args.text("namespace")) : " -A";
  const selector = args.has("selector") ? ` -l ${quoteArgument(args.text("selector"))}` : "";
  const answer = await inspector.run(host, `kubectl get ${quoteArgument(kind)}${namespace}${selector} -o json`);
  if (answer.status !== 0) return bad(`kubectl failed on ${host}: ${lastErrorLine(answer)}`);
  const items = (JSON.parse(answer.out) as { readonly items?: readonly unknown[] }).items ?? [];
  const counted = args.has("path")
    ? items.filter((one) => formatValue(valueAt(one, args.text("path"))) === args.text("is"))
    : items;
  const output = `found ${counted.length} ${kind}${args.has("path") ? ` with ${args.text("path")} ${args.text("is")}` : ""}`;
  return all(
    [
      args.has("count") && counted.length !== args.number("count")
        ? bad(`${output}; there should be ${args.number("count")}`)
        : undefined,
      args.has("at-least") && counted.length < args.number("at-least")
        ? bad(`${output}; there should be at least ${args.number("at-least")}`)
        : undefined,
    ],
    output,
  );
};

export const kind: CheckKind = {
  name: "objects",
  takes: {
    host: "host!",
    kind: "text!",
    namespace: "text",
    selector: "text",
    count: "number",
    "at-least": "number",
    path: "text",
    is: "text",
  },
  needs: "kubernetes",
  slow: true,
  // controllers and kubelets update objects
  lags: () => true,
  evaluate,
};
