/** `kubectl apply`: the three-way merge of what was applied last, what is written and what lives, or the server's own apply. */
import { flag, type KubectlCommand } from "../command.ts";
import { pathOf } from "../connection/discovery.ts";
import { isReason, KubectlError, StatusError, throwAll, withSource } from "../failures.ts";
import { ensureNamespace, type Info } from "../objects/infos.ts";
import { goJson, type Json, type KubeObject, sorted, textOf, withAt } from "../objects/json.ts";
import { readManifests } from "../objects/manifests.ts";
import { DRY_RUN_FLAG, dryRunOf, OUTPUT_FLAGS, resultPrinter } from "../output/printer.ts";
import type { Session } from "../session.ts";
import { FILE_FLAGS, manager } from "./flags.ts";
import { threeWayPatch } from "./three-way-patch.ts";
import { create, patch } from "./write.ts";

export const LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration";

/** The object with itself, as it is written, in its annotation. */
function annotated(object: KubeObject): KubeObject {
  const annotations = { ...(object.metadata.annotations ?? {}) };
  delete annotations[LAST_APPLIED];
  const plain = withAt(object, ["metadata", "annotations"], annotations);
  return withAt(plain, ["metadata", "annotations"], { ...annotations, [LAST_APPLIED]: `${goJson(sorted(plain))}\n` });
}

async function applyOne(session: Session, info: Info, print: (info: Info, object: Json, done: string) => void): Promise<void> {
  const { flags, client } = session;
  const path = pathOf(info.mapping, info.namespace, info.name);
  const dry = dryRunOf(session);
  if (flags.bool("server-side")) {
    const query = {
      force: flags.bool("force-conflicts") ? "true" : "false",
      fieldManager: flags.changed("field-manager") ? flags.string("field-manager") : "kubectl",
      fieldValidation: "Strict",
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
  const wanted = annotated(info.object);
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
  const made = threeWayPatch(last === undefined ? {} : (JSON.parse(last) as Json), wanted, live);
  if (Object.keys(made.patch).length === 0) print(info, live, "unchanged");
  else print(info, dry === "client" ? live : await patch(session, info, made.kind, made.patch, { fieldValidation: "Strict" }), "configured");
}

async function run(session: Session): Promise<undefined> {
  const filenames = session.flags.strings("filename");
  if (filenames.length === 0) throw new KubectlError("must specify one of -f and -k");
  const result = resultPrinter(session);
  const errors: unknown[] = [];
  for (const manifest of await readManifests(session, filenames, session.flags.bool("recursive"), true)) {
    try {
      const info = await ensureNamespace(session, manifest);
      await applyOne(session, info, (_, object, done) => result(info.mapping, object, done));
      if (info.mapping.kind === "CustomResourceDefinition") session.discovery.forget();
    } catch (error) {
      if (!(error instanceof StatusError || error instanceof KubectlError)) throw error;
      errors.push(
        error instanceof StatusError ? withSource(textOf(error.status.code) === "409" ? "applying patch for" : "creating", manifest.source, error) : error,
      );
    }
  }
  throwAll(errors);
  return undefined;
}

export const apply: KubectlCommand = {
  name: "apply",
  use: "(-f FILENAME)",
  short: "Make objects be as files say, whether they are there or not",
  examples: ["kubectl apply -f web.yaml", "kubectl apply -f - < web.yaml", "kubectl apply --server-side -f web.yaml"],
  flags: [
    ...FILE_FLAGS,
    ...OUTPUT_FLAGS,
    DRY_RUN_FLAG,
    manager("kubectl-client-side-apply"),
    flag.bool("server-side", "let the server merge"),
    flag.bool("force-conflicts", "take fields from other managers"),
    flag.string("validate", "strict, warn or ignore", { default: "strict" }),
    flag.bool("overwrite", "resolve conflicts in favour of what is written", { default: "true" }),
  ],
  run,
};
