/**
 * Reads how a lab's hosts run etcd. Opening a lab locks and changes it, so a copy of its small files is opened instead.
 * Nothing is started in the copy.
 */
import { copyFile, readFile } from "node:fs/promises";
import { realpathSync } from "node:fs";
import { join, relative } from "node:path";
import { decodeYaml } from "../../base/platform/decode-yaml.ts";
import { storedPath } from "../../base/platform/node/file-names.ts";
import { symlinkSync } from "../../base/platform/node/links.ts";
import type { SimulatedHost } from "../../hosts/simulated-host.ts";
import type { Lab } from "../lab.ts";
import { makeDirectoryWithMode, walkLab } from "../library/copy-tree.ts";
import { storedTarget } from "../library/host-links.ts";
import { type LabFile, writeLabFile } from "../library/lab-file.ts";

export interface HostSettings {
  readonly host: string;
  /** what etcd's next start would use, by flag */
  readonly settings: ReadonlyMap<string, string>;
  /** such as "3.7.4" */
  readonly release: string;
  /** real paths in the original lab */
  readonly database: string;
  readonly wal: string;
}

const COPIED = /^(hosts|pki|owners)(\/|$)/;
/** Larger files are databases, WAL segments and logs. */
const FILE_BYTES_MAX = 1024 * 1024;

/** @param scratch an empty directory @param open opens the lab in a directory without starting it */
export async function readHostSettings(
  directory: string,
  file: LabFile,
  scratch: string,
  open: (directory: string) => Promise<Lab>,
): Promise<HostSettings[]> {
  const copy = realpathSync(scratch);
  await copySmallFiles(directory, copy);
  writeLabFile(copy, { ...file, copied: true });
  const lab = await open(copy);
  try {
    const found: HostSettings[] = [];
    for (const host of lab.hosts) {
      const data = host.findDataDirectory() === undefined ? "/var/lib/etcd" : host.dataDirectory();
      const settings = host.unitSettings();
      const original = (path: string): string => join(directory, relative(copy, host.files.real(path)));
      found.push({
        host: host.name,
        settings,
        release: await releaseOf(host),
        database: original(`${data}/member/snap/db`),
        wal: original(settings.get("wal-dir") || `${data}/member/wal`),
      });
    }
    return found;
  } finally {
    await lab.close("discard");
  }
}

async function copySmallFiles(source: string, target: string): Promise<void> {
  for await (const { path, kind, mode, size, target: link } of walkLab(source)) {
    if (!COPIED.test(path) || size > FILE_BYTES_MAX) continue;
    const to = storedPath(target, path);
    if (kind === "link") symlinkSync(storedTarget(target, path, link), to);
    else if (kind === "file") await copyFile(storedPath(source, path), to);
    else await makeDirectoryWithMode(to, mode);
  }
}

async function releaseOf(host: SimulatedHost): Promise<string> {
  const manifest = host.memberIsPod ? host.kubeadm?.manifests.find("etcd")?.path : undefined;
  const text = manifest === undefined ? "" : decodeYaml(await readFile(host.files.real(manifest)));
  return /^[\s-]*image:.*etcd:v?(\d+\.\d+\.\d+)/m.exec(text)?.[1] ?? host.versionOf("etcd");
}
