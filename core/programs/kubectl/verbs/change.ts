/** Verbs that modify existing objects: scale, patch and replace. */
import { isDeepStrictEqual } from "node:util";
import { flag, type KubectlCommand } from "../command.ts";
import { pathOf } from "../connection/discovery.ts";
import { isReason, KubectlError, StatusError, throwAll, withSource } from "../failures.ts";
import { isPlainObject, type Json, numberAt, textAt, withAt } from "../objects/json.ts";
import { eachOfFiles, selectedObjects } from "../objects/targets.ts";
import { DRY_RUN_FLAG, dryRunOf, OUTPUT_FLAGS, resultPrinter } from "../output/printer.ts";
import { deletedText, untilGone } from "./delete.ts";
import { ALL_FLAG, FILE_FLAGS, manager, RECORD_FLAG, SAVE_FLAG, SELECTOR_FLAG, VALIDATE_FLAG } from "./flags.ts";
import { recorded, saved } from "./last-applied.ts";
import { change, create, patch, patched, type PatchKind, validationOf, writeQuery } from "./write.ts";
import { decodeYaml } from "../../../base/platform/decode-yaml.ts";
import { parseObjectYaml } from "../../../kubernetes/server/objects/yaml-object.ts";
import { sendRaw } from "./raw.ts";

const scale: KubectlCommand = {
  name: "scale",
  use: "--replicas=COUNT (-f FILENAME | TYPE NAME)",
  short: "Set the number of replicas of a deployment or replica set",
  required: ["replicas"],
  flags: [
    ...FILE_FLAGS,
    SELECTOR_FLAG,
    ALL_FLAG,
    ...OUTPUT_FLAGS,
    DRY_RUN_FLAG,
    RECORD_FLAG,
    flag.int("replicas", -1, "the desired number of replicas"),
    flag.int("current-replicas", -1, "scale only if this is the current number of replicas"),
    flag.string("resource-version", "scale only if this is the current resource version"),
    flag.duration("timeout", "0s", "how long to wait"),
  ],
  run: async (session) => {
    const { flags } = session;
    const replicas = flags.int("replicas");
    if (replicas < 0)
      throw new KubectlError(`The --replicas=COUNT flag is required, and COUNT must be greater than or equal to 0`);
    const { infos, errors } = await selectedObjects(session);
    const print = resultPrinter(session);
    if (infos.length === 0 && errors.length === 0) throw new KubectlError("no objects passed to scale");
    for (const info of infos) {
      const [before, now] = [flags.int("current-replicas"), numberAt(info.object, "spec.replicas")];
      const [wanted, version] = [flags.string("resource-version"), textAt(info.object, "metadata.resourceVersion")];
      if (before >= 0 && before !== now) throw new KubectlError(`Expected replicas to be ${before}, was ${now}`);
      if (wanted !== "" && wanted !== version)
        throw new KubectlError(`Expected resource version to be ${wanted}, was ${version}`);
      // the preconditions must still hold at the time of the write
      const metadata = before >= 0 || wanted !== "" ? { resourceVersion: version } : {};
      if (dryRunOf(session) !== "client")
        await patch(session, info, "merge", { metadata, spec: { replicas } }, {}, "scale");
      await change(session, info, info.object);
      const showsNew = session.has("scalePrintsNewReplicas") && ["", "apps"].includes(info.mapping.group);
      print(info.mapping, showsNew ? withAt(info.object, ["spec", "replicas"], replicas) : info.object, "scaled");
    }
    throwAll(errors);
    return undefined;
  },
};

/** An object without the fields that every write changes. */
const bare = (object: Json): Json =>
  ["managedFields", "resourceVersion"].reduce((one, name) => withAt(one, ["metadata", name], undefined), object);

const patchVerb: KubectlCommand = {
  name: "patch",
  use: "(-f FILENAME | TYPE NAME) [-p PATCH|--patch-file FILE]",
  short: "Update fields of objects with a patch",
  flags: [
    ...FILE_FLAGS,
    ...OUTPUT_FLAGS,
    DRY_RUN_FLAG,
    manager("kubectl-patch"),
    RECORD_FLAG,
    flag.string("patch", "the patch, JSON or YAML", { shorthand: "p" }),
    flag.string("patch-file", "a file that contains the patch"),
    flag.string("type", "json, merge or strategic", { default: "strategic" }),
    flag.string("subresource", "status or scale"),
  ],
  run: async (session) => {
    const { flags } = session;
    const kind = flags.string("type");
    if (!["json", "merge", "strategic"].includes(kind))
      throw session.usage(`--type must be one of [json merge strategic], not ${JSON.stringify(kind)}`);
    const file = flags.string("patch-file");
    const text = file === "" ? flags.string("patch") : decodeYaml(session.read(file, "unable to read patch file: "));
    if (text === "")
      throw new KubectlError("must specify --patch or --patch-file containing the contents of the patch");
    let body: unknown;
    try {
      body = parseObjectYaml(text);
    } catch (error) {
      throw new KubectlError(
        `unable to parse ${JSON.stringify(text)}: yaml: ${(error as Error).message.split("\n")[0]!}`,
      );
    }
    const { infos, errors } = await selectedObjects(session);
    // this verb does not mention a dry run
    const print = resultPrinter(session, [], false);
    for (const info of infos) {
      const after =
        dryRunOf(session) === "client"
          ? patched(info.object, kind, body)
          : await patch(
              session,
              info,
              kind as PatchKind,
              isPlainObject(body) ? recorded(session, body) : body,
              {},
              flags.string("subresource"),
            );
      const same = isDeepStrictEqual(bare(after), bare(info.object));
      print(
        after["kind"] === "Scale"
          ? { ...info.mapping, group: "autoscaling", kind: "Scale", singular: "scale" }
          : info.mapping,
        after,
        same ? "patched (no change)" : "patched",
      );
    }
    throwAll(errors);
    return undefined;
  },
};

const replace: KubectlCommand = {
  name: "replace",
  use: "-f FILENAME",
  short: "Replace objects with the contents of files",
  flags: [
    ...FILE_FLAGS,
    ...OUTPUT_FLAGS,
    DRY_RUN_FLAG,
    VALIDATE_FLAG,
    SAVE_FLAG,
    manager("kubectl-replace"),
    flag.bool("force", "delete the object, then create it again"),
    flag.int("grace-period", -1, "seconds allowed for graceful termination"),
    flag.string("raw", "a raw URI to PUT the file to"),
  ],
  run: (session) => {
    const { flags, client } = session;
    if (flags.string("raw") !== "") return sendRaw(session, "PUT");
    const [force, grace] = [flags.bool("force"), flags.int("grace-period")];
    if (force && dryRunOf(session) !== "none") throw new KubectlError("--dry-run can not be used when --force is set");
    if (!force && grace >= 0) throw new KubectlError("--grace-period must have --force specified");
    const print = resultPrinter(session);
    const query = { ...writeQuery(session), fieldValidation: validationOf(session) };
    return eachOfFiles(session, "replace", async (info) => {
      const { mapping, namespace, name } = info;
      const [path, body] = [pathOf(mapping, namespace, name), saved(session, info.object)];
      try {
        if (!force)
          return print(
            mapping,
            dryRunOf(session) === "client" ? body : await client.send("PUT", path, { body, query }),
            "replaced",
          );
        await client.send("DELETE", path, {
          body: { propagationPolicy: "Background", ...(grace >= 0 && { gracePeriodSeconds: grace }) },
        });
        session.print(deletedText(session, info));
        await untilGone(session, info, Number.POSITIVE_INFINITY);
      } catch (error) {
        if (!force || !isReason(error, "NotFound"))
          throw error instanceof StatusError ? withSource("replacing", info.source, error) : error;
      }
      print(mapping, await create(session, mapping, namespace, body), "replaced");
    });
  },
};

export const changeCommands: readonly KubectlCommand[] = [scale, patchVerb, replace];
