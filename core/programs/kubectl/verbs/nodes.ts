/** Verbs that keep pods off nodes: cordon, uncordon, taint. */
import { flag, type KubectlCommand } from "../command.ts";
import { KubectlError, throwAll } from "../failures.ts";
import type { Info } from "../objects/infos.ts";
import { at, filled, type Json, mapsAt, withAt } from "../objects/json.ts";
import { selectedObjects } from "../objects/targets.ts";
import { DRY_RUN_FLAG, OUTPUT_FLAGS, resultPrinter } from "../output/printer.ts";
import type { Session } from "../session.ts";
import { ALL_FLAG, manager, SELECTOR_FLAG } from "./flags.ts";
import { change } from "./write.ts";

/** Cordons or uncordons the selected nodes. @returns those nodes */
export async function cordon(session: Session, wanted: boolean): Promise<readonly Info[]> {
  const { args, flags, command } = session;
  if (args.length === 0 && !flags.changed("selector"))
    throw session.usage(`USAGE: ${command.split(" ")[1]!} NODE [flags]`);
  if (args.length > 0 && flags.changed("selector"))
    throw session.usage("cannot specify both a node name and a --selector option");
  const { infos, errors } = await selectedObjects(session, [
    "nodes",
    ...args.map((arg) => arg.replace(/^nodes?\//, "")),
  ]);
  throwAll(errors);
  const print = resultPrinter(session);
  for (const info of infos) {
    const isSo = (at(info.object, "spec.unschedulable") === true) === wanted;
    if (!isSo) await change(session, info, withAt(info.object, ["spec", "unschedulable"], wanted || undefined));
    print(info.mapping, info.object, `${isSo ? "already " : ""}${wanted ? "" : "un"}cordoned`);
  }
  return infos;
}

function cordonVerb(name: string, short: string): KubectlCommand {
  return {
    name,
    use: "NODE",
    short,
    flags: [DRY_RUN_FLAG, SELECTOR_FLAG],
    run: (session) => cordon(session, name === "cordon").then(() => undefined),
  };
}

interface TaintChange {
  readonly word: string;
  readonly taint: Json;
  readonly removes: boolean;
}

/** Parses key=value:Effect or key:Effect; with a trailing dash, key or key:Effect. */
function taintChange(session: Session, word: string): TaintChange {
  const [, key = "", value = "", effect, minus] = /^([^=:]*?)(?:=([^:]*?))?(?::(\w*))?(-?)$/.exec(word) ?? [];
  if (key === "" || (effect === undefined && (minus === "" || value !== "")))
    throw session.usage(`invalid taint spec: ${word}`);
  if (effect !== undefined && !["NoSchedule", "PreferNoSchedule", "NoExecute"].includes(effect))
    throw session.usage(`invalid taint effect: ${effect}, unsupported taint effect`);
  return { word, taint: filled({ key, value, effect }), removes: minus === "-" };
}

const taint: KubectlCommand = {
  name: "taint",
  use: "NODE NAME KEY_1=VAL_1:TAINT_EFFECT_1 ...",
  short: "Update the taints of nodes",
  flags: [
    ALL_FLAG,
    SELECTOR_FLAG,
    ...OUTPUT_FLAGS,
    DRY_RUN_FLAG,
    manager("kubectl-taint"),
    flag.bool("overwrite", "overwrite existing taints"),
  ],
  run: async (session) => {
    const words = session.args.filter((arg) => !/[:=]|-$/.test(arg));
    const changes = session.args.filter((arg) => !words.includes(arg)).map((word) => taintChange(session, word));
    const type = words[0]?.split("/")[0];
    if (type === undefined) throw new KubectlError("one or more resources must be specified as <resource> <name>");
    if (changes.length === 0) throw new KubectlError("at least one taint update is required");
    if (!/^no(des?)?$/i.test(type))
      throw new KubectlError(`invalid resource type ${type}, only node types are supported`);
    const overwrite = session.flags.bool("overwrite");
    const added = changes.filter(({ removes }) => !removes).map((one) => one.taint);
    const done =
      overwrite || (added.length > 0 && added.length < changes.length)
        ? "modified"
        : added.length > 0
          ? "tainted"
          : "untainted";
    const { infos, errors } = await selectedObjects(session, words);
    const print = resultPrinter(session);
    for (const info of infos) {
      let kept = mapsAt(info.object, "spec.taints");
      for (const {
        word,
        taint: { key, effect },
        removes,
      } of changes) {
        const others = kept.filter((one) => one["key"] !== key || (effect !== undefined && one["effect"] !== effect));
        if (removes && others.length === kept.length)
          errors.push(new KubectlError(`taint "${word.slice(0, -1)}" not found`));
        if (!removes && !overwrite && others.length < kept.length)
          throw new KubectlError(
            `node ${info.name} already has ${String(key)} taint(s) with same effect(s) and --overwrite is false`,
          );
        kept = others;
      }
      const taints = [...added, ...kept];
      const after = await change(
        session,
        info,
        withAt(info.object, ["spec", "taints"], taints.length === 0 ? undefined : taints),
      );
      if (after !== undefined || overwrite) print(info.mapping, after ?? info.object, done);
    }
    throwAll(errors);
    return undefined;
  },
};

export const nodeCommands: readonly KubectlCommand[] = [
  cordonVerb("cordon", "Mark a node as unschedulable"),
  cordonVerb("uncordon", "Mark a node as schedulable"),
  taint,
];
