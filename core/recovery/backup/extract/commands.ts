/** Joins the documents of an export, and writes the commands that apply the file. */
import { quote } from "../../../base/text/shell-quote.ts";
import type { ExtractReport } from "../../../contract/backups.ts";
import { argument } from "../../findings/index.ts";
import type { ObjectEntry } from "../objects/object-store.ts";
import { DEFINITIONS } from "../objects/resources.ts";
import { fieldManagersCommand } from "./field-managers.ts";
import { undoCommand } from "./undo.ts";

export const DEFAULT_FILE = "export.yaml";
const END_OF_DEFINITIONS = "#end-of-definitions";

export interface ExportedDocument {
  readonly entry: ObjectEntry;
  readonly yaml: string;
  readonly hasFieldManagers: boolean;
  readonly hasUndo: boolean;
  /** for the annotation of client-side apply */
  readonly isTooLarge: boolean;
  /** a volume that may still be reserved for the deleted claim */
  readonly mayBeReleased: boolean;
}

/** @param documents in the order in which to apply them @param path where the YAML will be saved */
export function assemble(
  documents: readonly ExportedDocument[],
  path: string,
): Pick<ExtractReport, "yaml" | "commands"> {
  if (documents.length === 0) return { yaml: "", commands: [] };
  const file = argument(path);
  // Like client-side apply, it must overwrite an object that still exists.
  const apply = `kubectl apply${documents.some(({ isTooLarge }) => isTooLarge) ? " --server-side --force-conflicts" : ""} -f`;
  const resources = new Set(documents.map(({ entry }) => entry.resource));
  const definitions = documents.filter(({ entry }) => entry.resource === DEFINITIONS && resources.has(entry.name));
  const texts = documents.map((one) => (one === definitions.at(-1) ? `${one.yaml}${END_OF_DEFINITIONS}\n` : one.yaml));
  const commands = [
    ...definitionCommands(definitions, apply, file),
    ...(documents.some(({ hasUndo }) => hasUndo) ? [undoCommand(file)] : []),
    // kubectl reads the value of -f as CSV.
    `${apply} ${/[,"]/.test(path) ? "- < " : ""}${file}`,
    ...(documents.some(({ hasFieldManagers }) => hasFieldManagers) ? [fieldManagersCommand(file)] : []),
    ...documents.filter(({ mayBeReleased }) => mayBeReleased).map(({ entry }) => rebindCommand(entry.name)),
  ];
  return { yaml: texts.join("---\n"), commands };
}

/** No order of documents avoids these: `kubectl apply` resolves all kinds before it sends the first object. */
function definitionCommands(definitions: readonly ExportedDocument[], apply: string, file: string): string[] {
  if (definitions.length === 0) return [];
  const names = definitions.map(({ entry }) => nameArgument(entry.name));
  return [
    `sed ${quote(`/^${END_OF_DEFINITIONS}/q`)} ${file} | ${apply} -`,
    // A wait for a condition fails while the conditions are null. The update that accepts the names sets the first ones.
    ...names.map(
      (name) => `kubectl wait --for=jsonpath='{.status.acceptedNames.plural}'=${name.split(".")[0]!} crd ${name}`,
    ),
    `kubectl wait --for=condition=established crd ${names.join(" ")}`,
  ];
}

function rebindCommand(volume: string): string {
  const name = nameArgument(volume);
  return (
    `[ "$(kubectl get pv ${name} -o 'jsonpath={.status.phase}')" != Released ] || ` +
    `kubectl patch pv ${name} -p '{"spec":{"claimRef":{"uid":null,"resourceVersion":null}}}'`
  );
}

/** The user pastes the command, so it repeats no name that the API server would not accept. */
function nameArgument(name: string): string {
  return /^[a-z\d][a-z\d.-]*$/.test(name) ? name : "NAME";
}
