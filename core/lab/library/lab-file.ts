/** lab.json: what a lab must remember of itself between two openings, and the lock that keeps it to one process. */
import { randomBytes } from "node:crypto";
import {
  closeSync,
  existsSync,
  linkSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { join } from "node:path";
import { decodeText } from "../../base/platform/decode-text.ts";
import { isHeld, isLocked, lockFileNow, locksHold } from "../../base/platform/node/file-lock.ts";
import { replaceFile } from "../../base/platform/node/replace-file.ts";
import { APISERVER_PORT, type HostAddress } from "../../hosts/addresses.ts";
import { laterFormat } from "../../contract/later-format.ts";
import { type LabShape, nameProblem, PLAIN_SHAPE, settledShape, shapeProblem } from "../../contract/labs.ts";
import { isEtcdMinor } from "../../base/platform/etcd-versions.ts";

export interface LabFile {
  readonly name: string;
  readonly createdAt: number;
  /** all that it has had, those that the members first wrote down to begin with; none: it was made and has not been opened yet */
  readonly original: readonly HostAddress[];
  /** as they are now */
  readonly addresses: readonly HostAddress[];
  /** absent of labs from before there were shapes: all hosts vote, in plaintext */
  readonly shape?: LabShape;
  /** wall ms when it was last opened or closed */
  readonly usedAt?: number;
  /** a copy of another lab, which has these addresses too: it takes others when it is opened */
  readonly copied?: boolean;
  /** its learners have joined and auth is on, where the shape says so */
  readonly founded?: boolean;
  /** its kubeadm hosts have been given scheduler and controller manager as pods, which earlier releases ran inside the API server */
  readonly parts?: true;
  /** its first opening has begun and has not come to its end: all that this has made is to be made anew */
  readonly begun?: boolean;
  /** addresses to which it was to go over when that was cut off: some files may name them already */
  readonly moving?: readonly HostAddress[];
}

export class LabFolderError extends Error {
  constructor(
    readonly code: "lab-locked" | "lab-unreadable",
    message: string,
  ) {
    super(message);
    this.name = "LabFolderError";
  }
}

const FILE = "lab.json";
/**
 * Of all that lies in a lab's folder: whoever changes the form of any of it gives it the next number. 2 is a lab of etcd 3.7, whose
 * data the programs of earlier releases cannot run; one of 3.6 stays 1, and stays theirs to open. 3 is a lab of empty hosts, on which
 * they would write a kubelet's configuration.
 */
const VERSION = 3;
const LOCK = "lab.lock";
/** At the lock of a holder who cannot be seen from here. */
const LOOKS = 3;

/** @param name of a file in a lab's directory */
export const isLockFile = (name: string): boolean => name === LOCK || name.startsWith(`${LOCK}.`);

export function hasLab(folder: string): boolean {
  return existsSync(join(folder, FILE));
}

/** @throws LabFolderError "lab-unreadable"; undefined where there is no such file */
export function readLabFile(folder: string): LabFile | undefined {
  const path = join(folder, FILE);
  if (!existsSync(path)) return undefined;
  let value: unknown;
  try {
    value = JSON.parse(decodeText(readFileSync(path)));
  } catch (error) {
    throw new LabFolderError(
      "lab-unreadable",
      `${path} cannot be read: ${error instanceof Error ? error.message : String(error)}`,
    );
  }
  const problem = fileProblem(value);
  if (problem !== "") throw new LabFolderError("lab-unreadable", `${path} ${problem}`);
  const { version: _version, ...file } = value as LabFile & { readonly version: number };
  return upToDate(file);
}

/** Labs from before there was Kubernetes in them say nothing of it, nor do those of before 3.7 of their etcd. */
function upToDate(file: LabFile): LabFile {
  const host = (one: HostAddress): HostAddress => ({
    ...one,
    apiserverPort: (one as Partial<HostAddress>).apiserverPort ?? APISERVER_PORT,
  });
  const { shape } = file;
  return {
    ...file,
    original: file.original.map(host),
    addresses: file.addresses.map(host),
    ...(shape !== undefined && { shape: settledShape({ ...earlyShape(0), ...shape }) }),
  };
}

/** The names of hosts become folders and the addresses are listened on: a file from somewhere else must not lead out. */
function fileProblem(value: unknown): string {
  const file = value as (Partial<LabFile> & { readonly version?: unknown }) | null;
  const later = laterFormat(file?.version, VERSION);
  if (later !== "") return later;
  if (
    (file?.version !== 1 && file?.version !== 2 && file?.version !== VERSION) ||
    !Array.isArray(file.addresses) ||
    !Array.isArray(file.original)
  )
    return "is of no version that this program knows";
  if (typeof file.name !== "string" || typeof file.createdAt !== "number" || nameProblem(file.name) !== "")
    return "has no name that a lab can have";
  if (file.moving !== undefined && !Array.isArray(file.moving)) return "moves to addresses that are none";
  for (const one of [...file.addresses, ...file.original, ...(file.moving ?? [])] as Partial<HostAddress>[]) {
    if (!/^[a-z0-9]([a-z0-9-]{0,30}[a-z0-9])?$/.test(String(one.host))) return "names a host that can be none";
    if (
      !/^127\.\d{1,3}\.\d{1,3}\.\d{1,3}$/.test(String(one.address)) ||
      !isPort(one.clientPort) ||
      !isPort(one.peerPort) ||
      !isPort(one.apiserverPort ?? APISERVER_PORT)
    )
      return `gives ${String(one.host)} an address that is not on loopback`;
  }
  const { shape } = file;
  if (shape === undefined) return file.addresses.length > 0 ? "" : "has no hosts";
  const {
    voters,
    learners,
    spare,
    tls,
    auth,
    etcd = "3.6",
    flags,
    flavour = "systemd",
    kubernetes = false,
  } = shape as Partial<LabShape>;
  const known =
    isEtcdMinor(etcd) && (flags === "3.6" || flags === "3.4") && (flavour === "systemd" || flavour === "kubeadm");
  if (!known || [tls, auth, kubernetes].some((one) => typeof one !== "boolean"))
    return "has a shape that this program does not know";
  const given = {
    voters: Number(voters),
    learners: Number(learners),
    spare: Number(spare),
    tls: tls === true,
    auth: auth === true,
    etcd,
    flags,
    flavour,
    kubernetes,
  };
  const problem = shapeProblem(given);
  if (problem !== "") return `has a shape that no lab can have: ${problem}`;
  const hosts = given.voters + given.learners + given.spare;
  return file.addresses.length === 0 || file.addresses.length === hosts
    ? ""
    : `has ${file.addresses.length} hosts, and its shape has ${hosts}`;
}

function isPort(value: unknown): boolean {
  return Number.isInteger(value) && Number(value) > 0 && Number(value) < 65536;
}

/** Hosts m1, m2, ... of a lab from before there were shapes. */
function earlyShape(hosts: number): LabShape {
  return { ...PLAIN_SHAPE, voters: hosts, etcd: "3.6" };
}

export function shapeOf(file: LabFile): LabShape {
  return file.shape ?? earlyShape(file.addresses.length);
}

export function writeLabFile(folder: string, file: LabFile): void {
  const { empty, etcd } = shapeOf(file);
  const version = empty === true ? VERSION : etcd === "3.6" ? 1 : 2;
  replaceFile(join(folder, FILE), `${JSON.stringify({ version, ...file }, null, 2)}\n`);
}

/** Whether somebody has had the lab open and has not closed it, alive or dead. */
export function wasLocked(folder: string): boolean {
  return existsSync(join(folder, LOCK));
}

/** Whether anybody has the lab open, in another container too. */
export function isOpen(folder: string): boolean {
  return holderOf(join(folder, LOCK)) !== undefined || isLocked(join(folder, LOCK));
}

/** The process that has the lock at `path`; undefined: none that can be seen from here. */
function holderOf(path: string): number | undefined {
  let text: string;
  try {
    text = readFileSync(path, "utf8");
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "ENOENT") return undefined;
    throw error;
  }
  const [number, start = ""] = text.split(" ");
  const holder = Number(number);
  if (!(holder > 0 && alive(holder))) return undefined;
  // the number may be another process's by now; where no start is known, as on macOS and Windows, the lock on the file tells
  const started = startOf(holder);
  const isSame = start !== "" && started !== "" ? start === started : isHeld(path) || !locksHold();
  return isSame ? holder : undefined;
}

/**
 * The lock is a file with the holder's process and the time at which that process started, so that a number that was given
 * again is not taken for the holder. It appears with its content at once (a link to a finished file). Processes of another container
 * have other numbers: that their holder lives is told by its lock on the file.
 * @returns gives the folder free, also where it has been moved to. @throws LabFolderError when a living process has it
 */
export function lockLab(folder: string): (now?: string) => void {
  // data, journals and keys of a whole cluster: nobody else's on this machine
  mkdirSync(folder, { recursive: true, mode: 0o700 });
  const path = join(folder, LOCK);
  const own = `${path}.${process.pid}.${randomBytes(4).toString("hex")}`;
  const text = `${process.pid} ${startOf(process.pid)}`;
  writeFileSync(own, text);
  let held = lockFileNow(own, "segment");
  const letGo = (): void => {
    if (held !== undefined) closeSync(held.fd);
    held = undefined;
  };
  let isOurs = false;
  try {
    for (let tries = 0; ; tries++) {
      try {
        if (!put(own, path, text)) {
          letGo();
          held = lockFileNow(path, "segment");
        }
        isOurs = true;
        clearDead(folder);
        return (now = folder) => {
          try {
            release(join(now, LOCK), text);
          } finally {
            letGo();
          }
        };
      } catch (error) {
        if ((error as NodeJS.ErrnoException).code !== "EEXIST" || tries > 4) throw error;
      }
      const holder = holderOf(path);
      if (holder === process.pid)
        throw new LabFolderError("lab-locked", `the lab in ${folder} is already open in this process`);
      if (holder !== undefined)
        throw new LabFolderError(
          "lab-locked",
          `the lab in ${folder} is open in process ${holder}; close it there, or give another folder with --lab`,
        );
      if (isHeld(path)) {
        // somebody else may be looking just now, as this one does
        if (tries < LOOKS) continue;
        throw new LabFolderError(
          "lab-locked",
          `the lab in ${folder} is open in another container; close it there, or give another folder with --lab`,
        );
      }
      // of two that find a dead holder's lock, one takes it away; what it took is looked at once more, lest it was the other's new one
      const taken = `${own}.old`;
      try {
        renameSync(path, taken);
      } catch (error) {
        if ((error as NodeJS.ErrnoException).code !== "ENOENT") throw error;
        continue;
      }
      if (holderOf(taken) !== undefined && !existsSync(path)) renameSync(taken, path);
      else rmSync(taken);
    }
  } finally {
    if (!isOurs) letGo();
    try {
      rmSync(own, { force: true });
    } catch {
      // it is no lock: clearDead takes it away some day
    }
  }
}

/** What processes left that were killed while they took the lock. */
function clearDead(folder: string): void {
  for (const name of readdirSync(folder)) {
    if (!name.startsWith(`${LOCK}.`)) continue;
    const pid = Number(name.split(".")[2]);
    if (pid !== process.pid && !alive(pid)) rmSync(join(folder, name), { force: true });
  }
}

/** @returns whether it is the same file. @throws EEXIST */
function put(own: string, path: string, text: string): boolean {
  try {
    linkSync(own, path);
    return true;
  } catch (error) {
    // a file system without links
    if (!["EPERM", "ENOTSUP", "ENOSYS"].includes((error as NodeJS.ErrnoException).code ?? "")) throw error;
    writeFileSync(path, text, { flag: "wx" });
    return false;
  }
}

/** Only the lock that was taken: another may stand in its place when this one was thought dead. */
function release(path: string, text: string): void {
  try {
    if (readFileSync(path, "utf8") === text) rmSync(path, { force: true });
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== "ENOENT") throw error;
  }
}

function alive(pid: number): boolean {
  try {
    process.kill(pid, 0);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== "EPERM") return false;
  }
  return true;
}

/** When a process started, in the kernel's ticks since boot; "" where the system does not tell (field 22 of /proc/PID/stat). */
function startOf(pid: number): string {
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, "latin1");
    return stat.slice(stat.lastIndexOf(")") + 2).split(" ")[19] ?? "";
  } catch {
    return "";
  }
}
