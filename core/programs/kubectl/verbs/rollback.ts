/**
 * `kubectl rollout history|undo|pause|resume`. Earlier templates come from a Deployment's ReplicaSets, or from
 * ControllerRevisions for other workloads (polymorphichelpers).
 */
import { flag, type KubectlCommand } from "../command.ts";
import { objectName } from "../connection/discovery.ts";
import { Page } from "../describers/page.ts";
import { describeTemplate } from "../describers/pod.ts";
import { KubectlError, throwAll } from "../failures.ts";
import type { Info } from "../objects/infos.ts";
import { isPlainObject, type Json, type KubeObject, mapAt, mapsAt, numberAt, textAt, withAt } from "../objects/json.ts";
import { listAll, selectedObjects } from "../objects/targets.ts";
import { DRY_RUN_FLAG, dryRunOf, OUTPUT_FLAGS, resultPrinter } from "../output/printer.ts";
import type { Session } from "../session.ts";
import { FILE_FLAGS, SELECTOR_FLAG } from "./flags.ts";
import { LAST_APPLIED } from "./last-applied.ts";
import { patch } from "./write.ts";

const REVISION = "deployment.kubernetes.io/revision";
const CAUSE = "kubernetes.io/change-cause";

interface Revision {
  readonly number: number;
  readonly annotations: Readonly<Record<string, string>> | undefined;
  readonly template: Json;
}

/** Oldest first. */
async function revisionsOf(session: Session, { object, namespace, mapping }: Info): Promise<Revision[]> {
  const isDeployment = mapping.kind === "Deployment";
  if (!isDeployment && mapping.kind !== "StatefulSet" && mapping.kind !== "DaemonSet")
    throw new KubectlError(
      `no history viewer has been implemented for "${mapping.kind}${mapping.group === "" ? "" : `.${mapping.group}`}"`,
    );
  const keepers = await listAll(
    session,
    await session.discovery.resolve(isDeployment ? "replicasets.apps" : "controllerrevisions.apps"),
    namespace,
  );
  const revision = (keeper: KubeObject): Revision => {
    const { annotations } = keeper.metadata;
    if (!isDeployment)
      return {
        number: numberAt(keeper, "revision"),
        annotations,
        template: withAt(mapAt(keeper, "data.spec.template"), ["$patch"], undefined),
      };
    return { number: Number(annotations?.[REVISION] ?? 0), annotations, template: mapAt(keeper, "spec.template") };
  };
  return keepers
    .filter((keeper) =>
      mapsAt(keeper, "metadata.ownerReferences").some((owner) => owner["uid"] === object.metadata.uid),
    )
    .map(revision)
    .sort((a, b) => a.number - b.number);
}

async function rolling(session: Session): Promise<readonly Info[]> {
  if (session.args.length === 0 && session.flags.strings("filename").length === 0)
    throw new KubectlError("required resource not specified");
  const { infos, errors } = await selectedObjects(session, session.args, { namesNeeded: false });
  throwAll(errors);
  return infos;
}

const history: KubectlCommand = {
  name: "history",
  use: "(TYPE NAME | TYPE/NAME)",
  short: "Show the rollout history",
  flags: [...FILE_FLAGS, SELECTOR_FLAG, flag.int("revision", 0, "show the details of this revision")],
  run: async (session) => {
    for (const info of await rolling(session)) {
      const revisions = await revisionsOf(session, info);
      const one = session.flags.int("revision");
      if (revisions.length === 0) {
        session.print(
          `${objectName(info.mapping, info.name)} ${one > 0 ? `with revision #${one}` : ""}\nNo rollout history found.\n`,
        );
        continue;
      }
      if (one > 0) {
        const found = revisions.find(({ number }) => number === one);
        if (found === undefined) throw new KubectlError(`unable to find the specified revision`);
        const page = new Page(session);
        describeTemplate(page, found.template);
        session.print(`${objectName(info.mapping, info.name)} with revision #${one}\n${page.text}\n`);
        continue;
      }
      const rows = revisions.map(({ number, annotations }) => [String(number), annotations?.[CAUSE] ?? "<none>"]);
      const width = 10;
      session.print(
        `${objectName(info.mapping, info.name)} \n${[["REVISION", "CHANGE-CAUSE"], ...rows].map(([number, cause]) => `${number!.padEnd(width)}${cause!}\n`).join("")}\n`,
      );
    }
    return undefined;
  },
};

/** @param ofTools selects the annotations that kubectl and the controller manage, instead of all others */
const notes = (annotations: Revision["annotations"], ofTools: boolean): Json =>
  Object.fromEntries(
    Object.entries(annotations ?? {}).filter(
      ([name]) => (name === LAST_APPLIED || name.startsWith("deployment.kubernetes.io/")) === ofTools,
    ),
  );

const undo: KubectlCommand = {
  name: "undo",
  use: "(TYPE NAME | TYPE/NAME)",
  short: "Roll back to an earlier revision",
  flags: [
    ...FILE_FLAGS,
    SELECTOR_FLAG,
    DRY_RUN_FLAG,
    flag.int("to-revision", 0, "the revision to roll back to; 0 means the previous one"),
  ],
  run: async (session) => {
    for (const info of await rolling(session)) {
      if (info.object.metadata.annotations?.[LAST_APPLIED] !== undefined && session.has("undoWarnsAboutApply"))
        session.warn(
          `Warning: resource ${info.mapping.plural}/${info.name} was previously managed with 'kubectl apply'. Rolling back will not update the ${LAST_APPLIED} annotation, which may cause unexpected behavior on future 'kubectl apply' operations. Consider using 'kubectl apply' with your previous configuration file instead.\n`,
        );
      const to = session.flags.int("to-revision");
      const revisions = await revisionsOf(session, info);
      const found = to > 0 ? revisions.find(({ number }) => number === to) : revisions.at(-2);
      if (found === undefined)
        throw new KubectlError(
          to > 0
            ? `unable to find specified revision ${to} in history`
            : info.mapping.kind === "Deployment"
              ? `no rollout history found for deployment "${info.name}"`
              : "no last revision to roll back to",
        );
      const body = [
        {
          op: "replace",
          path: "/spec/template",
          value: withAt(found.template, ["metadata", "labels", "pod-template-hash"], undefined),
        },
        // restore that revision's change cause too
        ...(info.mapping.kind === "Deployment"
          ? [
              {
                op: "add",
                path: "/metadata/annotations",
                value: { ...notes(found.annotations, false), ...notes(info.object.metadata.annotations, true) },
              },
            ]
          : []),
      ];
      if (dryRunOf(session) === "client") {
        const page = new Page(session);
        describeTemplate(page, found.template);
        resultPrinter(session)(info.mapping, info.object, page.text);
        continue;
      }
      if (isPlainObject(info.object["spec"]) && info.object["spec"]["paused"] === true)
        throw new KubectlError(
          `cannot rollback a paused deployment; resume it first with 'kubectl rollout resume' and try again`,
        );
      const after = await patch(session, info, "json", body, { fieldManager: "kubectl-rollout" });
      const same = textAt(after, "metadata.generation") === textAt(info.object, "metadata.generation");
      resultPrinter(session)(
        info.mapping,
        after,
        same ? `skipped rollback (current template already matches revision ${found.number})` : "rolled back",
      );
    }
    return undefined;
  },
};

function paused(name: "pause" | "resume", done: string): KubectlCommand {
  const wanted = name === "pause";
  return {
    name,
    use: "RESOURCE",
    short: wanted ? "Pause a rollout" : "Resume a paused rollout",
    flags: [...FILE_FLAGS, SELECTOR_FLAG, ...OUTPUT_FLAGS],
    run: async (session) => {
      for (const info of await rolling(session)) {
        const there = mapAt(info.object, "spec")["paused"] === true;
        if (there === wanted)
          throw new KubectlError(
            `${info.mapping.plural}.${info.mapping.group} "${info.name}" is ${wanted ? "already paused" : "not paused"}`,
          );
        resultPrinter(session)(
          info.mapping,
          await patch(session, info, "strategic", { spec: { paused: wanted ? true : null } }),
          done,
        );
      }
      return undefined;
    },
  };
}

export const rollbackCommands: readonly KubectlCommand[] = [
  history,
  paused("pause", "paused"),
  paused("resume", "resumed"),
  undo,
];
