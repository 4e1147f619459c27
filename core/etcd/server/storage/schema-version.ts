/**
 * Detects and migrates the storage schema version (server/storage/schema). 3.6 and later store it in the `meta` bucket.
 * 3.5 is recognized by the term stored next to the consistent index. Older versions have neither.
 */
import type { Backend } from "../../backend/backend.ts";
import { readStorageVersion, saveStorageVersion } from "../../membership/cluster-records.ts";
import { consistentTermOf } from "./meta-bucket.ts";
import type { Log } from "../log.ts";
import { clusterVersionOf, compareVersions, parseVersion, printVersion, type Version } from "../peers/semver.ts";
import { knowsSchemaOf } from "../../../base/platform/etcd-versions.ts";

/** This version cannot read the schema or migrate to it. The messages are etcd's. */
class SchemaError extends Error {
  override readonly name = "SchemaError";
  readonly code = "server.schema";
}

const oldest: Version = { major: 3, minor: 5, patch: 0 };
/** the first version that stores its schema version */
const marked: Version = { major: 3, minor: 6, patch: 0 };

/**
 * @param hasTerm the term of the last applied entry is stored, or will be with the next commit
 * @returns a version such as "3.6.0"; undefined if the schema is older than 3.5
 */
export function detectSchema(backend: Backend, hasTerm = consistentTermOf(backend) !== undefined): string | undefined {
  return readStorageVersion(backend) ?? (hasTerm ? printVersion(oldest) : undefined);
}

/** @param own this member's server version. @throws SchemaError if a later version wrote the database */
export function validateSchema(backend: Backend, own: string, log: Log): void {
  const current = parseVersion(detectSchema(backend));
  if (current === undefined) {
    log.warn("Failed to detect storage schema version. Please wait till wal snapshot before upgrading cluster.");
    return;
  }
  try {
    checkSteps(current, parseVersion(own)!, own);
  } catch (error) {
    log.error("Failed to validate schema", { error: (error as Error).message });
    throw error;
  }
}

/**
 * Migrates the schema to the cluster version. So far, versions differ only in the stored version key.
 * @throws SchemaError
 */
export function migrateSchema(backend: Backend, version: string, own: string, hasTerm: boolean, log: Log): void {
  const target = clusterVersionOf(parseVersion(version)!);
  const current = parseVersion(detectSchema(backend, hasTerm));
  if (current === undefined) throw new SchemaError("cannot detect storage schema version: missing term information");
  try {
    checkSteps(current, target, own);
  } catch (error) {
    throw new SchemaError(`cannot create migration plan: ${(error as Error).message}`, { cause: error });
  }
  saveStorageVersion(backend, compareVersions(target, marked) >= 0 ? printVersion(target) : undefined);
  log.info("updated storage version", { "new-storage-version": printVersion(target) });
}

/** Server version `own` must know the schema changes of every minor version between the two. */
function checkSteps(from: Version, to: Version, own: string): void {
  if (from.major !== to.major) throw new SchemaError("changing major storage version is not supported");
  const [low, high] = [Math.min(from.minor, to.minor), Math.max(from.minor, to.minor)];
  for (let step = low + 1; step <= high; step++) {
    if (!knowsSchemaOf(step, own)) throw new SchemaError(`version "${from.major}.${step}.0" is not supported`);
  }
}
