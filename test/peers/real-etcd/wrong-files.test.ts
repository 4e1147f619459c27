/**
 * Backup and restore with the wrong file or too little disk space: our tools print the same errors and leave the same
 * files as the newest real ones.
 */
import { mkdtempSync, readFileSync, readdirSync } from "node:fs";
import { dirname, join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { ClusterProcesses } from "../harness/cluster-processes.ts";
import { ourEtcd } from "../harness/programs.ts";
import { outcomeOf } from "../harness/run.ts";
import { isBuilt, needsRelease, newestOf } from "./releases.ts";

const release = newestOf("3.7");

const FILES =
  "mkdir backups; echo yesterday > backups/old.db; ln -s backups/old.db latest.db; ln -s backups there; : > empty.db";
const LINES = [
  // a file size limit truncates a write, as a nearly full disk does
  "trap '' XFSZ; ulimit -f 9; etcdctl snapshot save cut.db",
  "etcdctl snapshot save backups",
  "etcdctl snapshot save backups/",
  "etcdctl snapshot save there/",
  "etcdctl snapshot save latest.db",
  "etcdctl snapshot save none/new.db",
  "etcdctl snapshot save empty.db/new.db",
  "etcdutl snapshot restore backups",
  "etcdutl snapshot restore empty.db",
  "etcdutl snapshot restore none.db",
  "etcdutl snapshot restore empty.db/new.db",
];

describe.skipIf(!isBuilt(release))(
  `snapshot commands with invalid files, compared with etcd ${release.version} (${needsRelease(release)})`,
  () => {
    let cluster: ClusterProcesses;
    beforeAll(async () => {
      cluster = await ClusterProcesses.create();
      await cluster.startNew([false]);
    });
    afterAll(() => cluster.end());

    async function outcome(line: string, program: string): Promise<unknown> {
      const cwd = mkdtempSync(join(cluster.directory, "files-"));
      const env = { PATH: `${dirname(program)}:${process.env.PATH}`, ETCDCTL_ENDPOINTS: cluster.endpoints[0] };
      const { code, stderr } = await outcomeOf("sh", ["-c", `${FILES}; ${line}`], { cwd, env });
      const files = readdirSync(cwd, { recursive: true, withFileTypes: true }).map(
        (one) => `${one.name}${one.isSymbolicLink() ? "@" : ""}`,
      );
      // on ext4, etcd can seek in a directory and then fails to read it; on tmpfs the seek fails
      const error = /^Error: .*/m
        .exec(stderr)?.[0]
        .replace("seek backups: invalid argument", "read backups: is a directory");
      return { code, error, files: files.sort(), older: readFileSync(join(cwd, "backups/old.db"), "latin1") };
    }

    it.each(LINES)("%s", async (line) => {
      expect(await outcome(line, await ourEtcd())).toEqual(await outcome(line, release.etcdctl));
    });
  },
);
