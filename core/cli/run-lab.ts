/** quorum-lab lab: manages the library of labs without the UI. */
import { resolve } from "node:path";
import { createInterface } from "node:readline/promises";
import { plainLine } from "../base/text/plain-line.ts";
import { CommandError } from "../contract/backend.ts";
import type { LabShape, RealEtcdRelease } from "../contract/labs/state.ts";
import { LabCatalog, type LabEntry, LabDirectoryError } from "../lab/index.ts";
import { ARCHIVE_EXTENSION } from "../lab/library/archive.ts";
import type { Progress } from "../lab/library/progress.ts";
import { warnOfBackupCopy } from "./backup-copy-warning.ts";
import { withProgress } from "./progress-line.ts";
import type { LabArguments } from "./lab-arguments.ts";
import { table } from "./backup/table.ts";
import { libraryDirectory, realEtcdChoicesDirectory, savedLabsDirectory } from "./directories.ts";
import { RealEtcdChoices } from "../lab/real-etcd/choices.ts";
import { realEtcdWords } from "./real-etcd.ts";

export function openCatalog(library: string | undefined, version: string): LabCatalog {
  const options = {
    directory: library ?? libraryDirectory(),
    saved: savedLabsDirectory(library),
    version,
    now: () => Date.now(),
    realEtcd: new RealEtcdChoices(realEtcdChoicesDirectory()),
  };
  try {
    return new LabCatalog(options);
  } catch (error) {
    // A container or a service often has no writable home directory.
    if (library === undefined && process.platform === "linux" && error instanceof Error && "syscall" in error)
      error.message += ". Labs and rehearsals need a writable home directory, or XDG_DATA_HOME.";
    throw error;
  }
}

/** @returns 0; 1 on failure; 130 if interrupted */
export async function runLab(args: LabArguments, version: string, signal: AbortSignal): Promise<number> {
  try {
    await perform(args, openCatalog(args.library, version), signal);
    return 0;
  } catch (error) {
    if (signal.aborted) {
      process.stderr.write("quorum-lab: interrupted; nothing was changed\n");
      return 130;
    }
    if (!(error instanceof CommandError || error instanceof LabDirectoryError)) throw error;
    process.stderr.write(`quorum-lab: ${error.message}\n`);
    return 1;
  }
}

async function perform({ request, json }: LabArguments, catalog: LabCatalog, signal: AbortSignal): Promise<void> {
  const say = (text: string): void => void process.stdout.write(`${text}\n`);
  const during = <T>(task: string, work: (progress: Progress) => Promise<T>): Promise<T> =>
    withProgress(task, (onProgress) => work({ signal, onProgress }));
  const realEtcdOf = (id: string): readonly RealEtcdRelease[] => catalog.realEtcdIn(catalog.directoryOf(id));
  const noteCopy = (lab: string): void => {
    if (realEtcdOf(catalog.find(lab)).length > 0)
      process.stderr.write(
        "quorum-lab: the copy runs the built-in etcd until you choose real etcd with lab set-etcd\n",
      );
  };
  switch (request.verb) {
    case "list": {
      const labs = await catalog.list(() => false);
      if (json) say(JSON.stringify(labs, null, 1));
      else if (labs.length === 0) say(`No labs in ${catalog.directory} yet. Create one: quorum-lab lab create NAME`);
      else process.stdout.write(labTable(labs));
      return;
    }
    case "create": {
      const id = catalog.create(request.name, request.shape, request.realEtcd);
      say(`${request.name}: ${shapeWords(request.shape, realEtcdOf(id))}. Start it: quorum-lab --lab ${id}`);
      return;
    }
    case "set-etcd": {
      const id = catalog.find(request.lab);
      catalog.setRealEtcd(id, request.realEtcd);
      say(`${request.lab} now runs ${realEtcdWords(realEtcdOf(id))}`);
      return;
    }
    case "clone": {
      warnOfBackupCopy(catalog.directoryOf(catalog.find(request.lab)), "the clone");
      const id = await during("Copying", (progress) =>
        catalog.clone(catalog.find(request.lab), request.name, progress),
      );
      say(`${request.name} is a copy of ${request.lab}. Start it: quorum-lab --lab ${id}`);
      noteCopy(request.lab);
      return;
    }
    case "rename":
      catalog.rename(catalog.find(request.lab), request.name);
      say(`Renamed ${request.lab} to ${request.name}`);
      return;
    case "delete": {
      const id = catalog.find(request.lab);
      const { name } = catalog.fileOf(id);
      await catalog.delete(id, request.confirm ?? (await typed(`Type ${name} to delete it permanently: `)));
      say(`Deleted ${name}`);
      return;
    }
    case "save": {
      warnOfBackupCopy(catalog.directoryOf(catalog.find(request.lab)), "the saved file");
      const file = request.file === undefined ? undefined : resolve(request.file);
      const { path, bytes } = await during("Saving", (progress) =>
        catalog.save(catalog.find(request.lab), file, ARCHIVE_EXTENSION, progress),
      );
      say(`${path} (${sizeWords(bytes)})`);
      noteCopy(request.lab);
      return;
    }
    case "export":
      return (await import("./export-lab.ts")).runExport(request, catalog, signal);
    case "open": {
      await catalog.sweep();
      const { id, name } = await during("Unpacking", (progress) =>
        catalog.import(resolve(request.file), request.name, progress),
      ).catch((error: unknown) => {
        if (!(error instanceof CommandError && error.code === "bad-archive")) throw error;
        // The message may quote the archive.
        const named = error.message.includes(resolve(request.file)) ? "" : `${request.file}: `;
        throw new CommandError(error.code, plainLine(named + error.message), { cause: error });
      });
      say(`${name} is in your library. Start it: quorum-lab --lab ${id}`);
      warnOfBackupCopy(catalog.directoryOf(id));
    }
  }
}

/** Returns "" if the input is not a terminal. */
async function typed(question: string): Promise<string> {
  if (process.stdin.isTTY !== true) return "";
  const lines = createInterface({ input: process.stdin, output: process.stderr });
  try {
    return await lines.question(question);
  } finally {
    lines.close();
  }
}

function labTable(labs: readonly LabEntry[]): string {
  const rows = labs.map((lab) => [
    lab.id,
    lab.name,
    lab.shape === null ? lab.problem : shapeWords(lab.shape, lab.realEtcd),
    sizeWords(lab.bytes),
    lab.usedAt === 0 ? "never used" : new Date(lab.usedAt).toISOString().slice(0, 16).replace("T", " "),
    lab.state === "stopped" ? "" : "open",
  ]);
  return table(rows, [], 2);
}

function shapeWords(
  {
    voters,
    learners,
    workers = 0,
    virtualIp,
    spare,
    empty,
    tls,
    auth,
    etcd,
    flags,
    flavour,
    kubernetes,
    rehearsal,
    zones = [],
  }: LabShape,
  real: readonly RealEtcdRelease[] = [],
): string {
  const counted = (count: number, one: string): string[] =>
    count === 0 ? [] : [`${count} ${one}${count === 1 ? "" : "s"}`];
  const parts = [
    ...counted(voters, "member"),
    ...counted(learners, "learner"),
    ...counted(workers, "worker"),
    ...counted(spare, empty === true ? "empty host" : "spare host"),
  ];
  return [
    parts.join(", "),
    ...counted(new Set(zones.filter((zone) => zone !== "")).size, "zone"),
    ...(virtualIp ? ["virtual IP"] : []),
    ...(tls ? ["TLS"] : []),
    ...(auth ? ["auth"] : []),
    ...(real.length > 0 ? [realEtcdWords(real)] : etcd === "3.6" ? ["etcd 3.6"] : []),
    ...(flags === "3.4" ? ["etcd 3.4 flags"] : []),
    ...(flavour === "kubeadm" ? ["kubeadm"] : kubernetes ? ["Kubernetes"] : []),
    ...(rehearsal === true ? ["full copy of a backup"] : []),
  ].join(", ");
}

/** Not `formatBytes`: these are sizes on disk, in the binary units of `du -h` and of the limits on a lab. */
function sizeWords(bytes: number): string {
  const units = ["B", "KiB", "MiB", "GiB"];
  const step = Math.min(units.length - 1, bytes < 1 ? 0 : Math.floor(Math.log2(bytes) / 10));
  return `${(bytes / 1024 ** step).toFixed(step === 0 || bytes / 1024 ** step >= 100 ? 0 : 1)} ${units[step]!}`;
}
