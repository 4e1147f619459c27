/** quorum-lab lab export: writes a lab's cluster for Docker Compose or Kubernetes, and prints the next commands. */
import { resolve } from "node:path";
import { nodeClock } from "../base/platform/node/clock.ts";
import { plural } from "../base/text/numbers.ts";
import { plainLine } from "../base/text/plain-line.ts";
import { exportLab } from "../lab/export/index.ts";
import { createLab, type LabCatalog, spawnNodeMember } from "../lab/index.ts";
import { hasLab } from "../lab/library/lab-file.ts";
import { quote } from "../userland/shell/quote.ts";
import { warnOfBackupCopy } from "./backup-copy-warning.ts";
import { etcdProgram } from "./directories.ts";
import type { LabRequest } from "./lab-arguments.ts";
import { withProgress } from "./progress-line.ts";
import { resolveLabDirectory } from "./resolve-lab.ts";

/** @throws CommandError, LabDirectoryError */
export async function runExport(
  { lab, to, directory, host }: Extract<LabRequest, { verb: "export" }>,
  catalog: LabCatalog,
  signal: AbortSignal,
): Promise<void> {
  const path = resolveLabDirectory(lab, catalog);
  // Throws the error that lists the available labs.
  if (!hasLab(path)) catalog.find(lab);
  warnOfBackupCopy(path, "the export");
  const scratch = catalog.temporaryDirectory();
  const parts = { clock: nodeClock, spawnMember: spawnNodeMember, etcdProgram: etcdProgram(), programs: {} };
  const result = await withProgress("Exporting", () =>
    exportLab({
      lab: path,
      to,
      directory: resolve(directory),
      host,
      scratch: scratch.path,
      open: (copy) =>
        createLab({
          ...parts,
          directory: copy,
          otherBlocks: catalog.otherBlocks("export"),
          name: "export",
          members: 1,
          version: "",
        }),
      now: new Date(),
      signal,
    }),
  ).finally(() => scratch.remove());
  const { labName, members, release, tls, auth, snapshot, notes } = result.plan;
  const security = tls ? `mTLS with new certificates${auth ? ", auth" : ""}` : "no TLS, no auth";
  const lines = [
    `Exported ${labName} to ${directory}`,
    `  Cluster: etcd ${release}; ${members.join(", ")}; ${security}`,
    `  Data:    ${plural(snapshot.keys, "key")} at revision ${snapshot.revision}, from ${result.host}`,
    ...notes.map((note) => `  Note:    ${note}`),
    "",
    "Start it (README.md has the details):",
    ...[`cd ${quote(resolve(directory))}`, ...result.start].map((command) => `  ${command}`),
  ];
  process.stdout.write(`${lines.map(plainLine).join("\n")}\n`);
}
