/** The commands that apply an export. The file has them in comments, so that they travel with it. */
import type { ObjectEntry } from "../objects/object-store.ts";
import { DEFINITIONS } from "../objects/resources.ts";
import { commentLoop, FILE } from "./comment.ts";
import { fieldManagersCommand } from "./field-managers.ts";
import { lastAppliedCommand } from "./last-applied.ts";
import { undoCommand } from "./undo.ts";

export const DEFAULT_FILE = "export.yaml";
export const RUN = "#run ";
/** Is followed by TYPE/NAME, a space, and the object in JSON. */
export const IF_MISSING = "#create-if-missing ";
export const END_OF_DEFINITIONS = "#end-of-definitions";
const CLAIM = "{.spec.claimRef.namespace}/{.spec.claimRef.name}";

const PREAMBLE = [
  // Git Bash runs Windows' kubectl, which has no /dev/stdin.
  'case $(uname -s) in MINGW*|MSYS*|CYGWIN*) echo "Nothing was changed. On Windows, run this in WSL." >&2; exit 1;; esac',
  "failed=0",
];

export interface ExportedDocument {
  readonly entry: ObjectEntry;
  /** YAML with its comments; of a dependency, one line of JSON */
  readonly text: string;
  /** It is in a comment, and is created only if the cluster lacks it. Such an object is cluster-scoped. */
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

/** Runs the commands of the file. Without them, it reaches its own `exit`. @param file a shell word */
export function applyCommand(file: string): string {
  return `sh -c 'eval "$(sed -n "s/^${RUN}//p" ${FILE})"; exit 1' ${file}`;
}

/** The definitions whose objects are in the file too. */
export function usedDefinitions(documents: readonly ExportedDocument[]): ExportedDocument[] {
  const resources = new Set(documents.map(({ entry }) => entry.resource));
  return documents.filter(({ entry }) => entry.resource === DEFINITIONS && resources.has(entry.name));
}

/** As `kubectl apply` does, the script goes on after a failure, and then exits with 1. */
export function scriptOf(documents: readonly ExportedDocument[]): string[] {
  const applied = documents.filter(({ isDependency }) => !isDependency);
  // A user's kuberc can make every apply server-side. KUBERC=off would also drop its policy for credential plugins.
  const isServerSide = applied.some(({ isTooLarge }) => isTooLarge);
  // Either kind must overwrite an object that still exists. kubectl would read a file's name as CSV.
  const apply = `kubectl apply --server-side=${isServerSide} --force-conflicts=${isServerSide} -f -`;
  const definitions = usedDefinitions(documents);
  const commands = [
    ...(applied.length < documents.length ? [dependencyCommand()] : []),
    ...documents.flatMap(({ entry, onlyWhileOf }) =>
      onlyWhileOf === undefined ? [] : volumeCommand(entry.name, onlyWhileOf),
    ),
    ...(definitions.at(-1)?.isDependency === false ? [`sed '/^${END_OF_DEFINITIONS}/q' ${FILE} | ${apply}`] : []),
    ...waitCommands(definitions.map(({ entry }) => nameArgument(entry.name))),
    ...(applied.some(({ hasUndo }) => hasUndo) ? [undoCommand()] : []),
    ...(applied.length > 0 ? [`${apply} < ${FILE}`] : []),
    ...(applied.some(({ hasLastApplied }) => hasLastApplied) ? [lastAppliedCommand()] : []),
    ...(applied.some(({ hasFieldManagers }) => hasFieldManagers) ? [fieldManagersCommand()] : []),
    ...documents.flatMap(({ entry, releasedFrom }) =>
      releasedFrom === undefined ? [] : rebindCommand(entry.name, releasedFrom),
    ),
  ];
  return [...PREAMBLE, ...commands.map((command) => `${command} || failed=1`), "exit $failed"];
}

/** `kubectl create` never changes an object that exists, whatever has happened to that object since the backup. */
function dependencyCommand(): string {
  return commentLoop(
    IF_MISSING,
    "read -r name object",
    `[ -n "$(kubectl get --ignore-not-found -o name "$name")" ] || printf %s "$object" | kubectl create -f -`,
  );
}

function volumeCommand(volume: string, claim: string): string {
  const name = nameArgument(volume);
  return (
    `[ "$(kubectl get pv ${name} -o 'jsonpath=${CLAIM}')" != ${claimArgument(claim)} ] || ` +
    `sed -n 's|^${IF_MISSING}persistentvolumes/${name.replaceAll(".", "\\.")} ||p' ${FILE} | ` +
    `kubectl patch pv ${name} --type=merge --patch-file /dev/stdin`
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

/** A shell runs the command, so it repeats no name that the API server would not accept. */
export function nameArgument(name: string): string {
  return /^[a-z\d][a-z\d.-]*$/.test(name) ? name : "NAME";
}
