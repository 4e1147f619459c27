/**
 * The classes that the user has added, each unpacked in a directory `NAME.GENERATION`. No system can replace a
 * directory atomically, so a class is replaced by renaming the next generation into place: readers use the highest.
 */
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, renameSync, rmSync } from "node:fs";
import { join } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { isRunning } from "../base/platform/node/process-status.ts";
import { plainLine } from "../base/text/plain-line.ts";
import type { AddedClass, ClassItem, ClassView } from "../contract/classroom/state.ts";
import { DrillFormatError, problemLine } from "../drills/format/drill.ts";
import { IncidentCatalog } from "../drills/format/incidents/catalog.ts";
import { type Kind, Material } from "../drills/format/material.ts";
import { ClassError, type Manifest, MANIFEST, parseManifest } from "./manifest.ts";

const GENERATION = /^([a-z0-9][a-z0-9-]{0,63})\.(\d{1,9})$/;
const TEMPORARY = /^\.new-(\d+)-/;

interface Generation {
  readonly name: string;
  readonly generation: number;
  readonly directory: string;
}

interface StoredClass extends Generation {
  /** undefined if it cannot be read */
  readonly manifest: Manifest | undefined;
  readonly problem: string;
}

/** The directories whose material takes precedence over that of all classes. */
export type OwnMaterial = Readonly<Record<Kind | "incident", readonly string[]>>;

export class ClassStore {
  constructor(private readonly directory: string) {}

  /** The directories of the classes' drills or lessons, in order of precedence. */
  directories(kind: Kind): string[] {
    return this.classes().flatMap(({ directory, manifest }) => (manifest ? join(directory, `${kind}s`) : []));
  }

  list(own: OwnMaterial): ClassView[] {
    const classes = this.classes();
    const readable = classes.filter(({ manifest }) => manifest !== undefined);
    return classes.map((stored) => {
      const { name, directory, manifest, problem } = stored;
      const { title = name, description = "", exam = "", packedAt = 0 } = manifest ?? {};
      const earlier = readable.slice(0, readable.indexOf(stored));
      const items = (kind: keyof OwnMaterial): ClassItem[] =>
        manifest ? itemsOf(stored, kind, own[kind], earlier) : [];
      const labs = (manifest ? namesIn(join(directory, "labs")) : [])
        .filter((file) => file.endsWith(".qlab"))
        .map((file) => ({ name: file.slice(0, -".qlab".length), path: join(directory, "labs", file) }));
      // Only their number, because a name gives the cause away.
      const incidents = items("incident");
      const unused = incidents.filter(({ conflict }) => conflict !== "").length;
      return {
        name,
        title,
        description,
        exam,
        packedAt,
        problem,
        labs,
        lessons: items("lesson"),
        drills: items("drill"),
        incidents: { count: incidents.length, conflict: incidentConflict(unused) },
      };
    });
  }

  /**
   * Adds a class, or replaces an older version of it. Nothing changes if that fails.
   * @throws ClassError, or a system error
   */
  async add(path: string, own: OwnMaterial, signal?: AbortSignal): Promise<AddedClass> {
    // Loaded on demand: every command that lists drills uses this class.
    const { unpackClassFile } = await import("./class-file.ts");
    const unpacked = this.temporaryDirectory();
    try {
      const { name, title, packedAt } = await unpackClassFile(path, unpacked, signal);
      refuseInvalidIncidents(unpacked);
      const before = this.classes().find((one) => one.name === name);
      if (before?.manifest !== undefined && before.manifest.packedAt > packedAt)
        throw new ClassError(`you have a newer version of "${title}". To use this one, remove the class first`);
      const older = this.generations().filter((one) => one.name === name);
      renameSync(unpacked, join(this.directory, `${name}.${(before?.generation ?? 0) + 1}`));
      for (const { directory } of older) this.discard(directory);
      return { added: this.list(own).find((one) => one.name === name)!, replaced: before !== undefined };
    } finally {
      rmSync(unpacked, { recursive: true, force: true });
    }
  }

  /** Results and imported labs are kept. @throws ClassError */
  remove(name: string): void {
    const generations = this.generations().filter((one) => one.name === name);
    if (generations.length === 0) throw new ClassError(`there is no class named ${plainLine(name)}`);
    for (const { directory } of generations) this.discard(directory);
  }

  /** Creates a directory that readers ignore, and deletes those that killed processes have left. */
  temporaryDirectory(): string {
    mkdirSync(this.directory, { recursive: true, mode: 0o700 });
    for (const name of namesIn(this.directory)) {
      const pid = TEMPORARY.exec(name)?.[1];
      if (pid !== undefined && !isRunning(Number(pid)))
        rmSync(join(this.directory, name), { recursive: true, force: true });
    }
    return mkdtempSync(join(this.directory, `.new-${process.pid}-`));
  }

  /** Renames the directory first, so that no reader finds half of a class. */
  private discard(directory: string): void {
    const temporary = this.temporaryDirectory();
    try {
      renameSync(directory, join(temporary, "old"));
    } finally {
      rmSync(temporary, { recursive: true, force: true });
    }
  }

  /** The oldest first. */
  private generations(): Generation[] {
    return namesIn(this.directory)
      .flatMap((entry) => {
        const [, name, generation] = GENERATION.exec(entry) ?? [];
        return name === undefined
          ? []
          : { name, generation: Number(generation), directory: join(this.directory, entry) };
      })
      .sort((a, b) => a.generation - b.generation);
  }

  /** The most recently packed first, so that all learners with the same classes have the same material. */
  private classes(): StoredClass[] {
    const latest = new Map(this.generations().map((one) => [one.name, one]));
    return [...latest.values()]
      .map(read)
      .sort((a, b) => (b.manifest?.packedAt ?? 0) - (a.manifest?.packedAt ?? 0) || (a.name < b.name ? -1 : 1));
  }
}

const namesIn = (directory: string): string[] => (existsSync(directory) ? readdirSync(directory).sort() : []);

function read(generation: Generation): StoredClass {
  try {
    const manifest = parseManifest(readFileSync(join(generation.directory, MANIFEST), "utf8"));
    return { ...generation, manifest, problem: "" };
  } catch (error) {
    if (!(error instanceof ClassError || (error instanceof Error && "syscall" in error))) throw error;
    return { ...generation, manifest: undefined, problem: error.message };
  }
}

/** On call draws from all classes, so an invalid incident would break it. @throws ClassError */
function refuseInvalidIncidents(unpacked: string): void {
  const incidents = new IncidentCatalog(join(unpacked, "incidents"));
  for (const name of incidents.names()) {
    const [problem] = incidents.lint(name);
    if (problem !== undefined) throw new ClassError(problemLine(`incidents/${name}`, problem));
  }
}

function incidentConflict(unused: number): string {
  if (unused === 0) return "";
  return unused === 1
    ? "1 incident is not used, because Quorum Lab or another class has a different incident with its name"
    : `${unused} incidents are not used, because Quorum Lab or another class has different incidents with their names`;
}

function itemsOf(
  stored: StoredClass,
  kind: keyof OwnMaterial,
  own: readonly string[],
  earlier: readonly StoredClass[],
): ClassItem[] {
  const mine = new Material(kind, join(stored.directory, `${kind}s`));
  const others = [
    ...own.map((directory) => ({ directory, owner: "Quorum Lab" })),
    ...earlier.map((one) => ({
      directory: join(one.directory, `${kind}s`),
      owner: `The class "${one.manifest!.title}"`,
    })),
  ];
  return mine.names().map((name) => {
    const winner = others.find(({ directory }) => existsSync(join(directory, name)));
    const isUsed = winner === undefined || areEqual(mine, new Material(kind, winner.directory), name);
    return { name, conflict: isUsed ? "" : `${winner.owner} has another ${kind} named ${name}, which is used instead` };
  });
}

function areEqual(one: Material, other: Material, name: string): boolean {
  try {
    return isDeepStrictEqual(one.files(name), other.files(name));
  } catch (error) {
    if (error instanceof DrillFormatError) return false;
    throw error;
  }
}
