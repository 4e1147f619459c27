/** `kubectl wait`. */
import { setTimeout as pause } from "node:timers/promises";
import { flag, type KubectlCommand } from "../command.ts";
import { pathOf } from "../connection/discovery.ts";
import { isReason, KubectlError, throwAll } from "../failures.ts";
import type { Info } from "../objects/infos.ts";
import { type Json, mapsAt, textAt } from "../objects/json.ts";
import { selectedObjects } from "../objects/targets.ts";
import { JsonPath, relaxed } from "../output/jsonpath.ts";
import { OUTPUT_FLAGS, resultPrinter } from "../output/printer.ts";
import type { Session } from "../session.ts";
import { ALL_FLAG, ALL_NAMESPACES_FLAG, FIELD_SELECTOR_FLAG, FILE_FLAGS, SELECTOR_FLAG } from "./flags.ts";

const LOOK_MS = 500;

/**
 * Calls `done` with the object and each update until it returns true; `undefined` means deleted. @throws KubectlError
 * on timeout
 */
export async function until(
  session: Session,
  info: Info,
  timeoutMs: number,
  done: (object: Json | undefined) => boolean,
): Promise<void> {
  const { client } = session;
  const { mapping, namespace, name } = info;
  let there: Json;
  try {
    there = await client.get(pathOf(mapping, namespace, name));
  } catch (error) {
    if (!isReason(error, "NotFound") || !done(undefined)) throw error;
    return;
  }
  if (done(there)) return;
  const query: Record<string, string | undefined> = {
    watch: "true",
    fieldSelector: `metadata.name=${name}`,
    resourceVersion: textAt(there, "metadata.resourceVersion"),
    timeoutSeconds: timeoutMs > 0 ? String(Math.max(1, Math.ceil(timeoutMs / 1000))) : undefined,
  };
  for await (const event of client.watch(pathOf(mapping, namespace), { query })) {
    if (event.type === "ERROR") throw new KubectlError(textAt(event.object, "message"));
    if (event.type !== "BOOKMARK" && done(event.type === "DELETED" ? undefined : event.object)) return;
  }
  throw new KubectlError(`timed out waiting for the condition on ${mapping.plural}/${name}`);
}

/** @param wanted the value of a `--for` @returns whether an object meets it; `undefined` means deleted */
function conditionOf(wanted: string): (object: Json | undefined) => boolean {
  if (wanted === "create" || wanted === "delete") return (object) => (object === undefined) === (wanted === "delete");
  const [, type, status = "true"] = /^condition=([^=]+)(?:=(.+))?$/.exec(wanted) ?? [];
  if (type !== undefined)
    return (object) => {
      const found = mapsAt(object, "status.conditions").find(
        (one) => textAt(one, "type").toLowerCase() === type.toLowerCase(),
      );
      return textAt(found, "status").toLowerCase() === status.toLowerCase();
    };
  const [, path, value] = /^jsonpath=(\{.*?\}|[^=]+)(?:=(.+))?$/s.exec(wanted) ?? [];
  if (path === undefined) throw new KubectlError(`unrecognized condition: ${JSON.stringify(wanted)}`);
  const template = new JsonPath(relaxed(path));
  return (object) => {
    const values = object === undefined ? [] : template.find(object);
    return values.length > 0 && (value === undefined || values.map(String).join(" ") === value);
  };
}

export const wait: KubectlCommand = {
  name: "wait",
  use: "([-f FILENAME] | resource.group/resource.name) --for=(create|delete|condition=NAME[=VALUE]|jsonpath='{PATH}'=VALUE)",
  short: "Wait for a condition on objects",
  flags: [
    ...FILE_FLAGS,
    SELECTOR_FLAG,
    FIELD_SELECTOR_FLAG,
    ALL_FLAG,
    ALL_NAMESPACES_FLAG,
    flag.strings("for", "the condition to wait for", { whole: true }),
    flag.duration("timeout", "30s", "how long to wait"),
    ...OUTPUT_FLAGS,
  ],
  run: async (session) => {
    const given = session.flags.strings("for");
    const wanted = session.has("waitForAllConditions") ? given : [given.at(-1) ?? ""];
    if (wanted.length === 0) throw new KubectlError("unrecognized condition: []");
    const conditions = wanted.map(conditionOf);
    const [forCreation, forDeletion] = [wanted.includes("create"), wanted.includes("delete")];
    const timeoutMs = session.flags.durationMs("timeout");
    const deadline = Date.now() + timeoutMs;
    const look = (): ReturnType<typeof selectedObjects> =>
      selectedObjects(session, session.args, { ignoreNotFound: forCreation || forDeletion });
    let { infos, errors } = await look();
    while (forCreation && infos.length === 0 && errors.length === 0) {
      if (Date.now() >= deadline) throw new KubectlError("timed out waiting for the condition");
      await pause(LOOK_MS, undefined, { signal: session.io.signal });
      ({ infos, errors } = await look());
    }
    throwAll(errors);
    if (infos.length === 0 && !forDeletion) throw new KubectlError("no matching resources found");
    const print = resultPrinter(session);
    for (const info of infos)
      for (const met of conditions) {
        // a timeout of 0 checks once here, but means no limit in `rollout status`
        if (timeoutMs === 0 && !met(info.object))
          throw new KubectlError(`condition not met for ${info.mapping.plural}/${info.name}`);
        await until(session, info, timeoutMs, met);
        print(info.mapping, info.object, "condition met");
      }
    return undefined;
  },
};
