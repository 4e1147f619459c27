/** lab.json, which holds a lab's persistent metadata. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { InputError, parseInputJson } from "../../base/platform/input-text.ts";
import { MEBIBYTE, readInputText } from "../../base/platform/node/input-file.ts";
import { replaceFile } from "../../base/platform/node/replace-file.ts";
import { APISERVER_PORT, type HostAddress } from "../../hosts/addresses.ts";
import { laterFormat } from "../../base/schema/later-format.ts";
import {
  countHosts,
  type LabShape,
  nameProblem,
  PLAIN_SHAPE,
  normalizeShape,
  shapeProblem,
  UNNAMED_KUBERNETES,
} from "../../contract/labs/state.ts";
import { isEtcdMinor } from "../../base/platform/etcd-versions.ts";

export interface LabFile {
  readonly name: string;
  readonly createdAt: number;
  /** every address that the lab has had, oldest first; empty if it has never been opened */
  readonly original: readonly HostAddress[];
  /** the current addresses */
  readonly addresses: readonly HostAddress[];
  /** optional in version 1; without it, all hosts are voters without TLS */
  readonly shape?: LabShape;
  /** wall ms when it was last opened or closed */
  readonly usedAt?: number;
  /** a copy of another lab that has the same addresses, so it gets new ones when it is opened */
  readonly copied?: boolean;
  /** the bootstrap is complete: learners have joined and auth is enabled, if the shape has them */
  readonly founded?: boolean;
  /**
   * the kubeadm hosts have static pods for the scheduler and the controller manager; without this field, they are added
   * when the lab is opened
   */
  readonly parts?: true;
  /** the first opening was started but not completed, so everything that it created must be created again */
  readonly begun?: boolean;
  /** the target addresses of an interrupted move; some files may already contain them */
  readonly moving?: readonly HostAddress[];
}

export class LabDirectoryError extends Error {
  constructor(
    readonly code: "lab-locked" | "lab-unreadable",
    message: string,
  ) {
    super(message);
    this.name = "LabDirectoryError";
  }
}

const JSON_BYTES_MAX = 64 * MEBIBYTE;
const FILE = "lab.json";
/**
 * The format version of a lab's whole directory: increment it when any file's format changes. A lab is written with the
 * lowest version that fits, so that older releases can open it where that is safe. 1: etcd 3.6. 2: etcd 3.7, whose data
 * a version 1 reader cannot run. 3: empty hosts, on which a version 2 reader would write a kubelet configuration.
 * 4: a copy of a user's backup, on which a version 3 reader would run controllers.
 * 5: Kubernetes 1.36, whose images a version 4 reader does not have.
 * 6: workers, which a version 5 reader does not count as hosts.
 */
const VERSION = 6;

export function hasLab(directory: string): boolean {
  return existsSync(join(directory, FILE));
}

/** A lab's JSON files may come from someone else's saved lab. @throws InputError, SyntaxError */
export function parseLabJson(path: string): unknown {
  return parseInputJson(readInputText(path, JSON_BYTES_MAX), path);
}

/** @returns undefined if the file does not exist @throws LabDirectoryError "lab-unreadable" */
export function readLabFile(directory: string): LabFile | undefined {
  const path = join(directory, FILE);
  if (!existsSync(path)) return undefined;
  let value: unknown;
  try {
    value = parseLabJson(path);
  } catch (error) {
    if (error instanceof InputError) throw new LabDirectoryError("lab-unreadable", error.message);
    throw new LabDirectoryError(
      "lab-unreadable",
      `${path} cannot be read: ${error instanceof Error ? error.message : String(error)}`,
    );
  }
  const problem = fileProblem(value);
  if (problem !== "") throw new LabDirectoryError("lab-unreadable", `${path} ${problem}`);
  const { version: _version, ...file } = value as LabFile & { readonly version: number };
  return upToDate(file);
}

/**
 * Fills in the fields that earlier releases did not write: the API server port, the Kubernetes settings and the etcd
 * version.
 */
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
    ...(shape !== undefined && { shape: normalizeShape({ ...earlyShape(0), ...shape }) }),
  };
}

/**
 * Validates the file. Host names become directories and the addresses are listened on, so an untrusted file must not
 * point outside the lab or loopback.
 */
function fileProblem(value: unknown): string {
  const file = value as (Partial<LabFile> & { readonly version?: unknown }) | null;
  const later = laterFormat(file?.version, VERSION);
  if (later !== "") return later;
  if (
    file === null ||
    ![1, 2, 3, 4, 5, VERSION].includes(file.version as number) ||
    !Array.isArray(file.addresses) ||
    !Array.isArray(file.original)
  )
    return "has an unknown format version";
  if (typeof file.name !== "string" || typeof file.createdAt !== "number" || nameProblem(file.name) !== "")
    return "has an invalid lab name";
  if (file.moving !== undefined && !Array.isArray(file.moving)) return 'has an invalid "moving" field';
  for (const one of [...file.addresses, ...file.original, ...(file.moving ?? [])] as Partial<HostAddress>[]) {
    if (!/^[a-z0-9]([a-z0-9-]{0,30}[a-z0-9])?$/.test(String(one.host))) return "has an invalid host name";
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
    workers = 0,
    spare,
    tls,
    auth,
    etcd = "3.6",
    flags,
    flavour = "systemd",
    kubernetes = false,
    kubernetesVersion = UNNAMED_KUBERNETES,
    rehearsal = true,
    zones,
  } = shape as Partial<LabShape>;
  const known =
    isEtcdMinor(etcd) && (flags === "3.6" || flags === "3.4") && (flavour === "systemd" || flavour === "kubeadm");
  if (!known || rehearsal !== true || [tls, auth, kubernetes].some((one) => typeof one !== "boolean"))
    return "has an unknown shape";
  if (zones !== undefined && !(Array.isArray(zones) && zones.every((zone) => typeof zone === "string")))
    return "has an invalid shape: zones must be a list of names";
  const given = {
    voters: Number(voters),
    learners: Number(learners),
    workers,
    spare: Number(spare),
    tls: tls === true,
    auth: auth === true,
    etcd,
    flags,
    flavour,
    kubernetes,
    kubernetesVersion,
    ...(zones !== undefined && { zones }),
  };
  const problem = shapeProblem(given);
  if (problem !== "") return `has an invalid shape: ${problem}`;
  const hosts = countHosts(given);
  return file.addresses.length === 0 || file.addresses.length === hosts
    ? ""
    : `has ${file.addresses.length} hosts, but its shape has ${hosts}`;
}

function isPort(value: unknown): boolean {
  return Number.isInteger(value) && Number(value) > 0 && Number(value) < 65536;
}

/** The shape of a version 1 lab that has no `shape` field. */
function earlyShape(hosts: number): LabShape {
  return { ...PLAIN_SHAPE, voters: hosts, etcd: "3.6", kubernetesVersion: UNNAMED_KUBERNETES };
}

export function shapeOf(file: LabFile): LabShape {
  return file.shape ?? earlyShape(file.addresses.length);
}

function versionFor({ kubernetes, kubernetesVersion, rehearsal, empty, etcd, workers }: LabShape): number {
  if (workers !== undefined) return 6;
  if (kubernetes && kubernetesVersion !== UNNAMED_KUBERNETES) return 5;
  if (rehearsal === true) return 4;
  if (empty === true) return 3;
  return etcd === "3.6" ? 1 : 2;
}

export function writeLabFile(directory: string, file: LabFile): void {
  const version = versionFor(shapeOf(file));
  replaceFile(join(directory, FILE), `${JSON.stringify({ version, ...file }, null, 2)}\n`);
}
