/** The write requests that verbs send: create, patch by content type, and their dry-run options. */
import { jsonMerge, jsonPatch } from "../../../kubernetes/schema/json-patches.ts";
import { strategicMerge } from "../../../kubernetes/schema/strategic-merge.ts";
import { type Mapping, pathOf } from "../connection/discovery.ts";
import { KubectlError } from "../failures.ts";
import type { Info } from "../objects/infos.ts";
import { type Json, type KubeObject, textAt } from "../objects/json.ts";
import { dryRunOf } from "../output/printer.ts";
import type { Session } from "../session.ts";
import { recorded } from "./last-applied.ts";
import { threeWayPatch } from "./three-way-patch.ts";

export type PatchKind = "json" | "merge" | "strategic" | "apply";
const CONTENT: Readonly<Record<PatchKind, string>> = {
  json: "application/json-patch+json",
  merge: "application/merge-patch+json",
  strategic: "application/strategic-merge-patch+json",
  apply: "application/apply-patch+yaml",
};

export function writeQuery(session: Session): Record<string, string | undefined> {
  return {
    fieldManager: session.flags.has("field-manager") ? session.flags.string("field-manager") : undefined,
    dryRun: dryRunOf(session) === "server" ? "All" : undefined,
  };
}

const VALIDATION: Readonly<Record<string, string>> = {
  strict: "Strict",
  true: "Strict",
  warn: "Warn",
  ignore: "Ignore",
  false: "Ignore",
};

/** The fieldValidation mode, which tells the server how to handle unknown fields. */
export function validationOf({ flags }: Session): string {
  const asked = flags.has("validate") ? flags.string("validate") : "strict";
  if (!Object.hasOwn(VALIDATION, asked))
    throw new KubectlError(
      `invalid - validate option "${asked}"; must be one of: strict (or true), warn, ignore (or false)`,
    );
  return VALIDATION[asked]!;
}

/** Patches an object to match `wanted`; a client-side dry run sends nothing. @returns undefined if nothing differs */
export async function change(session: Session, info: Info, wanted: KubeObject): Promise<KubeObject | undefined> {
  const made = threeWayPatch(info.object, recorded(session, wanted), info.object);
  if (Object.keys(made.patch).length === 0) return undefined;
  return dryRunOf(session) === "client" ? wanted : patch(session, info, made.kind, made.patch);
}

export function patch(
  session: Session,
  { mapping, namespace, name }: Pick<Info, "mapping" | "namespace" | "name">,
  kind: PatchKind,
  body: unknown,
  more: Record<string, string | undefined> = {},
  subresource = "",
): Promise<KubeObject> {
  return session.client.send<KubeObject>("PATCH", pathOf(mapping, namespace, name, subresource), {
    body,
    contentType: CONTENT[kind],
    query: { ...writeQuery(session), ...more },
  });
}

export function create(
  session: Session,
  mapping: Mapping,
  namespace: string,
  object: unknown,
  more: Record<string, string | undefined> = {},
): Promise<KubeObject> {
  return session.client.send<KubeObject>("POST", pathOf(mapping, namespace), {
    body: object,
    query: { ...writeQuery(session), fieldValidation: validationOf(session), ...more },
  });
}

/** Applies the patch locally, as the server would. */
export function patched(object: Json, kind: string, body: unknown): Json {
  try {
    if (kind === "strategic")
      return strategicMerge(
        { apiVersion: textAt(object, "apiVersion"), kind: textAt(object, "kind") },
        object,
        body as Json,
      );
    return (kind === "json" ? jsonPatch(object, body as unknown[]) : jsonMerge(object, body)) as Json;
  } catch (error) {
    throw new KubectlError((error as Error).message);
  }
}
