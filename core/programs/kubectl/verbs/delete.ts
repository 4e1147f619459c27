/** `kubectl delete`: deletes objects and waits until they are gone. */
import { setTimeout as pause } from "node:timers/promises";
import { flag, type KubectlCommand } from "../command.ts";
import { pathOf, qualified } from "../connection/discovery.ts";
import { isReason, KubectlError, throwAll, withSource } from "../failures.ts";
import type { Info } from "../objects/infos.ts";
import { textAt } from "../objects/json.ts";
import { selectedObjects } from "../objects/targets.ts";
import { DRY_RUN_FLAG, dryRunOf, dryRunSuffix } from "../output/printer.ts";
import type { Session } from "../session.ts";
import { ALL_FLAG, ALL_NAMESPACES_FLAG, FIELD_SELECTOR_FLAG, FILE_FLAGS, SELECTOR_FLAG } from "./flags.ts";
import { sendRaw } from "./raw.ts";
import { writeQuery } from "./write.ts";

const LOOK_MS = 200;

export async function untilGone(
  session: Session,
  { mapping, namespace, name, object }: Info,
  deadline: number,
  late = `timed out waiting for the condition on ${mapping.plural}/${name}`,
): Promise<void> {
  for (;;) {
    try {
      const there = await session.client.get(pathOf(mapping, namespace, name));
      const uid = textAt(object, "metadata.uid");
      if (uid !== "" && textAt(there, "metadata.uid") !== uid) return;
    } catch (error) {
      if (isReason(error, "NotFound")) return;
      throw error;
    }
    if (Date.now() > deadline) throw new KubectlError(late);
    await pause(LOOK_MS, undefined, { signal: session.io.signal });
  }
}

export function deletedText(
  session: Session,
  { mapping, namespace, name }: Pick<Info, "mapping" | "namespace" | "name">,
  how = "",
): string {
  const kind = qualified(mapping, mapping.kind.toLowerCase());
  const from = mapping.namespaced && session.has("deletedFromNamespace") ? ` from ${namespace} namespace` : "";
  return session.flags.string("output") === "name"
    ? `${kind}/${name}\n`
    : `${kind} "${name}" ${how}deleted${from}${dryRunSuffix(session)}\n`;
}

async function run(session: Session): Promise<undefined> {
  const { flags, client } = session;
  if (flags.string("raw") !== "") return sendRaw(session, "DELETE");
  const force = flags.bool("force");
  let grace = flags.bool("now") ? 1 : flags.int("grace-period");
  if (force && grace < 0) grace = 0;
  // immediate deletion requires --force
  if (!force && grace === 0) grace = 1;
  const cascade = flags.string("cascade");
  const policy = {
    background: "Background",
    foreground: "Foreground",
    orphan: "Orphan",
    true: "Background",
    false: "Orphan",
  }[cascade];
  if (policy === undefined)
    throw new KubectlError(`invalid cascade value (${cascade}). Must be "background", "foreground", or "orphan"`);
  const dry = dryRunOf(session);
  const ignore = flags.bool("ignore-not-found") || flags.bool("all");
  const { infos, errors } = await selectedObjects(session, session.args, { live: false, ignoreNotFound: ignore });
  if (force && grace === 0)
    session.warn(
      "Warning: Immediate deletion does not wait for confirmation that the running resource has been terminated. The resource may continue to run on the cluster indefinitely.\n",
    );
  const deleted: Info[] = [];
  for (const info of infos) {
    try {
      const body = {
        kind: "DeleteOptions",
        apiVersion: "v1",
        propagationPolicy: policy,
        ...(grace >= 0 ? { gracePeriodSeconds: grace } : {}),
      };
      if (dry !== "client")
        await client.send("DELETE", pathOf(info.mapping, info.namespace, info.name), {
          body,
          query: writeQuery(session),
        });
      session.print(deletedText(session, info, force && grace === 0 ? "force " : ""));
      deleted.push(info);
    } catch (error) {
      if (!(error instanceof Error) || error.name !== "StatusError") throw error;
      if (!(ignore && isReason(error, "NotFound")))
        errors.push(info.source === "" ? error : withSource("deleting", info.source, error));
    }
  }
  if (infos.length === 0 && errors.length === 0 && !flags.bool("ignore-not-found"))
    session.print("No resources found\n");
  if (flags.bool("wait") && dry === "none" && !force) {
    const wait = flags.durationMs("timeout");
    for (const info of deleted) await untilGone(session, info, wait > 0 ? Date.now() + wait : Number.POSITIVE_INFINITY);
  }
  throwAll(errors);
  return undefined;
}

export const remove: KubectlCommand = {
  name: "delete",
  use: "([-f FILENAME] | TYPE [(NAME | -l label | --all)])",
  short: "Delete objects by file, name or label selector",
  flags: [
    ...FILE_FLAGS,
    SELECTOR_FLAG,
    ALL_FLAG,
    ALL_NAMESPACES_FLAG,
    DRY_RUN_FLAG,
    flag.string("cascade", "background, orphan or foreground: how dependents are deleted", {
      default: "background",
    }),
    FIELD_SELECTOR_FLAG,
    flag.bool("force", "remove the object immediately, without waiting for the kubelet"),
    flag.int("grace-period", -1, "seconds allowed for graceful termination"),
    flag.bool("ignore-not-found", "treat a missing object as success"),
    flag.bool("now", "use a grace period of one second"),
    flag.string("output", "name", { shorthand: "o" }),
    flag.string("raw", "a raw URI to DELETE, with the file as the body"),
    flag.duration("timeout", "0s", "how long to wait; 0 means no timeout"),
    flag.bool("wait", "wait until the object is deleted", { default: "true" }),
  ],
  run,
};
