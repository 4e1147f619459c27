/**
 * Restores a backup into a new lab of the library. The lab has one member and no API server, so no controller changes
 * the data and no webhook in it is called.
 */
import { appendFileSync, mkdirSync, statSync } from "node:fs";
import { dirname, join } from "node:path";
import type { Task } from "../../recovery/etcd-files/index.ts";
import { ETCD_RELEASES, isEtcdMinor, isSince37, VERSION_VARIABLE } from "../../base/platform/etcd-versions.ts";
import { CommandError } from "../../contract/backend.ts";
import type { Reply } from "../../contract/commands.ts";
import { LAB_NAME_CHARS_MAX, type LabEtcd, nameProblem, PLAIN_SHAPE } from "../../contract/labs/state.ts";
import { CONFIG_FILE } from "../../hosts/member/member-files.ts";
import { cleanEnvironment, spawnNodeMember } from "../../hosts/member/member-process.ts";
import type { SimulatedHost } from "../../hosts/simulated-host.ts";
import type { Lab } from "../lab.ts";
import type { LabCatalog } from "../library/catalog.ts";
import { spaceProblem } from "../library/free-space.ts";
import type { RestoreSource } from "./reader-protocol.ts";

export interface LabLibrary {
  readonly catalog: LabCatalog;
  /** opens the lab in that directory without starting it @throws LabDirectoryError */
  readonly open: (directory: string, id: string) => Promise<Lab>;
  /** the built dist directory, with the programs that read and restore backups */
  readonly dist: string;
}

const DEFAULT_QUOTA_BYTES = 2 * 1024 ** 3;
const PROGRESS_MS = 200;

/** Leaves nothing behind if it fails or is canceled. @throws CommandError, or the signal's reason */
export async function createLabFrom(
  { catalog, open, dist }: LabLibrary,
  fileName: string,
  source: RestoreSource,
  task: Required<Task>,
): Promise<Reply<"backups.createLab">> {
  const etcd = labVersionFor(source.etcdVersion);
  const problem = await spaceProblem(catalog.directory, [source.bytes]);
  if (problem !== "") throw new CommandError("too-large", problem);
  // With mTLS, other users of this computer cannot read the backup's Secrets through the member's port.
  const shape = { ...PLAIN_SHAPE, voters: 1, tls: true, etcd, rehearsal: true as const };
  const id = await catalog.createPrepared(labNameFor(fileName), shape, async (directory) => {
    // Opening the lab creates its host, whose address the restored member needs.
    const lab = await open(directory, "restore");
    try {
      const host = lab.machine("m1");
      await restore(join(dist, "bin", "etcdutl"), ETCD_RELEASES[etcd], source, host, task);
      if (source.bytes * 2 > DEFAULT_QUOTA_BYTES)
        appendFileSync(host.files.real(CONFIG_FILE), `quota-backend-bytes: ${source.bytes * 2}\n`);
    } finally {
      await lab.close();
    }
    task.signal.throwIfAborted();
  });
  return { lab: id, note: [...versionNote(source.etcdVersion, etcd), ...source.notes].join(" ") };
}

/** The oldest version that can run the data: a snapshot saved by a newer one would not start on the user's cluster. */
function labVersionFor(version: string): LabEtcd {
  if (isEtcdMinor(version)) return version;
  if (!isSince37(version)) return "3.6";
  throw new CommandError("unsupported", `this backup is of etcd ${version}, and a lab runs etcd 3.6 or 3.7`);
}

function versionNote(version: string, etcd: LabEtcd): string[] {
  if (version === etcd) return [];
  const origin = version === "" ? "The backup does not store its etcd version" : `The backup is of etcd ${version}`;
  return [`${origin}. The lab runs ${etcd}, so a snapshot saved in it may not start on an older etcd.`];
}

function labNameFor(fileName: string): string {
  // Leaves room for the number that makes it unique.
  const name = fileName.slice(0, LAB_NAME_CHARS_MAX - " (999)".length).trim();
  return nameProblem(name) === "" ? name : "Restored backup";
}

/** Runs `etcdutl snapshot restore` as a process, because it hashes and copies the whole file. */
async function restore(
  program: string,
  release: string,
  source: RestoreSource,
  host: SimulatedHost,
  { signal, onProgress }: Required<Task>,
): Promise<void> {
  signal.throwIfAborted();
  const dataDir = host.files.real(host.dataDirectory());
  const { peerUrl } = host.view();
  mkdirSync(dirname(dataDir), { recursive: true });
  const flags = [
    `--data-dir=${dataDir}`,
    `--name=${host.name}`,
    `--initial-cluster=${host.name}=${peerUrl}`,
    `--initial-advertise-peer-urls=${peerUrl}`,
    `--skip-hash-check=${!source.hasDigest}`,
  ];
  const child = spawnNodeMember({
    program,
    args: ["snapshot", "restore", source.path, ...flags],
    env: { ...cleanEnvironment(), [VERSION_VARIABLE]: release },
    cwd: dirname(program),
  });
  let output = "";
  child.onOutput((data) => (output += data.toString()));
  const kill = (): boolean => child.kill("SIGKILL");
  signal.addEventListener("abort", kill);
  const timer = setInterval(() => {
    // The copy is a sparse file of the full length, so its blocks show how much has been written.
    const blocks = statSync(join(dataDir, "member/snap/db"), { throwIfNoEntry: false })?.blocks ?? 0;
    onProgress({ phase: "restoring", done: Math.min(source.bytes, blocks * 512), total: source.bytes });
  }, PROGRESS_MS);
  const failure = await new Promise<string>((resolve) =>
    child.onExit((code, killedBy, problem) =>
      resolve(code === 0 ? "" : (problem ?? /^Error: (.*)/m.exec(output)?.[1] ?? killedBy ?? `exit code ${code}`)),
    ),
  );
  clearInterval(timer);
  signal.removeEventListener("abort", kill);
  if (failure !== "") throw new CommandError("failed", `etcdutl snapshot restore failed: ${failure}`);
}
