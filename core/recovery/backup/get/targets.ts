/** Resolves kubectl's arguments: `TYPE[,TYPE...] [NAME...]`, `TYPE/NAME...`, and categories such as `all`. */
import type { Unavailable } from "../../findings/index.ts";
import { BackupError } from "../../etcd-files/index.ts";
import type { ObjectStore } from "../objects/object-store.ts";
import { backupType, type BackupType } from "./served-type.ts";

export interface Target {
  readonly type: BackupType;
  /** undefined: all its objects */
  readonly name: string | undefined;
}

/** The words of a command line, before any of them is looked up. */
export type TargetWords = readonly { readonly type: string; readonly name: string | undefined }[];

/** @returns what the arguments name, or what is wrong with them */
export function targetWords(args: readonly string[]): TargetWords | Unavailable {
  const [first = "", ...names] = args;
  if (first.includes("/")) {
    const parts = args.map((arg) => /^([^/,]+)\/([^/]+)$/.exec(arg));
    if (parts.includes(null)) return { unavailable: "if one argument has the form TYPE/NAME, all must have it" };
    return parts.map((part) => ({ type: part![1]!, name: part![2]! }));
  }
  if (names.some((name) => name.includes("/"))) return { unavailable: "give either TYPE NAME or TYPE/NAME, not both" };
  const types = [...new Set(first.split(","))].filter((type) => type !== "");
  if (types.length === 0) return { unavailable: "TYPE is empty" };
  return types.flatMap((type) => (names.length === 0 ? [undefined] : names).map((name) => ({ type, name })));
}

/** @throws BackupError for a type that the backup does not know */
export function resolveTargets(objects: ObjectStore, words: TargetWords): Target[] {
  const targets = words.flatMap(({ type: text, name }) => typesNamed(objects, text).map((type) => ({ type, name })));
  const byIdentity = targets.map((one) => [`${one.type.resource.name} ${one.type.version} ${one.name}`, one] as const);
  return [...new Map(byIdentity).values()];
}

function typesNamed(objects: ObjectStore, text: string): BackupType[] {
  const resource = objects.findResource(text);
  if (resource !== undefined) {
    const version = text.split(".")[1];
    const named = resource.apiVersions.find((one) => one.split("/").at(-1) === version);
    return [backupType(resource, named)];
  }
  const category = objects.resources().filter(({ categories }) => categories.includes(text));
  if (category.length > 0) return category.map((one) => backupType(one));
  const stem = text.toLowerCase().split(".")[0]!.slice(0, 5);
  const similar = objects.storedResources.filter((name) => stem !== "" && name.includes(stem)).slice(0, 5);
  const hint = similar.length === 0 ? "" : `. It has ${similar.join(", ")}`;
  throw new BackupError("not-found", `the backup has no resource type "${text}"${hint}`);
}
