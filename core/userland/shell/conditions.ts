/** The file, string and number operators of `[[ ]]` and `test`. */
import { isExecutableMode } from "../executable.ts";
import { storedName } from "../../base/platform/node/file-names.ts";
import type { HostFiles } from "../world.ts";
import { descriptorNamed } from "./devices.ts";
import type { Expander } from "./expansion.ts";
import { ShellError } from "./control-flow.ts";
import { evaluateArithmetic, valueOf } from "./parameters.ts";
import type { Shell } from "./shell.ts";
import type { OpenFile } from "./streams.ts";
import {
  constants,
  accessSync,
  fstatSync,
  lstatSync,
  statSync,
  type Stats,
} from "../../base/platform/permissions/fs.ts";
import { currentUser } from "../../base/platform/permissions/user.ts";
import type { HostFileSystem } from "../host-file-system.ts";

const KINDS: Readonly<Record<string, (info: Stats) => boolean>> = {
  "-f": (info) => info.isFile(),
  "-d": (info) => info.isDirectory(),
  "-s": (info) => info.size > 0,
  "-p": (info) => info.isFIFO(),
  "-S": (info) => info.isSocket(),
  "-b": (info) => info.isBlockDevice(),
  "-c": (info) => info.isCharacterDevice(),
  "-u": (info) => (info.mode & 0o4000) !== 0,
  "-g": (info) => (info.mode & 0o2000) !== 0,
  "-k": (info) => (info.mode & 0o1000) !== 0,
  "-O": (info) => info.uid === currentUser().uid,
  "-G": (info) => info.gid === currentUser().gid,
  "-N": (info) => info.mtimeMs > info.atimeMs,
};

const PERMISSIONS: Readonly<Record<string, number>> = {
  "-r": constants.R_OK,
  "-w": constants.W_OK,
  "-x": constants.X_OK,
};
const COMPARED: Readonly<Record<string, (left: bigint, right: bigint) => boolean>> = {
  "-eq": (left, right) => left === right,
  "-ne": (left, right) => left !== right,
  "-lt": (left, right) => left < right,
  "-le": (left, right) => left <= right,
  "-gt": (left, right) => left > right,
  "-ge": (left, right) => left >= right,
};

export const isUnary = (operator: string): boolean => /^-[a-hknoprstuvwxzGLNORS]$/.test(operator);
export const isNumeric = (operator: string): boolean => operator in COMPARED;
export const isBinary = (operator: string): boolean =>
  isNumeric(operator) || /^(==?|!=|<|>|=~|-nt|-ot|-ef)$/.test(operator);

const OF_ALL_OPEN = ["-e", "-a", "-r", "-w"];

/** Scripts use `[ -p /dev/stdin ]` to detect piped input. */
function holdsOf(open: OpenFile | undefined, operator: string): boolean {
  if (open === undefined) return false;
  if (OF_ALL_OPEN.includes(operator)) return true;
  if (open.file !== undefined) return KINDS[operator]?.(fstatSync(open.file)) ?? false;
  return operator === (open.ofLogin || open.input?.isDevice === true || open.output?.isTerminal === true ? "-c" : "-p");
}

/** @returns undefined for a missing file or a symlink loop */
function statOf(path: string, look = statSync): Stats | undefined {
  try {
    return look(path, { throwIfNoEntry: false });
  } catch {
    return undefined;
  }
}

export class Conditions {
  constructor(
    private readonly shell: Shell,
    private readonly files: HostFiles,
    /** includes the virtual programs */
    private readonly all: HostFileSystem,
    private readonly words: Expander,
  ) {}

  async unary(operator: string, operand: string): Promise<boolean> {
    const { shell } = this;
    switch (operator) {
      case "-z":
        return operand === "";
      case "-n":
        return operand !== "";
      case "-v":
        return valueOf(shell, ...(await this.words.element(operand))).text !== undefined;
      case "-o":
        return shell.options.has(operand);
      case "-R":
        return shell.variables.get(operand)?.reference === true;
      case "-t": {
        const file = shell.descriptors.get(Number(operand));
        return (file?.input?.isTerminal ?? file?.output?.isTerminal) === true;
      }
      default:
        return this.file(operator, operand);
    }
  }

  private async file(operator: string, name: string): Promise<boolean> {
    if (name === "") return false;
    if (/^\/dev\/(null|zero|full|u?random|tty)$/.test(name)) return [...OF_ALL_OPEN, "-c"].includes(operator);
    const number = descriptorNamed(name);
    if (number !== undefined) return holdsOf(this.shell.descriptors.get(number), operator);
    const path = this.real(name);
    if (operator === "-L" || operator === "-h") return this.linked(name);
    const info = path === undefined ? undefined : statOf(path);
    if (info === undefined)
      return (
        ["-e", "-a", "-f", "-x", "-r", "-s"].includes(operator) &&
        /^\/(usr\/)?s?bin\//.test(name) &&
        this.all.exists(name)
      );
    if (operator === "-e" || operator === "-a") return true;
    const right = PERMISSIONS[operator];
    if (right === undefined) return KINDS[operator]?.(info) ?? false;
    if (operator === "-x" && !info.isDirectory() && !isExecutableMode(info.mode)) return false;
    try {
      accessSync(path!, right);
      return true;
    } catch {
      return false;
    }
  }

  private real(name: string): string | undefined {
    try {
      return this.files.real(name, this.shell.cwd);
    } catch {
      // a symlink that escapes the host's tree is treated as dangling
      return undefined;
    }
  }

  /** The last path component is not followed. */
  private linked(name: string): boolean {
    const slash = name.lastIndexOf("/");
    const directory = this.real(slash < 0 ? "." : name.slice(0, slash) || "/");
    return (
      directory !== undefined &&
      statOf(`${directory}/${storedName(name.slice(slash + 1))}`, lstatSync)?.isSymbolicLink() === true
    );
  }

  /** All binary operators except `==`, `!=` and `=~`, which `[[ ]]` and `test` interpret differently. */
  binary(left: string, operator: string, right: string): boolean {
    const compare = COMPARED[operator];
    if (compare !== undefined)
      return compare(evaluateArithmetic(this.shell, left), evaluateArithmetic(this.shell, right));
    if (operator === "<") return left < right;
    if (operator === ">") return left > right;
    const [first, second] = [left, right].map((name) => statOf(this.real(name) ?? ""));
    if (operator === "-ef")
      return first !== undefined && second !== undefined && first.ino === second.ino && first.dev === second.dev;
    if (operator === "-nt") return first !== undefined && (second === undefined || first.mtimeMs > second.mtimeMs);
    if (operator === "-ot") return second !== undefined && (first === undefined || first.mtimeMs < second.mtimeMs);
    throw new ShellError(`${operator}: binary operator expected`, 2);
  }
}
