/** `kubectl label` and `kubectl annotate`. */
import { jsonMerge } from "../../../kubernetes/schema/json-patches.ts";
import { flag, type KubectlCommand } from "../command.ts";
import { KubectlError, throwAll } from "../failures.ts";
import { filled, withAt } from "../objects/json.ts";
import { selectedObjects } from "../objects/targets.ts";
import { DRY_RUN_FLAG, dryRunOf, OUTPUT_FLAGS, resultPrinter } from "../output/printer.ts";
import type { Session } from "../session.ts";
import {
  ALL_FLAG,
  ALL_NAMESPACES_FLAG,
  FIELD_SELECTOR_FLAG,
  FILE_FLAGS,
  manager,
  RECORD_FLAG,
  SELECTOR_FLAG,
} from "./flags.ts";
import { recorded } from "./last-applied.ts";
import { patch } from "./write.ts";

/** @param changes those that had an effect; null removes a label */
function labelResult(session: Session, changes: readonly (readonly [string, string | null])[]): string {
  const removed = changes.filter(([, value]) => value === null).length;
  if (removed === changes.length) return removed === 0 ? "not labeled" : "unlabeled";
  return removed > 0 && session.has("labelsModified") ? "modified" : "labeled";
}

function verb(name: "label" | "annotate", field: "labels" | "annotations"): KubectlCommand {
  const run = async (session: Session): Promise<undefined> => {
    const { flags, args } = session;
    const changes = new Map<string, string | null>();
    const words: string[] = [];
    for (const arg of args) {
      const set = /^([^=]+)=(.*)$/s.exec(arg);
      if (set === null && !/.-$/.test(arg)) {
        words.push(arg);
        continue;
      }
      const [key, value] = set === null ? [arg.slice(0, -1), null] : [set[1]!, set[2]!];
      if (changes.has(key) && (changes.get(key) === null) !== (value === null))
        throw new KubectlError(
          name === "label"
            ? "can not both modify and remove a label in the same command"
            : `can not both modify and remove the following annotation(s) in the same command: ${key}`,
        );
      changes.set(key, value);
    }
    const filenames = flags.strings("filename");
    if (words.length === 0 && filenames.length === 0)
      throw new KubectlError("one or more resources must be specified as <resource> <name> or <resource>/<name>");
    const list = flags.bool("list");
    if (list && flags.changed("output")) throw new KubectlError("--list and --output may not be specified together");
    if (changes.size === 0 && !list)
      throw new KubectlError(`at least one ${name === "label" ? "label" : "annotation"} update is required`);
    const { infos, errors } = await selectedObjects(session, words);
    const print = resultPrinter(session);
    const dry = dryRunOf(session);
    for (const info of infos) {
      const there = info.object.metadata[field] ?? {};
      if (list) {
        for (const [key, value] of Object.entries(there).sort()) session.print(`${key}=${value}\n`);
        continue;
      }
      const taken = [...changes].find(
        ([key, value]) => value !== null && Object.hasOwn(there, key) && there[key] !== value,
      );
      if (taken !== undefined && !flags.bool("overwrite")) {
        errors.push(
          new KubectlError(
            name === "label"
              ? `'${taken[0]}' already has a value (${there[taken[0]]!}), and --overwrite is false`
              : `--overwrite is false but found the following declared annotation(s): '${taken[0]}' already has a value (${there[taken[0]]!})`,
          ),
        );
        continue;
      }
      for (const [key, value] of changes)
        if (name === "label" && value === null && !Object.hasOwn(there, key))
          session.print(`label "${key}" not found.\n`);
      const effective = [...changes].filter(([key, value]) =>
        value === null ? Object.hasOwn(there, key) : there[key] !== value,
      );
      const object =
        effective.length === 0 || dry === "client"
          ? withAt(info.object, ["metadata", field], jsonMerge(there, Object.fromEntries(effective)))
          : await patch(
              session,
              info,
              "merge",
              recorded(session, {
                metadata: filled({
                  [field]: Object.fromEntries(effective),
                  resourceVersion: flags.string("resource-version"),
                }),
              }),
            );
      print(info.mapping, object, name === "annotate" ? "annotated" : labelResult(session, effective));
    }
    throwAll(errors);
    return undefined;
  };
  return {
    name,
    use: "[--overwrite] (-f FILENAME | TYPE NAME) KEY_1=VAL_1 ... KEY_N=VAL_N",
    short: `Update the ${field} of objects`,
    flags: [
      ...FILE_FLAGS,
      SELECTOR_FLAG,
      ALL_FLAG,
      ALL_NAMESPACES_FLAG,
      ...OUTPUT_FLAGS,
      DRY_RUN_FLAG,
      manager(`kubectl-${name}`),
      flag.bool("overwrite", "overwrite existing values"),
      FIELD_SELECTOR_FLAG,
      RECORD_FLAG,
      flag.string("resource-version", "update only if this is the current resource version"),
      flag.bool("list", "only list the current values"),
    ],
    run,
  };
}

export const metadataCommands: readonly KubectlCommand[] = [verb("label", "labels"), verb("annotate", "annotations")];
