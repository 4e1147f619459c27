/** Tab completion for kubectl: verbs, flags, resource types and names. The last two come from the server. */
import { commandNames, flagNames } from "./command.ts";
import { root } from "./root.ts";

/** Verbs whose first argument is a resource type, followed by names. */
const OF_OBJECTS = new Set([
  "get",
  "describe",
  "edit",
  "delete",
  "label",
  "annotate",
  "scale",
  "patch",
  "expose",
  "taint",
  "status",
  "restart",
  "undo",
  "history",
  "pause",
  "resume",
  "image",
]);
const OF_NODES = new Set(["cordon", "uncordon", "drain"]);

/**
 * @param positional the arguments without flags @param ask runs kubectl and returns its output, or "" on failure
 * @returns undefined to complete file names
 */
export async function kubectlCompletions(
  positional: readonly string[],
  args: readonly string[],
  typed: string,
  ask: (argv: readonly string[]) => Promise<string>,
): Promise<readonly string[] | undefined> {
  if (typed.startsWith("-")) return flagNames(root, positional);
  const namespaceAt = args.findIndex((arg) => arg === "-n" || arg === "--namespace");
  const place = namespaceAt >= 0 && args[namespaceAt + 1] !== undefined ? ["-n", args[namespaceAt + 1]!] : [];
  const names = async (type: string): Promise<string[]> =>
    (await ask(["kubectl", "get", type, ...place, "-o", "jsonpath={.items[*].metadata.name}"]))
      .split(" ")
      .filter((name) => name !== "");
  if (namespaceAt >= 0 && namespaceAt === args.length - 1) return names("namespaces");
  // the value of -n is not a positional argument
  const words = place.length === 0 ? positional : positional.filter((word) => word !== place[1]);
  const below = commandNames(root, words);
  if (words.length === 0) return [...below, "help"];
  const verb =
    words.findLast((word) => OF_OBJECTS.has(word) || OF_NODES.has(word) || word === "logs" || word === "explain") ?? "";
  const after = words.slice(words.indexOf(verb) + 1);
  if (verb === "logs") return after.length === 0 ? names("pods") : [];
  if (OF_NODES.has(verb)) return names("nodes");
  if (OF_OBJECTS.has(verb) || verb === "explain") {
    if (after.length > 0) return verb === "explain" ? [] : names(after[0]!);
    const slash = typed.indexOf("/");
    if (slash > 0) return (await names(typed.slice(0, slash))).map((name) => `${typed.slice(0, slash)}/${name}`);
    return (await ask(["kubectl", "api-resources", "--no-headers"]))
      .split("\n")
      .map((line) => line.split(/\s+/)[0]!)
      .filter((word) => word !== "");
  }
  return below.length > 0 ? below : undefined;
}
