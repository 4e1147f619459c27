/**
 * Copies a kustomization and every file that it references. kubectl reads a rewritten one, which has only the fields
 * listed here and references only other copies. It would download a URL, clone a repository with git, and start Helm or
 * a plugin.
 */
import { posix } from "node:path";
import { parseDocument } from "yaml";
import { decodeYaml } from "../../../base/platform/decode-yaml.ts";
import { yamlValue } from "../../../base/platform/yaml-value.ts";
import { CannotDelegateError, type CopiedFiles, storable } from "./files.ts";

/** The built-in kubectl cannot build a kustomization instead, so the user is told the reason. */
export class KustomizationError extends CannotDelegateError {}

const FILE_NAMES = ["kustomization.yaml", "kustomization.yml", "Kustomization"];
const DEPTH_MAX = 32;
const MIB_MAX = 1;
/** Names that kustomize treats as a URL or a repository, even if a directory has that name. */
const REMOTE = /^(?:[a-z][a-z0-9+.-]*:[/:]|[a-z][a-z0-9-]*@[^/]*[:/]|github\.com[:/])/i;

/** A kustomization file, and the directories of those that include it, with its own last. */
interface Place {
  readonly file: string;
  readonly directories: readonly string[];
  readonly files: CopiedFiles;
  readonly copied: Set<string>;
}

/** Checks the value of a field, and copies the files that it names. @returns the value for kubectl */
type Rule = (value: unknown, field: string, place: Place) => unknown;

function refuse({ file }: Place, reason: string): never {
  throw new CannotDelegateError(`${file}: ${reason}`);
}

const data: Rule = (value) => value;
const dataFields = (names: string): Record<string, Rule> =>
  Object.fromEntries(names.split(/\s+/).map((name) => [name, data]));

const listOf =
  (rule: Rule): Rule =>
  (value, field, place) =>
    Array.isArray(value) ? value.map((one) => rule(one, field, place)) : refuse(place, `${field} must be a list`);

/** Go matches a field's name in any case, so only the exact names pass. */
const mappingOf =
  (rules: Readonly<Record<string, Rule>>): Rule =>
  (value, field, place) => {
    if (typeof value !== "object" || value === null || Array.isArray(value))
      refuse(place, `${field || "a kustomization"} must be a mapping`);
    const entries = Object.entries(value).map(([key, inner]: [string, unknown]) => {
      const name = field === "" ? key : `${field}.${key}`;
      if (!Object.hasOwn(rules, key)) refuse(place, `the field ${name} is not known`);
      return [key, inner === null || inner === "" ? inner : rules[key]!(inner, name, place)];
    });
    return Object.fromEntries(entries) as unknown;
  };

const starts =
  (what: string): Rule =>
  (value, field, place) =>
    Array.isArray(value) && value.length === 0 ? value : refuse(place, `${field} names ${what}`);

function reference(value: unknown, field: string, place: Place, mayBeDirectory: boolean): string {
  if (typeof value !== "string") refuse(place, `${field} must name a file`);
  if (REMOTE.test(value)) refuse(place, `${field} names a URL or a repository, ${value}`);
  const directory = place.directories.at(-1)!;
  const path = posix.resolve(directory, value);
  const kind = place.files.kindOf(path);
  if (kind === "file") place.files.add(path, place.files.read(path));
  else if (kind === undefined) refuse(place, `${field} names ${value}, which does not exist on this host`);
  else if (!mayBeDirectory) refuse(place, `${field} names ${value}, which is a directory`);
  else if (posix.isAbsolute(value)) refuse(place, `${field} names the directory ${value} by an absolute path`);
  else if (place.directories.includes(path)) refuse(place, `${field} names ${value}, which forms a cycle`);
  else copyDirectory(path, place);
  // With this prefix, no name can be taken for a URL or a repository.
  return `./${storable(posix.relative(directory, path))}`;
}

const file: Rule = (value, field, place) => reference(value, field, place, false);
const fileOrDirectory: Rule = (value, field, place) => reference(value, field, place, true);

/** `[key=]path` */
const source: Rule = (value, field, place) => {
  const [, key = "", name = value] = (typeof value === "string" && /^([^=]*=)(.*)$/s.exec(value)) || [];
  return `${key as string}${reference(name, field, place, false)}`;
};

/** A patch or the name of one. kustomize opens what it cannot parse as a patch, so a patch is put into a file. */
const patchOrFile: Rule = (value, field, place) => {
  if (typeof value !== "string" || !/\n|^\s*\{/.test(value)) return file(value, field, place);
  const name = `./inline-patch-${place.files.contents.size}`;
  place.files.add(posix.resolve(place.directories.at(-1)!, name), Buffer.from(value));
  return name;
};

const patches = listOf(mappingOf({ ...dataFields("options patch target"), path: file }));
const generators = listOf(
  mappingOf({
    ...dataFields("behavior literals name namespace options type"),
    env: file,
    envs: listOf(file),
    files: listOf(source),
  }),
);

const kustomization = mappingOf({
  ...dataFields(
    `apiVersion buildMetadata commonAnnotations commonLabels generatorOptions images imageTags kind labels metadata
    namePrefix namespace nameSuffix replicas sortOptions vars`,
  ),
  bases: listOf(fileOrDirectory),
  components: listOf(fileOrDirectory),
  resources: listOf(fileOrDirectory),
  configurations: listOf(file),
  crds: listOf(file),
  openapi: mappingOf({ path: file, version: data }),
  configMapGenerator: generators,
  secretGenerator: generators,
  patches,
  patchesJson6902: patches,
  patchesStrategicMerge: listOf(patchOrFile),
  replacements: listOf(mappingOf({ ...dataFields("source sourceValue targets"), path: file })),
  generators: starts("a plugin"),
  transformers: starts("a plugin"),
  validators: starts("a plugin"),
  helmChartInflationGenerator: starts("a Helm chart"),
  helmCharts: starts("a Helm chart"),
  helmGlobals: starts("a Helm chart"),
});

function parse(place: Place): unknown {
  const bytes = place.files.read(place.file);
  if (bytes.length > MIB_MAX * 2 ** 20) refuse(place, `it is larger than ${MIB_MAX} MiB`);
  try {
    const document = parseDocument(decodeYaml(bytes), { merge: true, uniqueKeys: false, logLevel: "error" });
    const problem = document.errors.find(({ code }) => code !== "MULTIPLE_DOCS");
    if (problem !== undefined) throw problem;
    // Through JSON, so that what is checked is what is written, whichever tags the YAML has.
    return JSON.parse(JSON.stringify(yamlValue(document, (message) => new Error(message)) ?? {}));
  } catch (error) {
    return refuse(place, (error as Error).message.split("\n")[0]!.replace(/:$/, ""));
  }
}

function copyDirectory(directory: string, { files, copied, directories }: Omit<Place, "file">): void {
  if (copied.has(directory)) return;
  copied.add(directory);
  if (directories.length >= DEPTH_MAX)
    throw new CannotDelegateError(`${directory}: kustomizations are nested more than ${DEPTH_MAX} deep`);
  const found = FILE_NAMES.map((name) => posix.join(directory, name)).filter((path) => files.kindOf(path) === "file");
  if (found.length === 0) throw new CannotDelegateError(`${directory} has no ${FILE_NAMES[0]}`);
  for (const path of found) {
    const place = { file: path, directories: [...directories, directory], files, copied };
    files.add(path, Buffer.from(JSON.stringify(kustomization(parse(place), "", place))));
  }
}

/** @param name a directory, as typed @returns the path of its copy @throws KustomizationError */
export function copyKustomization(name: string, files: CopiedFiles): string {
  try {
    if (REMOTE.test(name)) throw new CannotDelegateError(`${name} is a URL or a repository`);
    return files.named(name, (path) => copyDirectory(path, { files, copied: new Set(), directories: [] }));
  } catch (error) {
    throw error instanceof CannotDelegateError ? new KustomizationError(error.message) : error;
  }
}
