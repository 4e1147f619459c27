/** The `object` check: the existence or a field of one Kubernetes object. */
import type { CheckKind } from "../kind.ts";
import { lastErrorLine, namespaceFlag, valueAt, quoteArgument, formatValue } from "../kubectl.ts";
import { all, bad, type Evaluate, good, short } from "../verdict.ts";

const evaluate: Evaluate = async (args, inspector) => {
  const [host, kind, name] = [args.text("host"), args.text("kind"), args.text("name")];
  const namespace = args.has("namespace") ? args.text("namespace") : undefined;
  const output = `${kind} ${namespace === undefined ? "" : `${namespace}/`}${name}`;
  const answer = await inspector.run(
    host,
    `kubectl get ${quoteArgument(kind)} ${quoteArgument(name)}${namespaceFlag(namespace)} -o json`,
  );
  const missing = answer.status !== 0 && /NotFound|not found/.test(answer.err);
  if (answer.status !== 0 && !missing) return bad(`kubectl failed on ${host}: ${lastErrorLine(answer)}`);
  if (args.flag("absent")) return missing ? good(`${output} does not exist`) : bad(`${output} still exists`);
  if (missing) return bad(`${output} does not exist`);
  if (!args.has("path")) return good(`${output} exists`);
  const found = formatValue(valueAt(JSON.parse(answer.out), args.text("path")));
  const where = `${args.text("path")} of ${output} is ${short(found)}`;
  return all(
    [
      args.has("is") && found !== args.text("is") ? bad(`${where}; it should be ${args.text("is")}`) : undefined,
      args.has("matches") && !args.pattern("matches").test(found)
        ? bad(`${where}, which is not what the task asks for`)
        : undefined,
    ],
    where,
  );
};

export const kind: CheckKind = {
  name: "object",
  takes: {
    host: "host!",
    kind: "text!",
    name: "text!",
    namespace: "text",
    absent: "boolean",
    path: "text",
    is: "text",
    matches: "pattern",
  },
  needs: "kubernetes",
  slow: true,
  // controllers and kubelets update objects
  lags: () => true,
  evaluate,
};
