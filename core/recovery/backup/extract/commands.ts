/** Joins the documents of an export, and writes the commands that apply the file. */
import { quote } from "../../../base/text/shell-quote.ts";
import type { ExtractReport } from "../../../contract/backups.ts";
import { argument } from "../../findings/index.ts";
import type { ObjectEntry } from "../objects/object-store.ts";
import { DEFINITIONS } from "../objects/resources.ts";
import { fieldManagersCommand } from "./field-managers.ts";
import { lastAppliedCommand } from "./last-applied.ts";
import { undoCommand } from "./undo.ts";

export const DEFAULT_FILE = "export.yaml";
/** Begins a document that is not for `kubectl apply`, and is followed by its number and TYPE/NAME. */
const IF_MISSING = "#if-missing ";
const WITHOUT_DEPENDENCIES = `/^${IF_MISSING}/,/^---/d`;
const END_OF_DEFINITIONS = "#end-of-definitions";
const CLAIM = "{.spec.claimRef.namespace}/{.spec.claimRef.name}";

export interface ExportedDocument {
  readonly entry: ObjectEntry;
  readonly yaml: string;
  /** It is created only if the cluster lacks it. Such an object is cluster-scoped. */
  readonly isDependency: boolean;
  readonly hasFieldManagers: boolean;
  readonly hasUndo: boolean;
  readonly hasLastApplied: boolean;
  /** for the annotation of client-side apply */
  readonly isTooLarge: boolean;
  /** Of a selected volume: it is changed only while it belongs to this claim, NAMESPACE/NAME, or to none, "/". */
  readonly onlyWhileOf: string | undefined;
  /** of a volume that may still be reserved for its deleted claim: NAMESPACE/NAME */
  readonly releasedFrom: string | undefined;
}

/** @param documents in the order in which to apply them, dependencies first @param path where the YAML will be saved */
export function assemble(
  documents: readonly ExportedDocument[],
  path: string,
): Pick<ExtractReport, "yaml" | "commands"> {
  if (documents.length === 0) return { yaml: "", commands: [] };
  const file = argument(path);
  const dependencies = documents.filter(({ isDependency }) => isDependency);
  const applied = documents.slice(dependencies.length);
  // Like client-side apply, it must overwrite an object that still exists.
  const apply = `kubectl apply${applied.some(({ isTooLarge }) => isTooLarge) ? " --server-side --force-conflicts" : ""} -f`;
  const resources = new Set(documents.map(({ entry }) => entry.resource));
  const definitions = documents.filter(({ entry }) => entry.resource === DEFINITIONS && resources.has(entry.name));
  const lastDefinition = definitions.at(-1);
  const texts = documents.map((one, index) =>
    [
      one.isDependency ? `${IF_MISSING}${index + 1} ${one.entry.resource}/${nameArgument(one.entry.name)}\n` : "",
      one.yaml,
      one === lastDefinition ? `${END_OF_DEFINITIONS}\n` : "",
    ].join(""),
  );
  const applyPart = (...ends: string[]): string => {
    const scripts = [...(dependencies.length > 0 ? [WITHOUT_DEPENDENCIES] : []), ...ends];
    if (scripts.length > 0) return `sed ${quote(scripts.join(";"))} ${file} | ${apply} -`;
    // kubectl reads the value of -f as CSV.
    return `${apply} ${/[,"]/.test(path) ? "- < " : ""}${file}`;
  };
  const commands = [
    ...(dependencies.length > 0 ? [dependencyCommand(file)] : []),
    ...dependencies.flatMap((one, index) => (one.onlyWhileOf === undefined ? [] : volumeCommand(one, index + 1, file))),
    ...(lastDefinition?.isDependency === false ? [applyPart(`/^${END_OF_DEFINITIONS}/q`)] : []),
    ...waitCommands(definitions.map(({ entry }) => nameArgument(entry.name))),
    ...(applied.some(({ hasUndo }) => hasUndo) ? [undoCommand(file)] : []),
    ...(applied.length > 0 ? [applyPart()] : []),
    ...(applied.some(({ hasLastApplied }) => hasLastApplied) ? [lastAppliedCommand(file)] : []),
    ...(applied.some(({ hasFieldManagers }) => hasFieldManagers) ? [fieldManagersCommand(file)] : []),
    ...documents.flatMap(({ entry, releasedFrom }) =>
      releasedFrom === undefined ? [] : rebindCommand(entry.name, releasedFrom),
    ),
  ];
  return { yaml: texts.join("---\n"), commands };
}

/**
 * For a runbook, which is written before the export of a namespace exists.
 * @param file a shell word @returns `apply` fails until a new definition is served
 */
export function commandsForAnyExport(file: string): { before: string[]; apply: string; after: string[] } {
  return {
    before: [dependencyCommand(file)],
    apply: `sed ${quote(WITHOUT_DEPENDENCIES)} ${file} | kubectl apply -f -`,
    after: [lastAppliedCommand(file), fieldManagersCommand(file)],
  };
}

/** `kubectl create` never changes an object that exists, whatever has happened to that object since the backup. */
function dependencyCommand(file: string): string {
  return (
    `sed -n 's/^${IF_MISSING}//p' ${file} | while read -r n object; do ` +
    `[ -n "$(kubectl get --ignore-not-found -o name "$object")" ] || ` +
    `sed -n "/^${IF_MISSING}$n /,/^---/p" ${file} | kubectl create -f -; done`
  );
}

function volumeCommand({ entry, onlyWhileOf }: ExportedDocument, number: number, file: string): string {
  const name = nameArgument(entry.name);
  return (
    `[ "$(kubectl get pv ${name} -o 'jsonpath=${CLAIM}')" != ${claimArgument(onlyWhileOf!)} ] || ` +
    `sed -n '/^${IF_MISSING}${number} /,/^---/p' ${file} | kubectl patch pv ${name} --type=merge --patch-file /dev/stdin`
  );
}

/** No order of documents avoids these: `kubectl apply` resolves all kinds before it sends the first object. */
function waitCommands(definitions: readonly string[]): string[] {
  if (definitions.length === 0) return [];
  return [
    // A wait for a condition fails while the conditions are null. The update that accepts the names sets the first ones.
    ...definitions.map(
      (name) => `kubectl wait --for=jsonpath='{.status.acceptedNames.plural}'=${name.split(".")[0]!} crd ${name}`,
    ),
    `kubectl wait --for=condition=established crd ${definitions.join(" ")}`,
  ];
}

/** A volume that another claim has released since is not touched. */
function rebindCommand(volume: string, claim: string): string {
  const name = nameArgument(volume);
  return (
    `[ "$(kubectl get pv ${name} -o 'jsonpath={.status.phase}/${CLAIM}')" != Released/${claimArgument(claim)} ] || ` +
    `kubectl patch pv ${name} -p '{"spec":{"claimRef":{"uid":null,"resourceVersion":null}}}'`
  );
}

const claimArgument = (claim: string): string => (claim === "/" ? claim : claim.split("/").map(nameArgument).join("/"));

/** The user pastes the command, so it repeats no name that the API server would not accept. */
function nameArgument(name: string): string {
  return /^[a-z\d][a-z\d.-]*$/.test(name) ? name : "NAME";
}
