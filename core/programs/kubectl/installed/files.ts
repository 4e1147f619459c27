/**
 * Prepares a lab host's files for the installed kubectl, which follows symbolic links on the real file system and
 * ignores the host's permissions.
 */
import { basename, join, posix, resolve } from "node:path";
import { parse } from "yaml";
import {
  accessSync,
  constants,
  existsSync,
  readdirSync,
  readFileSync,
  statSync,
} from "../../../base/platform/permissions/fs.ts";
import type { ProgramIo } from "../../program.ts";
import { decodeYaml } from "../../../base/platform/decode-yaml.ts";

/** The line is for our kubectl. */
export class CannotDelegateError extends Error {
  override readonly name = "NotHandedOver";
}

const KUSTOMIZATIONS = ["kustomization.yaml", "kustomization.yml", "Kustomization"];

export class DelegatedFiles {
  /** as they were typed, by their real paths */
  readonly typed = new Map<string, string>();
  private readonly kustomizations = new Set<string>();

  constructor(private readonly io: ProgramIo) {}

  /** A file, or a folder without links. @returns its real path @throws NotHandedOver */
  real(name: string): string {
    // the lab answers some URLs itself, /dev is the shell's, and kubectl would expand a pattern across links
    if (/^https?:|^\/dev\/|[*?[]/.test(name)) throw new CannotDelegateError(name);
    try {
      const real = this.io.path(name);
      if (existsSync(real)) mustBePlain(real);
      else statSync(real, { throwIfNoEntry: false });
      this.typed.set(real, name);
      return real;
    } catch (error) {
      throw new CannotDelegateError(name, { cause: error });
    }
  }

  /**
   * A folder, where all that its kustomization names is the same for the host and for the machine. @throws
   * NotHandedOver
   */
  kustomization(name: string): string {
    const real = this.real(name);
    if (this.kustomizations.has(real)) return real;
    this.kustomizations.add(real);
    for (const file of KUSTOMIZATIONS.map((one) => join(real, one)).filter((one) => existsSync(one))) {
      for (const other of textsOf(decodeYaml(readFileSync(file)))) {
        const place = resolve(real, other);
        if (posix.isAbsolute(other) || !isFolder(place)) continue;
        if (this.kustomization(posix.join(name, other)) !== place) throw new CannotDelegateError(other);
      }
    }
    return real;
  }

  /** `[key=]path` of --from-file. The key stays the name that was typed, wherever a link leads. */
  source(word: string): string {
    const at = word.indexOf("=");
    const real = this.real(word.slice(at + 1));
    return at < 0 && (isFolder(real) || basename(real) === posix.basename(word))
      ? real
      : `${at < 0 ? posix.basename(word) : word.slice(0, at)}=${real}`;
  }
}

function mustBePlain(path: string): void {
  accessSync(path, constants.R_OK);
  if (!isFolder(path)) return;
  for (const entry of readdirSync(path, { withFileTypes: true })) {
    if (entry.isSymbolicLink()) throw new CannotDelegateError(entry.name);
    mustBePlain(join(path, entry.name));
  }
}

const isFolder = (path: string): boolean => existsSync(path) && statSync(path).isDirectory();

/** Every text in a document of YAML. */
function textsOf(yaml: string): string[] {
  const within = (value: unknown): string[] =>
    typeof value === "string"
      ? [value]
      : typeof value === "object" && value !== null
        ? Object.values(value).flatMap(within)
        : [];
  try {
    return within(parse(yaml));
  } catch (error) {
    throw new CannotDelegateError("a kustomization that cannot be read", { cause: error });
  }
}
