/** Remembers what earlier runs found in a directory's files. Any failure to read or write it only costs time. */
import { createHash, scryptSync } from "node:crypto";
import { existsSync, mkdirSync, readFileSync, realpathSync, statSync } from "node:fs";
import { dirname, join, sep } from "node:path";
import * as v from "valibot";
import { replaceFile } from "../../../base/platform/node/replace-file.ts";
import type { Facts } from "./facts.ts";
import type { Content } from "./selection.ts";

export interface CachePlace {
  readonly directory: string;
  /** of this program: another version may judge a file differently */
  readonly version: string;
}

export interface Remembered {
  readonly signature: string;
  readonly content?: Content;
  readonly facts?: Facts;
  readonly readMs?: number;
}

/** The checksum shows that this build wrote the entries, so their fields need no schema. */
const schema = v.object({ checksum: v.string(), files: v.custom<[string, Remembered][]>(Array.isArray) });

const sha256 = (...parts: unknown[]): string => createHash("sha256").update(JSON.stringify(parts)).digest("hex");

export class SeriesCache {
  private readonly path: string | undefined;
  private readonly fingerprint: string;
  private readonly earlier: ReadonlyMap<string, Remembered>;
  /** has only the files that still exist */
  private readonly current = new Map<string, Remembered>();

  /**
   * @param options those that can change a result. Each set has its own file, so that two jobs do not displace each other.
   * @param keys the token and the encryption configuration
   */
  constructor(place: CachePlace | undefined, root: string, options: unknown, keys: readonly (string | undefined)[]) {
    const backups = attempt(() => realpathSync(root));
    const isUsable = place !== undefined && backups !== undefined && attempt(() => mayWrite(place.directory, backups));
    const given = keys.map((key) => key !== undefined);
    this.path =
      isUsable === true ? join(place!.directory, `${sha256(backups, options, given).slice(0, 32)}.json`) : undefined;
    // A token can be a password, which a fast hash would expose to guessing.
    const keysHash =
      given.includes(true) && this.path !== undefined ? scryptSync(JSON.stringify(keys), this.path, 32) : "";
    this.fingerprint = sha256(place?.version, keysHash);
    this.earlier = new Map(attempt(() => this.read()));
  }

  get(name: string, signature: string): Remembered | undefined {
    const found = this.current.get(name) ?? this.earlier.get(name);
    return found?.signature === signature ? found : undefined;
  }

  update(name: string, changes: Remembered): void {
    this.current.set(name, { ...this.get(name, changes.signature), ...changes });
  }

  forget(name: string): void {
    this.current.delete(name);
  }

  save(): void {
    const { path } = this;
    if (path === undefined) return;
    const files = [...this.current];
    attempt(() => {
      mkdirSync(dirname(path), { recursive: true, mode: 0o700 });
      replaceFile(path, JSON.stringify({ checksum: sha256(this.fingerprint, files), files }), 0o600);
    });
  }

  /** The checksum rejects a file that is damaged, half written, or from another version or other keys. */
  private read(): [string, Remembered][] {
    if (this.path === undefined) return [];
    const { checksum, files } = v.parse(schema, JSON.parse(readFileSync(this.path, "utf8")));
    return checksum === sha256(this.fingerprint, files) ? files : [];
  }
}

function nearestExisting(directory: string): string {
  return existsSync(directory) || directory === dirname(directory) ? directory : nearestExisting(dirname(directory));
}

/** With sudo, HOME may be that of another user, who could not delete what root creates there. */
export function belongsToAnotherUser(directory: string): boolean {
  return process.getuid?.() === 0 && statSync(nearestExisting(directory)).uid !== 0;
}

function mayWrite(directory: string, backups: string): boolean {
  const isAmongBackups = join(realpathSync(nearestExisting(directory)), sep).startsWith(join(backups, sep));
  return !isAmongBackups && !belongsToAnotherUser(directory);
}

function attempt<T>(action: () => T): T | undefined {
  try {
    return action();
  } catch {
    return undefined;
  }
}
