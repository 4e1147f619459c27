/**
 * Checks the integrity of a crashed member's database, with our checker and with etcd's tools if they are installed.
 */
import { execFile } from "node:child_process";
import { Database } from "../../core/etcd/bbolt/database.ts";
import { problemsOf } from "../../core/etcd/bbolt/check.ts";
import { nodeDisk } from "../../core/base/platform/node/disk.ts";
import { realEtcdctl } from "../peers/harness/programs.ts";
import { isBuilt, pinnedReleases } from "../peers/real-etcd/releases.ts";

const release = pinnedReleases.find(isBuilt);
/** Both tools check all pages before they report the file's contents. */
const realCheck = release?.etcdutl ?? realEtcdctl;

/** @throws Error that describes the corruption */
export async function checkDatabase(path: string): Promise<void> {
  const database = await Database.open(nodeDisk, path, { readOnly: true });
  try {
    const problems = problemsOf(database);
    if (problems.length > 0) throw new Error(`${path}: ${problems.slice(0, 3).join("; ")}`);
  } finally {
    await database.close();
  }
  if (realCheck === undefined) return;
  await new Promise<void>((resolve, reject) => {
    execFile(
      realCheck,
      ["snapshot", "status", path],
      { env: { ...process.env, ETCDCTL_API: "3" } },
      (error, _, stderr) => {
        if (error === null) resolve();
        else reject(new Error(`${realCheck} snapshot status ${path}: ${stderr.trim()}`));
      },
    );
  });
}
