/** `kubectl apply`: a three-way merge of the last applied, new and live configurations, or server-side apply. */
import { goJson } from "../../../kubernetes/schema/go-text.ts";
import { flag, type KubectlCommand } from "../command.ts";
import { pathOf } from "../connection/discovery.ts";
import { isReason, KubectlError, StatusError, throwAll, withSource } from "../failures.ts";
import type { Info } from "../objects/infos.ts";
import { type Json, type KubeObject, mapAt, withAt } from "../objects/json.ts";
import { eachOfFiles, selectedObjects } from "../objects/targets.ts";
import { DRY_RUN_FLAG, dryRunOf, OUTPUT_FLAGS, resultPrinter } from "../output/printer.ts";
import { yamlText } from "../../../kubernetes/schema/yaml-text.ts";
import type { Session } from "../session.ts";
import { ALL_FLAG, FILE_FLAGS, manager, RECORD_FLAG, SELECTOR_FLAG, VALIDATE_FLAG } from "./flags.ts";
import { annotated, LAST_APPLIED, recorded } from "./last-applied.ts";
import { threeWayPatch } from "./three-way-patch.ts";
import { create, patch, patched, validationOf } from "./write.ts";
import { jsonValue } from "../../../kubernetes/schema/json-text.ts";

function withoutNullAnnotations(object: KubeObject): KubeObject {
  const annotations = Object.entries(mapAt(object, "metadata.annotations")).map(([key, value]) => [key, value ?? ""]);
  return withAt(object, ["metadata", "annotations"], Object.fromEntries(annotations));
}

async function applyOne(
  session: Session,
  info: Info,
  print: (info: Info, object: Json, done: string) => void,
): Promise<void> {
  const { flags, client } = session;
  const path = pathOf(info.mapping, info.namespace, info.name);
  const dry = dryRunOf(session);
  if (flags.bool("server-side")) {
    const query = {
      force: flags.bool("force-conflicts") ? "true" : "false",
      fieldManager: flags.changed("field-manager") ? flags.string("field-manager") : "kubectl",
      fieldValidation: validationOf(session),
    };
    try {
      print(info, await patch(session, info, "apply", info.object, query), "serverside-applied");
    } catch (error) {
      if (!(error instanceof StatusError) || error.reason !== "Conflict") throw error;
      throw new KubectlError(
        `Apply failed with ${error.message.replace(/^Apply failed with /, "")}\nPlease review the fields above--they currently have other managers. Here\nare the ways you can resolve this warning:\n* If you intend to manage all of these fields, please re-run the apply\n  command with the \`--force-conflicts\` flag.\n* If you do not intend to manage all of the fields, please edit your\n  manifest to remove references to the fields that should keep their\n  current managers.\n* You may co-own fields by updating your manifest to match the existing\n  value; in this case, you'll become the manager if the other manager(s)\n  stop managing the field (remove it from their configuration).\nSee https://kubernetes.io/docs/reference/using-api/server-side-apply/#conflicts`,
      );
    }
    return;
  }
  const wanted = annotated(session.has("nullAnnotationIsEmpty") ? withoutNullAnnotations(info.object) : info.object);
  let live: KubeObject;
  try {
    live = await client.get<KubeObject>(path);
  } catch (error) {
    if (!isReason(error, "NotFound")) throw error;
    print(info, dry === "client" ? wanted : await create(session, info.mapping, info.namespace, wanted), "created");
    return;
  }
  const last = live.metadata.annotations?.[LAST_APPLIED];
  if (last === undefined) {
    session.warn(
      `Warning: resource ${info.mapping.plural}/${info.name} is missing the ${LAST_APPLIED} annotation which is required by kubectl apply. kubectl apply should only be used on resources created declaratively by either kubectl create --save-config or kubectl apply. The missing annotation will be patched automatically.\n`,
    );
  }
  const made = threeWayPatch(last === undefined ? {} : (jsonValue(last) as Json), wanted, live);
  if (Object.keys(made.patch).length === 0) print(info, live, "unchanged");
  else if (dry === "client")
    print(info, session.has("applyDryRunMerges") ? patched(live, made.kind, made.patch) : live, "configured");
  else
    print(
      info,
      await patch(session, info, made.kind, made.patch, { fieldValidation: validationOf(session) }),
      "configured",
    );
}

function run(session: Session): Promise<undefined> {
  const result = resultPrinter(session);
  return eachOfFiles(session, "apply", async (info) => {
    try {
      await applyOne(session, { ...info, object: recorded(session, info.object) }, (_, object, done) =>
        result(info.mapping, object, done),
      );
    } catch (error) {
      throw error instanceof StatusError
        ? withSource(error.status.code === 409 ? "applying patch for" : "creating", info.source, error)
        : error;
    }
  });
}

const viewLastApplied: KubectlCommand = {
  name: "view-last-applied",
  use: "(TYPE [NAME | -l label] | TYPE/NAME | -f FILENAME)",
  short: "Show the last applied configuration",
  flags: [
    ...FILE_FLAGS,
    SELECTOR_FLAG,
    ALL_FLAG,
    flag.string("output", "yaml or json", { shorthand: "o", default: "yaml" }),
  ],
  run: async (session) => {
    const { infos, errors } = await selectedObjects(session);
    throwAll(errors);
    for (const { name, object } of infos) {
      const last = object.metadata.annotations?.[LAST_APPLIED];
      if (last === undefined)
        throw new KubectlError(`no last-applied-configuration annotation found on resource: ${name}`);
      session.print(
        session.flags.string("output") === "json" ? `${goJson(jsonValue(last), "  ")}\n` : yamlText(jsonValue(last)),
      );
    }
    return undefined;
  },
};

export const apply: KubectlCommand = {
  name: "apply",
  use: "(-f FILENAME)",
  short: "Apply a configuration, creating objects that do not exist",
  examples: ["kubectl apply -f web.yaml", "kubectl apply -f - < web.yaml", "kubectl apply --server-side -f web.yaml"],
  flags: [
    ...FILE_FLAGS,
    ...OUTPUT_FLAGS,
    DRY_RUN_FLAG,
    manager("kubectl-client-side-apply"),
    flag.bool("server-side", "use server-side apply"),
    flag.bool("force-conflicts", "take ownership of conflicting fields from other managers"),
    SELECTOR_FLAG,
    VALIDATE_FLAG,
    RECORD_FLAG,
    flag.bool("overwrite", "resolve conflicts in favor of the applied configuration", { default: "true" }),
  ],
  run,
  commands: [viewLastApplied],
};
