/** The app's diagnosis, for all windows and labs. Nothing here reaches a lab's state, log or recording. */
import { join } from "node:path";
import type { Readable } from "node:stream";
import { CommandError } from "../../../contract/backend.ts";
import {
  type DiagnosisStatus,
  isInInput,
  SALVAGED_NAMES,
  type SalvagedFile,
  type SalvageSummary,
  type UploadEntry,
} from "../../../contract/diagnosis/commands.ts";
import type { CommandsOf } from "../../../contract/commands.ts";
import type { DiagnosisReport } from "../../../contract/diagnosis/report.ts";
import type { Handlers } from "../../../contract/handlers.ts";
import type { Platform } from "../../../contract/diagnosis/platforms.ts";
import { checkCopy } from "../copy-limit.ts";
import type { LabLibrary } from "../create-lab.ts";
import type { NamedPath } from "../reader-protocol.ts";
import { DiagnosisInputs } from "./inputs.ts";
import { Job } from "./job.ts";
import { Tickets } from "./tickets.ts";
import { checkEntries, totalBytes } from "./upload.ts";

/** Each returns the backup's ID. */
interface BackupOpener {
  openInPlace(path: string): string;
  openCopy(source: NamedPath): Promise<string>;
}

export class DiagnosisService {
  private readonly inputs: DiagnosisInputs;
  private readonly announced = new Tickets<readonly UploadEntry[]>();
  private readonly downloads = new Tickets<NamedPath>();
  private readonly jobs: { diagnosis?: Job<DiagnosisReport>; salvage?: Job<SalvageSummary> } = {};
  private platform: Platform | null = null;
  /** resolves when all discarded jobs have exited, and their files are removed */
  private discarded: Promise<unknown> = Promise.resolve();

  readonly handlers: Handlers<CommandsOf<"diagnosis">> = {
    "backups.diagnosis.paste": ({ text }) => {
      this.inputs.add({ text, name: "pasted log" });
      this.discard("diagnosis");
    },
    "backups.diagnosis.announce": async ({ entries }) => {
      checkEntries(entries);
      this.inputs.checkCapacity();
      await checkCopy(this.library.catalog.directory, totalBytes(entries), entries[0]!.kind);
      return this.announced.issue(entries);
    },
    "backups.diagnosis.remove": ({ name }) => {
      this.discard("diagnosis");
      // A salvage would take files that disappear under it for damage.
      return this.inputs.remove(name, Promise.all([this.discarded, this.jobs.salvage?.cancel()]));
    },
    "backups.diagnosis.run": () => this.diagnose(),
    "backups.diagnosis.platform": ({ platform }) => {
      this.platform = platform;
      this.diagnose();
    },
    "backups.diagnosis.salvage": () => this.salvage(),
    "backups.diagnosis.cancel": ({ job }) => this.jobs[job]?.cancel(),
    "backups.diagnosis.reports": () => ({
      diagnosis: this.jobs.diagnosis?.result ?? null,
      salvage: this.jobs.salvage?.result ?? null,
    }),
    "backups.diagnosis.download": ({ file }) => this.downloads.issue(this.salvaged(file)),
    "backups.diagnosis.open": async ({ name }) => ({ id: await this.openAsBackup(name) }),
    "backups.diagnosis.close": () => this.close(),
  };

  constructor(
    private readonly library: LabLibrary,
    private readonly backups: BackupOpener,
  ) {
    this.inputs = new DiagnosisInputs(library.catalog);
  }

  get status(): DiagnosisStatus {
    const { diagnosis, salvage } = this.jobs;
    const inputs = this.inputs.all.map(({ name }) => name);
    return { inputs, platform: this.platform, diagnosis: diagnosis?.status ?? null, salvage: salvage?.status ?? null };
  }

  /** The reports name it by its path, so that their commands work on this computer. @throws CommandError */
  addInPlace(path: string): void {
    if (!this.inputs.files.some((input) => input.path === path)) this.inputs.add({ path, name: path });
    this.discard("diagnosis");
  }

  /** @throws CommandError, or a system error */
  async upload(ticket: string, bytes: number, content: Readable): Promise<void> {
    const entries = this.announced.redeem(ticket);
    if (bytes !== totalBytes(entries))
      throw new CommandError("bad-argument", "the upload does not have the announced size");
    await this.inputs.upload(entries, content);
    this.discard("diagnosis");
  }

  /** @throws CommandError */
  download(ticket: string): NamedPath {
    return this.downloads.redeem(ticket);
  }

  /** Resolves when its processes have exited and its temporary files are removed. It can be used again. */
  async close(): Promise<void> {
    await this.inputs.cancelUploads();
    this.platform = null;
    this.discard("diagnosis");
    this.discard("salvage");
    await Promise.all([this.discarded, ...this.inputs.all.map(({ name }) => this.inputs.remove(name, this.discarded))]);
  }

  private diagnose(): void {
    this.discard("diagnosis");
    const [inputs, { platform }] = [this.inputs.all, this];
    if (inputs.length === 0) return;
    this.jobs.diagnosis = new Job(this.library, (reader, directory, task) =>
      reader.call("diagnose", { inputs, directory, platform }, task),
    );
  }

  private salvage(): void {
    const found = this.jobs.diagnosis?.result?.directories ?? [];
    const inputs = this.inputs.files.filter(({ name }) => found.some(({ path }) => isInInput(path, name)));
    if (inputs.length === 0) throw new CommandError("failed", "the diagnosis has no data directory: add one first");
    this.discard("salvage");
    this.jobs.salvage = new Job(this.library, (reader, directory, task) =>
      reader.call("salvage", { inputs, directory }, task),
    );
  }

  private salvaged(file: SalvagedFile): NamedPath {
    const { salvage } = this.jobs;
    if (salvage?.status.state !== "done") throw new CommandError("failed", "nothing has been salvaged");
    return { path: join(salvage.directory.path, SALVAGED_NAMES[file]), name: SALVAGED_NAMES[file] };
  }

  private openAsBackup(name: string | null): string | Promise<string> {
    if (name === null) return this.backups.openCopy(this.salvaged("snapshot"));
    const input = this.inputs.files.find((one) => one.name === name);
    if (input === undefined) throw new CommandError("bad-argument", "the diagnosis has no such file");
    return this.inputs.isCopy(name) ? this.backups.openCopy(input) : this.backups.openInPlace(input.path);
  }

  private discard(job: "diagnosis" | "salvage"): void {
    this.discarded = Promise.all([this.discarded, this.jobs[job]?.discard()]);
    delete this.jobs[job];
  }
}
