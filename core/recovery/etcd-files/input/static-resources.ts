/**
 * The second file of an OpenShift backup, static_kuberesources_STAMP.tar.gz, which has the certificates and the keys of
 * kube-apiserver (openshift/cluster-etcd-operator, bindata/etcd/cluster-backup.sh).
 */
import { stat } from "node:fs/promises";
import { basename, dirname, join } from "node:path";
import { BackupError } from "../backup-error.ts";
import type { Contents } from "./contents.ts";
import { OPENSHIFT_RESOURCES } from "./explanations.ts";
import { Search, type SearchOptions } from "./search.ts";
import type { TemporaryFiles } from "./temporary-files.ts";

export interface StaticResources {
  /** undefined if the cluster encrypts nothing */
  readonly encryptionConfig: string | undefined;
  /** why it cannot be unpacked to its end; "" if it can */
  readonly problem: string;
}

/**
 * Looks in the archive around the snapshot, or else for the file with the same stamp beside it.
 * @param contents of the file at `path` @returns undefined if there is none, or it cannot be read
 */
export async function findStaticResources(
  path: string,
  contents: Contents,
  temporary: TemporaryFiles,
  options: SearchOptions,
): Promise<StaticResources | undefined> {
  const beside = staticResourcesPath(path);
  const inside = resourcesIn(contents);
  if (inside !== undefined || beside === undefined) return inside;
  const search = new Search("probe", temporary, options);
  try {
    const stats = await stat(beside);
    if (stats.isFile()) await search.file({ path: beside, bytes: stats.size }, "");
    return resourcesIn(search.contents);
  } catch (error) {
    if (error instanceof BackupError || (error as NodeJS.ErrnoException).syscall !== undefined) return undefined;
    throw error;
  }
}

/** Where the second file belongs. @returns undefined unless the snapshot is named as in OpenShift */
export function staticResourcesPath(snapshot: string): string | undefined {
  const stamp = /^snapshot(.*)\.db(\.\w+)?$/.exec(basename(snapshot))?.[1];
  return stamp === undefined ? undefined : join(dirname(snapshot), `static_kuberesources${stamp}.tar.gz`);
}

function resourcesIn({ names, encryptionConfig, problem = "" }: Contents): StaticResources | undefined {
  const exists = encryptionConfig !== undefined || names.some((name) => OPENSHIFT_RESOURCES.test(name));
  return exists ? { encryptionConfig: encryptionConfig?.text, problem } : undefined;
}
