/** Exports a lab's etcd cluster and its data for real etcd. The lab may be open or closed, and is not changed. */
import { chmod, mkdir, readdir, rm, rmdir, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { CommandError } from "../../contract/backend.ts";
import type { Lab } from "../lab.ts";
import { type LabFile, readLabFile } from "../library/lab-file.ts";
import { composeFiles } from "./compose.ts";
import { type HostSettings, readHostSettings } from "./host-settings.ts";
import { kubernetesFiles } from "./kubernetes.ts";
import { snapshotLab } from "./lab-snapshot.ts";
import { type ExportPlan, planExport } from "./plan.ts";

const WRITERS = { compose: composeFiles, kubernetes: kubernetesFiles };

export interface ExportOptions {
  /** the lab's directory */
  readonly lab: string;
  readonly to: keyof typeof WRITERS;
  /** it must be absent or empty */
  readonly directory: string;
  /** the host whose data is exported; undefined: the most up-to-date one */
  readonly host: string | undefined;
  /** a private directory, which the caller deletes */
  readonly scratch: string;
  /** opens the lab in a directory without starting it */
  readonly open: (directory: string) => Promise<Lab>;
  readonly now: Date;
  readonly signal: AbortSignal;
}

export interface ExportResult {
  readonly plan: ExportPlan;
  readonly host: string;
  /** the commands that start the cluster */
  readonly start: readonly string[];
}

/** A running lab can delete a file while its directory is being copied. */
const COPY_ATTEMPTS = 3;

/** Leaves nothing behind if it fails. @throws CommandError, LabDirectoryError, a system error, or the signal's reason */
export async function exportLab(options: ExportOptions): Promise<ExportResult> {
  const { directory, scratch, signal } = options;
  const file = readLabFile(options.lab);
  if (file === undefined) throw new CommandError("unknown-lab", `${options.lab} is not a lab`);
  if (file.addresses.length === 0)
    throw new CommandError("failed", `${file.name} has never been started, so it has no data: start it first`);
  const names = file.addresses.map(({ host }) => host);
  if (options.host !== undefined && !names.includes(options.host))
    throw new CommandError("unknown-host", `no host ${options.host} in this lab: ${names.join(", ")}`);
  const isNew = await createDirectory(directory);
  const written = new Set(["snapshot.db"]);
  const isPrivate = file.shape?.rehearsal === true;
  try {
    if (isPrivate) await chmod(directory, 0o700);
    const hosts = await hostsOf(options, file);
    const sources = hosts.filter(({ host }) => host === (options.host ?? host));
    const snapshot = await snapshotLab(sources, scratch, join(directory, "snapshot.db"), signal);
    const plan = planExport(file.name, hosts, snapshot);
    const { files, secrets, start } = WRITERS[options.to](plan, options.now);
    for (const [name, text] of Object.entries({ ...files, ...secrets })) {
      const path = join(directory, name);
      written.add(name.split("/")[0]!);
      await mkdir(dirname(path), { recursive: true, mode: 0o700 });
      await writeFile(path, text, { flag: "wx", mode: isPrivate || name in secrets ? 0o600 : 0o644 });
    }
    signal.throwIfAborted();
    return { plan, host: snapshot.source.host, start };
  } catch (error) {
    for (const name of written) await rm(join(directory, name), { recursive: true, force: true });
    if (isNew) await rmdir(directory);
    throw error;
  }
}

/** @returns false if it existed and is empty */
async function createDirectory(directory: string): Promise<boolean> {
  const refusal = new CommandError("failed", `${directory} already exists and is not an empty directory`);
  try {
    if ((await mkdir(directory, { recursive: true, mode: 0o700 })) !== undefined) return true;
  } catch (error) {
    throw (error as NodeJS.ErrnoException).code === "EEXIST" ? refusal : error;
  }
  if ((await readdir(directory)).length > 0) throw refusal;
  return false;
}

async function hostsOf({ lab, scratch, open }: ExportOptions, file: LabFile): Promise<HostSettings[]> {
  for (let attempt = 1; ; attempt++) {
    const copy = join(scratch, `lab-${attempt}`);
    await mkdir(copy);
    try {
      return await readHostSettings(lab, file, copy, open);
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== "ENOENT" || attempt === COPY_ATTEMPTS) throw error;
    }
  }
}
