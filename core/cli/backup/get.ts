/** `quorum-lab backup get`. */
import { ReadProblems } from "../../backup/get/read-problems.ts";
import { UsageError } from "../arguments.ts";
import type { BackupCommand } from "./command.ts";
import { getKeys } from "./get-keys.ts";
import { getObjects } from "./get-objects.ts";
import { getOptions } from "./get-options.ts";

export const get: BackupCommand = {
  synopsis: "get FILE TYPE [NAME...] [-n NAMESPACE | -A] [-o yaml|json|name|wide]",
  help: `Print objects as kubectl get does. TYPE can also be a short name, a list (deploy,svc), all, or TYPE/NAME.
A TYPE that begins with / is a key prefix, as is any TYPE in a database without Kubernetes.
Exits with 1 if a NAME is not found, or if an object cannot be printed as YAML or JSON.
  -n, --namespace NAMESPACE   the namespace (default "default")
  -A, --all-namespaces        all namespaces
  -o, --output FORMAT         yaml, json (always a List), name or wide; yaml, json and --json show Secrets' values
  -l, --selector SELECTOR     only objects with these labels; --field-selector selects by fields
  --deleted                   the last state of what was deleted and is still in the history
  --revision N                read the backup as of an earlier revision
  --no-headers, --show-labels, --show-managed-fields   as in kubectl`,
  options: {
    namespace: { type: "string", short: "n" },
    "all-namespaces": { type: "boolean", short: "A" },
    output: { type: "string", short: "o" },
    selector: { type: "string", short: "l" },
    "field-selector": { type: "string" },
    deleted: { type: "boolean" },
    revision: { type: "string" },
    "no-headers": { type: "boolean" },
    "show-labels": { type: "boolean" },
    "show-managed-fields": { type: "boolean" },
  },
  async run(call) {
    const [file, ...args] = call.positionals;
    if (file === undefined || args[0] === undefined) throw new UsageError("get takes a FILE and a TYPE, such as pods");
    const options = getOptions(call);
    const backup = await call.open(file);
    if (options.scope.revision !== undefined) backup.objects.checkRevision(options.scope.revision);
    const problems = new ReadProblems();
    const byKey = args[0].startsWith("/") || backup.summary.prefixes.length === 0;
    let complete = true;
    if (byKey) await getKeys(call, backup, args, options, problems);
    else complete = await getObjects(call, backup, args, options, problems);
    for (const sentence of problems.sentences()) call.note(`warning: ${sentence}`);
    return complete ? 0 : 1;
  },
};
