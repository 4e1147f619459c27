/** `kubectl rollout status|restart`. */
import { flag, type KubectlCommand } from "../command.ts";
import { qualified } from "../connection/discovery.ts";
import { KubectlError, throwAll } from "../failures.ts";
import { at, type Json, mapAt, mapsAt, numberAt, textAt } from "../objects/json.ts";
import { selectedObjects } from "../objects/targets.ts";
import { OUTPUT_FLAGS, resultPrinter } from "../output/printer.ts";
import { FILE_FLAGS, SELECTOR_FLAG } from "./flags.ts";
import { rollbackCommands } from "./rollback.ts";
import { until } from "./wait.ts";
import { patch } from "./write.ts";

/** The message of `rollout status`, and whether the rollout is finished (polymorphichelpers/rollout_status.go). */
interface Progress {
  readonly text: string;
  readonly done: boolean;
}

function deploymentStatus(object: Json, name: string, revision: number): Progress {
  const running = Number(mapAt(object, "metadata.annotations")["deployment.kubernetes.io/revision"] ?? 0);
  if (revision > 0 && revision !== running)
    throw new KubectlError(`desired revision (${revision}) is different from the running revision (${running})`);
  const [wanted, updated, replicas, available] = [
    numberAt(object, "spec.replicas", 1),
    numberAt(object, "status.updatedReplicas"),
    numberAt(object, "status.replicas"),
    numberAt(object, "status.availableReplicas"),
  ];
  if (numberAt(object, "metadata.generation") > numberAt(object, "status.observedGeneration"))
    return { text: "Waiting for deployment spec update to be observed...\n", done: false };
  if (
    mapsAt(object, "status.conditions").some(
      (one) => one["type"] === "Progressing" && one["reason"] === "ProgressDeadlineExceeded",
    )
  )
    throw new KubectlError(`deployment "${name}" exceeded its progress deadline`);
  const waiting = `Waiting for deployment "${name}" rollout to finish: `;
  if (updated < wanted)
    return { text: `${waiting}${updated} out of ${wanted} new replicas have been updated...\n`, done: false };
  if (replicas > updated)
    return { text: `${waiting}${replicas - updated} old replicas are pending termination...\n`, done: false };
  if (available < updated)
    return { text: `${waiting}${available} of ${updated} updated replicas are available...\n`, done: false };
  return { text: `deployment "${name}" successfully rolled out\n`, done: true };
}

function mustRoll(object: Json): void {
  if (textAt(object, "spec.updateStrategy.type") !== "RollingUpdate")
    throw new KubectlError("rollout status is only available for RollingUpdate strategy type");
}

function daemonSetStatus(object: Json, name: string): Progress {
  mustRoll(object);
  const [wanted, updated, available] = [
    numberAt(object, "status.desiredNumberScheduled"),
    numberAt(object, "status.updatedNumberScheduled"),
    numberAt(object, "status.numberAvailable"),
  ];
  if (numberAt(object, "metadata.generation") > numberAt(object, "status.observedGeneration"))
    return { text: "Waiting for daemon set spec update to be observed...\n", done: false };
  const waiting = `Waiting for daemon set "${name}" rollout to finish: `;
  if (updated < wanted)
    return { text: `${waiting}${updated} out of ${wanted} new pods have been updated...\n`, done: false };
  if (available < wanted)
    return { text: `${waiting}${available} of ${wanted} updated pods are available...\n`, done: false };
  return { text: `daemon set "${name}" successfully rolled out\n`, done: true };
}

function statefulSetStatus(object: Json): Progress {
  mustRoll(object);
  const [wanted, ready, updated] = [
    numberAt(object, "spec.replicas", 1),
    numberAt(object, "status.readyReplicas"),
    numberAt(object, "status.updatedReplicas"),
  ];
  const observed = numberAt(object, "status.observedGeneration");
  if (observed === 0 || numberAt(object, "metadata.generation") > observed)
    return { text: "Waiting for statefulset spec update to be observed...\n", done: false };
  if (ready < wanted) return { text: `Waiting for ${wanted - ready} pods to be ready...\n`, done: false };
  if (at(object, "spec.updateStrategy.rollingUpdate") === undefined) {
    const [current, next] = [textAt(object, "status.currentRevision"), textAt(object, "status.updateRevision")];
    if (current !== next)
      return {
        text: `waiting for statefulset rolling update to complete ${updated} pods at revision ${next}...\n`,
        done: false,
      };
    return {
      text: `statefulset rolling update complete ${numberAt(object, "status.currentReplicas")} pods at revision ${current}...\n`,
      done: true,
    };
  }
  const moving = wanted - numberAt(object, "spec.updateStrategy.rollingUpdate.partition");
  if (updated < moving)
    return {
      text: `Waiting for partitioned roll out to finish: ${updated} out of ${moving} new pods have been updated...\n`,
      done: false,
    };
  return { text: `partitioned roll out complete: ${updated} new pods have been updated...\n`, done: true };
}

const STATUS: Readonly<Record<string, (object: Json, name: string, revision: number) => Progress>> = {
  Deployment: deploymentStatus,
  DaemonSet: daemonSetStatus,
  StatefulSet: statefulSetStatus,
};

export const rollout: KubectlCommand = {
  name: "rollout",
  use: "SUBCOMMAND",
  short: "Manage the rollout of a workload",
  commands: [
    ...rollbackCommands,
    {
      name: "status",
      use: "(TYPE NAME | TYPE/NAME)",
      short: "Show the status of a rollout",
      flags: [
        ...FILE_FLAGS,
        SELECTOR_FLAG,
        flag.bool("watch", "watch until the rollout is done", { shorthand: "w", default: "true" }),
        flag.duration("timeout", "0s", "how long to wait"),
        flag.int("revision", 0, "show the status of this revision"),
      ],
      run: async (session) => {
        if (session.args.length === 0 && session.flags.strings("filename").length === 0)
          throw new KubectlError("required resource not specified");
        const { infos, errors } = await selectedObjects(session, session.args, { namesNeeded: false });
        throwAll(errors);
        if (infos.length === 0) session.warn(`No resources found in ${session.namespace} namespace.\n`);
        for (const info of infos) {
          const look = STATUS[info.mapping.kind];
          if (look === undefined)
            throw new KubectlError(`no status viewer has been implemented for ${info.mapping.kind}`);
          await until(session, info, session.flags.durationMs("timeout"), (object) => {
            if (object === undefined) throw new KubectlError("object has been deleted");
            const { text, done } = look(object, info.name, session.flags.int("revision"));
            session.print(text);
            return done || !session.flags.bool("watch");
          });
        }
        return undefined;
      },
    },
    {
      name: "restart",
      use: "RESOURCE",
      short: "Restart all pods of a deployment, daemon set or stateful set, as if its template had changed",
      flags: [...FILE_FLAGS, SELECTOR_FLAG, ...OUTPUT_FLAGS],
      run: async (session) => {
        if (session.args.length === 0 && session.flags.strings("filename").length === 0)
          throw new KubectlError("required resource not specified");
        const { infos, errors } = await selectedObjects(session, session.args, { namesNeeded: false });
        const print = resultPrinter(session);
        const now = new Date().toISOString().replace(/\.\d+Z$/, "Z");
        for (const info of infos) {
          if (!["Deployment", "DaemonSet", "StatefulSet"].includes(info.mapping.kind))
            throw new KubectlError(`${qualified(info.mapping)} "${info.name}" restarting is not supported`);
          if (at(info.object, "spec.paused") === true)
            throw new KubectlError(
              `${qualified(info.mapping)} "${info.name}" can't restart paused deployment (run rollout resume first)`,
            );
          const after = await patch(
            session,
            info,
            "strategic",
            { spec: { template: { metadata: { annotations: { "kubectl.kubernetes.io/restartedAt": now } } } } },
            { fieldManager: "kubectl-rollout" },
          );
          print(info.mapping, after, "restarted");
        }
        throwAll(errors);
        return undefined;
      },
    },
  ],
};
