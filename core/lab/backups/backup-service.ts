/**
 * The backups that are open in the app, for all windows and labs. One child process reads them, and runs only while one
 * is open. Nothing here reaches a lab's state, log or recording.
 */
import { randomBytes } from "node:crypto";
import { constants, createWriteStream } from "node:fs";
import { cp, mkdtemp, rm, utimes, writeFile } from "node:fs/promises";
import { basename, join, sep } from "node:path";
import type { Readable } from "node:stream";
import { pipeline } from "node:stream/promises";
import type { RehearsalSource, RehearsalSubject } from "../../recovery/cluster-profile/index.ts";
import { CommandError } from "../../contract/backend.ts";
import type { RehearsalSettings } from "../../contract/rehearsal/commands.ts";
import { type Args, type CommandsOf, type ServedBy, isServedBy } from "../../contract/commands.ts";
import { dispatch, type Handlers } from "../../contract/handlers.ts";
import { type Action, BackupSession } from "./backup-session.ts";
import { checkCopy } from "./copy-limit.ts";
import { createLabFrom, type LabLibrary } from "./create-lab.ts";
import { DiagnosisService } from "./diagnosis/diagnosis-service.ts";
import { ReaderProcess } from "./reader-process.ts";
import type { NamedPath, ReaderCommand, ReaderCommands } from "./reader-protocol.ts";

/** Each has the index of its keys in memory, and may have a copy on disk. */
export const OPEN_BACKUPS_MAX = 8;
const WRITE_BUFFER_BYTES = 4 * 1024 * 1024;

export interface Upload {
  /** only for display */
  readonly name: string;
  readonly bytes: number;
  /** of the user's file, in ms since 1970; `check` reports its age */
  readonly modifiedAt: number;
  /** fails if it ends before `bytes` */
  readonly content: Readable;
}

export interface RehearsalReading {
  readonly source: RehearsalSource;
  /** aborted when the backup is closed, fails, or gets other keys */
  readonly outdated: AbortSignal;
}

export class BackupService {
  readonly diagnosis: DiagnosisService;
  private readonly sessions = new Map<string, BackupSession>();
  /** removals and reader exits in progress, which `close` waits for */
  private readonly cleanups = new Set<Promise<void>>();
  private reader: ReaderProcess | undefined;
  private closed = false;

  private readonly handlers: Handlers<CommandsOf<"backups">> = {
    "backups.list": () => ({
      backups: [...this.sessions.values()].flatMap(({ view }) => view ?? []),
      diagnosis: this.diagnosis.status,
    }),
    // Another window may have closed it already.
    "backups.close": ({ id }) => (this.sessions.has(id) ? this.remove(this.find(id)) : null),
    "backups.cancel": ({ id }) => this.find(id).cancel(),
    "backups.unlock": (args) => this.unlock(args),
    "backups.useFiles": (args) => this.read([args.id], "backups.useFiles", args),
    "backups.check": (args) => this.read([args.id], "backups.check", args),
    "backups.size": (args) => this.read([args.id], "backups.size", args),
    "backups.search": (args) => this.read([args.id], "backups.search", args),
    "backups.object": (args) => this.read([args.id], "backups.object", args),
    "backups.timeline": (args) => this.read([args.id], "backups.timeline", args),
    "backups.changes": (args) => this.read([args.id], "backups.changes", args),
    "backups.undo": (args) => this.read([args.id], "backups.undo", args),
    "backups.diffChange": (args) => this.read([args.id], "backups.diffChange", args),
    "backups.useOlder": (args) => this.useOlder(args),
    "backups.helmReleases": (args) => this.read([args.id], "backups.helmReleases", args),
    "backups.extract": (args) => this.read([args.id], "backups.extract", args),
    "backups.diff": (args) => this.read([args.old, args.new], "backups.diff", args),
    "backups.diffObject": (args) => this.read([args.old, args.new], "backups.diffObject", args),
    "backups.createLab": ({ id }) =>
      this.run([id], async (task) => {
        const { name: fileName } = this.find(id);
        const source = await this.reader!.call("backups.restoreSource", { id }, task);
        return createLabFrom(this.library, fileName, source, task);
      }),
  };

  constructor(private readonly library: LabLibrary) {
    this.diagnosis = new DiagnosisService(library, this);
  }

  /** Begins to open a file or a data directory. @returns its ID @throws CommandError */
  openInPlace(path: string): string {
    const session = this.add(basename(path));
    this.open(session, path);
    return session.id;
  }

  /** @throws CommandError if an upload of this size would be refused */
  async checkUpload(bytes: number): Promise<void> {
    this.checkCapacity();
    await checkCopy(this.library.catalog.directory, bytes, "file");
  }

  /** Writes a private temporary copy, and begins to open it. @returns its ID @throws CommandError, or a system error */
  async upload({ name, bytes, modifiedAt, content }: Upload): Promise<string> {
    await this.checkUpload(bytes);
    return this.openWritten(name, async (path, signal) => {
      const file = createWriteStream(path, { flags: "wx", mode: 0o600, highWaterMark: WRITE_BUFFER_BYTES });
      await pipeline(content, file, { signal });
      const modified = new Date(modifiedAt);
      if (modified.getTime() > 0) await utimes(path, modified, modified);
    });
  }

  /** Copies a temporary file or directory, and begins to open it. @returns its ID @throws as `upload` does */
  openCopy({ path: source, name }: NamedPath): Promise<string> {
    const options = { recursive: true, preserveTimestamps: true, mode: constants.COPYFILE_FICLONE };
    return this.openWritten(name, (path) => cp(source, path, options));
  }

  /** @throws CommandError */
  execute(name: ServedBy<"backups" | "diagnosis">, args: unknown): Promise<unknown> {
    return isServedBy(name, "diagnosis")
      ? dispatch(this.diagnosis.handlers, name, args)
      : dispatch(this.handlers, name, args);
  }

  /** @throws CommandError */
  async rehearsalSubject(id: string): Promise<{ readonly subject: RehearsalSubject; readonly closed: AbortSignal }> {
    const closed = this.find(id).closed.signal;
    return { subject: await this.read([id], "backups.rehearsalSubject", { id }), closed };
  }

  /** @throws CommandError */
  rehearsalSource(
    id: string,
    { configFiles, distribution, overrides, namespace }: RehearsalSettings,
  ): Promise<RehearsalReading> {
    return this.run([id], async (task) => {
      const session = this.find(id);
      const outdated = session.outdated.signal;
      const directory = await mkdtemp(join(session.directory.path, "config-"));
      try {
        for (const { name, content } of configFiles) await writeFile(join(directory, name), content, "base64");
        const configPaths = configFiles.map(({ name }) => join(directory, name));
        const args = {
          id,
          configPaths,
          overrides,
          distribution: distribution || undefined,
          namespace: namespace || undefined,
        };
        const source = await this.reader!.call("backups.rehearsalSource", args, task);
        // The user knows these files by their names only.
        const inJson = JSON.stringify(directory + sep).slice(1, -1);
        return {
          source: JSON.parse(JSON.stringify(source).replaceAll(inJson, "")) as RehearsalSource,
          outdated,
        };
      } finally {
        await rm(directory, { recursive: true, force: true });
      }
    });
  }

  /** Resolves when the reader has exited and all temporary files are removed. */
  async close(): Promise<void> {
    this.closed = true;
    for (const session of this.sessions.values()) void this.remove(session);
    await Promise.all([...this.cleanups, this.diagnosis.close()]);
  }

  private async openWritten(
    name: string,
    write: (path: string, signal: AbortSignal) => Promise<void>,
  ): Promise<string> {
    const session = this.add(name);
    const path = join(session.directory.path, "upload");
    try {
      await BackupSession.run([session], async ({ signal }) => {
        await write(path, signal);
        signal.throwIfAborted();
      });
    } catch (error) {
      await this.remove(session);
      throw error;
    }
    this.open(session, path);
    return session.id;
  }

  private async unlock(args: Args<"backups.unlock">): Promise<null> {
    const session = this.find(args.id);
    await this.read([args.id], "backups.unlock", args);
    session.hasEncryptionConfig ||= args.encryptionConfig !== null;
    session.hasToken ||= args.token !== null;
    session.outdated.abort();
    session.outdated = new AbortController();
    return null;
  }

  private useOlder(args: Args<"backups.useOlder">): Promise<null> {
    const { id, older } = args;
    return this.run(older === null ? [id] : [id, older], async (task) => {
      const session = this.find(id);
      await this.reader!.call("backups.useOlder", args, task);
      session.olderSnapshot = older !== null && this.sessions.has(older) ? older : null;
      return null;
    });
  }

  /** Passes a command to the reader once the backups are ready. */
  private read<K extends ReaderCommand>(
    ids: readonly string[],
    name: K,
    args: ReaderCommands[K]["args"],
  ): Promise<ReaderCommands[K]["reply"]> {
    return this.run(ids, (task) => this.reader!.call(name, args, task));
  }

  /** Runs an action once the backups are ready. The reader is running then. */
  private run<T>(ids: readonly string[], action: Action<T>): Promise<T> {
    const sessions = ids.map((id) => this.find(id));
    return BackupSession.run(sessions, async (task) => {
      // A cancellation must not wait for the other backup of a comparison to open.
      const canceled = new Promise((resolve) => task.signal.addEventListener("abort", resolve));
      await Promise.race([Promise.all(sessions.map((session) => session.whenReady())), canceled]);
      task.signal.throwIfAborted();
      return action(task);
    });
  }

  private find(id: string): BackupSession {
    const session = this.sessions.get(id);
    if (session === undefined) throw new CommandError("unknown-backup", "this backup has been closed");
    return session;
  }

  private checkCapacity(): void {
    if (this.closed) throw new CommandError("failed", "the app is shutting down");
    if (this.sessions.size >= OPEN_BACKUPS_MAX)
      throw new CommandError("too-many", `${OPEN_BACKUPS_MAX} backups are already open: close one first`);
  }

  private add(name: string): BackupSession {
    this.checkCapacity();
    // Random, so that a URL from an earlier run does not show another file.
    const session = new BackupSession(randomBytes(6).toString("hex"), name, this.library.catalog.temporaryDirectory());
    this.sessions.set(session.id, session);
    return session;
  }

  private open(session: BackupSession, path: string): void {
    const { id, name, directory } = session;
    const reader = (this.reader ??= this.startReader());
    void session
      .open((task) => reader.call("backups.open", { id, path, name, temporaryDirectory: directory.path }, task))
      .then(() => (session.state === "failed" && this.sessions.has(id) ? this.release(session) : undefined));
  }

  private startReader(): ReaderProcess {
    const reader = new ReaderProcess(this.library.dist);
    void reader.exited.then(({ message }) => {
      if (this.reader !== reader) return;
      this.reader = undefined;
      for (const session of this.sessions.values()) {
        if (session.state !== "ready") continue;
        session.fail(message);
        void this.release(session);
      }
    });
    return reader;
  }

  private remove(session: BackupSession): Promise<void> {
    this.sessions.delete(session.id);
    return this.release(session);
  }

  /** Ends the work on a backup that has failed or was removed, and deletes its temporary files. */
  private release(session: BackupSession): Promise<void> {
    session.closed.abort();
    session.outdated.abort();
    for (const one of this.sessions.values()) if (one.olderSnapshot === session.id) one.olderSnapshot = null;
    const { reader } = this;
    const isNeeded = [...this.sessions.values()].some(({ state }) => state === "opening" || state === "ready");
    if (!isNeeded) this.reader = undefined;
    const cleanup = (async () => {
      await Promise.all([session.cancel(), isNeeded ? undefined : reader?.kill()]);
      // This fails only if the reader has exited, which also closes its files.
      await reader?.call("backups.close", { id: session.id }).catch(() => undefined);
      await session.removeFiles();
    })().finally(() => this.cleanups.delete(cleanup));
    this.cleanups.add(cleanup);
    return cleanup;
  }
}
