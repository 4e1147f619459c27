/** lab.json, which holds a lab's persistent metadata. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import * as v from "valibot";
import { InputError } from "../../base/platform/input-text.ts";
import { readVersionedJson } from "../../base/platform/node/input-file.ts";
import { replaceFile } from "../../base/platform/node/replace-file.ts";
import { type JsonFormat, keepingUnknownFields } from "../../base/platform/versioned-json.ts";
import { finite, integer, matching } from "../../base/schema/fields.ts";
import type { Infer } from "../../base/schema/validate.ts";
import { APISERVER_PORT } from "../../hosts/addresses.ts";
import {
  countHosts,
  labShape,
  type LabShape,
  nameProblem,
  PLAIN_SHAPE,
  normalizeShape,
  shapeProblem,
  UNNAMED_KUBERNETES,
} from "../../contract/labs/state.ts";

const FILE = "lab.json";
/** The format version of a lab's whole directory: increment it when any file's format changes. */
const VERSION = 7;

const port = integer(1, 65_535);
/** The file may be untrusted. Host names become directories, and the lab listens on the addresses. */
const addresses = v.array(
  keepingUnknownFields({
    host: matching(/^[a-z0-9]([a-z0-9-]{0,30}[a-z0-9])?$/, "a host name"),
    address: matching(/^127\.\d{1,3}\.\d{1,3}\.\d{1,3}$/, "an address on loopback"),
    clientPort: port,
    peerPort: port,
    apiserverPort: v.optional(port, APISERVER_PORT),
  }),
);

/** The defaults are what earlier versions of the file imply. */
const storedShape = keepingUnknownFields({
  ...labShape.entries,
  etcd: v.optional(labShape.entries.etcd, "3.6"),
  flavour: v.optional(labShape.entries.flavour, "systemd"),
  kubernetes: v.optional(labShape.entries.kubernetes, false),
  kubernetesVersion: v.optional(labShape.entries.kubernetesVersion, UNNAMED_KUBERNETES),
});

const schema = keepingUnknownFields({
  version: integer(1, VERSION),
  name: v.string(),
  createdAt: finite,
  /** every address that the lab has had, oldest first; empty if it has never been opened */
  original: addresses,
  /** the current addresses */
  addresses,
  /** optional in version 1; without it, all hosts are voters without TLS */
  shape: v.exactOptional(storedShape),
  /** wall ms when it was last opened or closed */
  usedAt: v.exactOptional(finite),
  /** a copy of another lab that has the same addresses, so it gets new ones when it is opened */
  copied: v.exactOptional(v.boolean()),
  /** the bootstrap is complete: learners have joined and auth is enabled, if the shape has them */
  founded: v.exactOptional(v.boolean()),
  /**
   * the kubeadm hosts have static pods for the scheduler and the controller manager; without this field, they are added
   * when the lab is opened
   */
  parts: v.exactOptional(v.literal(true)),
  /** the first opening was started but not completed, so everything that it created must be created again */
  begun: v.exactOptional(v.boolean()),
  /** the target addresses of an interrupted move; some files may already contain them */
  moving: v.exactOptional(addresses),
});

export type LabFile = Omit<Infer<typeof schema>, "version">;

export class LabDirectoryError extends Error {
  constructor(
    readonly code: "lab-locked" | "lab-unreadable",
    message: string,
  ) {
    super(message);
    this.name = "LabDirectoryError";
  }
}

export function hasLab(directory: string): boolean {
  return existsSync(join(directory, FILE));
}

/**
 * Reads a JSON file without which a lab does not open.
 * @returns undefined if the file does not exist @throws LabDirectoryError "lab-unreadable"
 */
export function readLabJson<S extends v.GenericSchema>(path: string, format: JsonFormat<S>): Infer<S> | undefined {
  try {
    return readVersionedJson(path, format);
  } catch (error) {
    throw error instanceof InputError ? new LabDirectoryError("lab-unreadable", error.message) : error;
  }
}

/** @returns undefined if the file does not exist @throws LabDirectoryError "lab-unreadable" */
export function readLabFile(directory: string): LabFile | undefined {
  const path = join(directory, FILE);
  const stored = readLabJson(path, { version: VERSION, schema });
  if (stored === undefined) return undefined;
  const { version: _, ...file } = stored;
  const problem = brokenRuleOf(file);
  if (problem !== undefined) throw new LabDirectoryError("lab-unreadable", `${path} ${problem}`);
  return { ...file, ...(file.shape !== undefined && { shape: normalizeShape(file.shape) }) };
}

/** Applies the rules for a new lab's name and shape, and compares the shape with the addresses. */
function brokenRuleOf({ name, shape, addresses: { length } }: LabFile): string | undefined {
  if (nameProblem(name) !== "") return "has an invalid lab name";
  if (shape === undefined) return length > 0 ? undefined : "has no hosts";
  const problem = shapeProblem(shape);
  if (problem !== "") return `has an invalid shape: ${problem}`;
  const hosts = countHosts(shape);
  return length === 0 || length === hosts ? undefined : `has ${length} hosts, but its shape has ${hosts}`;
}

export function shapeOf({ shape, addresses: { length } }: LabFile): LabShape {
  return shape ?? { ...PLAIN_SHAPE, voters: length, etcd: "3.6", kubernetesVersion: UNNAMED_KUBERNETES };
}

export function writeLabFile(directory: string, file: LabFile): void {
  replaceFile(join(directory, FILE), `${JSON.stringify({ version: VERSION, ...file }, null, 2)}\n`);
}
