/**
 * Rotates one log: older logs are renumbered or dated, the current log becomes the newest of them, and a new log is
 * started.
 */
import { posix } from "node:path";
import type { ProgramIo } from "../../../../programs/program.ts";
import { formatted } from "../../../tools/dates/format.ts";
import type { LogSettings } from "./configuration.ts";
import {
  chmodSync,
  closeSync,
  copyFileSync,
  existsSync,
  keepOwner,
  openSync,
  readdirSync,
  renameSync,
  rmSync,
  statSync,
  truncateSync,
  utimesSync,
} from "../../../../base/platform/permissions/fs.ts";
import type { Accounts } from "../../../accounts.ts";

export class RotationError extends Error {}

const DAY_MS = 86_400_000;

export const oldDirectoryOf = (log: string, { oldDir }: LogSettings): string =>
  posix.resolve(posix.dirname(log), oldDir);

export class Rotation {
  /** the parts of an old log's name before and after its number or date */
  private readonly stem: string;
  private readonly ending: string;
  private readonly dateFormat: string;

  constructor(
    private readonly io: ProgramIo,
    private readonly accounts: Accounts,
    private readonly settings: LogSettings,
    private readonly log: string,
    /** called for each step */
    private readonly say: (text: string) => void,
    /** only report the steps */
    private readonly dry: boolean,
  ) {
    this.ending = log.endsWith(settings.extension) ? settings.extension : "";
    this.stem = posix.join(
      oldDirectoryOf(log, settings),
      posix.basename(log.slice(0, log.length - this.ending.length)),
    );
    this.dateFormat = settings.dateFormat ?? (settings.every === "hour" ? "-%Y%m%d%H" : "-%Y%m%d");
  }

  /** @returns the log's new name @throws RotationError */
  async turn(now: Date): Promise<string> {
    const { settings, log } = this;
    const name = settings.dateExt
      ? `${this.stem}${formatted(this.dateFormat, now)}${this.ending}`
      : this.numberedAs(settings.start);
    if (settings.dateExt) {
      const there = [name, `${name}.gz`].find((one) => this.isThere(one));
      if (there !== undefined) throw new RotationError(`destination ${there} already exists, skipping rotation`);
      if (settings.compress) for (const old of this.dated()) if (!old.endsWith(".gz")) await this.pack(old);
    } else {
      if (settings.compress && settings.delayCompress && this.isThere(name)) await this.pack(name);
      this.moveOn();
    }
    if (settings.copyTruncate || settings.copy) {
      this.step(`copying ${log} to ${name}`, () => copied(this.io.path(log), this.io.path(name)));
      if (settings.copyTruncate) this.step(`truncating ${log}`, () => truncateSync(this.io.path(log)));
      return name;
    }
    const { mode, ...before } = statSync(this.io.path(log));
    this.step(`renaming ${log} to ${name}`, () => renameSync(this.io.path(log), this.io.path(name)));
    if (settings.create) {
      const [user = "", group = ""] = settings.owner;
      const [uid, gid] = [
        this.accounts.id("passwd", user) ?? before.uid,
        this.accounts.id("group", group) ?? before.gid,
      ];
      const own = settings.mode ?? mode & 0o777;
      this.step(`creating new ${log} mode = 0${own.toString(8)} uid = ${uid} gid = ${gid}`, () => {
        closeSync(openSync(this.io.path(log), "w"));
        keepOwner(this.io.path(log), { uid, gid });
        chmodSync(this.io.path(log), own);
      });
    }
    return name;
  }

  /** Runs after the scripts: compresses the rotated log if configured, and deletes excess logs. */
  async finish(name: string): Promise<void> {
    const { settings } = this;
    if (settings.compress && !settings.delayCompress) await this.pack(name);
    const all = settings.dateExt ? this.dated() : this.numbered().flatMap((number) => this.filesOf(number));
    const surplus = settings.dateExt
      ? all.slice(0, -settings.rotate || undefined)
      : this.numbered().flatMap((number) => (number >= settings.start + settings.rotate ? this.filesOf(number) : []));
    const isAged = (old: string): boolean =>
      settings.maxAge > 0 &&
      !old.startsWith(name) &&
      Math.floor((Date.now() - statSync(this.io.path(old)).mtimeMs) / DAY_MS) > settings.maxAge;
    for (const old of all)
      if (surplus.includes(old) || isAged(old)) this.step(`removing old log ${old}`, () => rmSync(this.io.path(old)));
  }

  private numberedAs(number: number): string {
    return `${this.stem}.${number}${this.ending}`;
  }

  /** Both the uncompressed and the compressed file. */
  private filesOf(number: number): string[] {
    return ["", ".gz"].map((end) => `${this.numberedAs(number)}${end}`).filter((name) => this.isThere(name));
  }

  private isThere(name: string): boolean {
    return existsSync(this.io.path(name));
  }

  private step(text: string, act: () => void): void {
    this.say(text);
    if (!this.dry) act();
  }

  private async pack(name: string): Promise<void> {
    this.say(`compressing log with: /bin/gzip`);
    if (!this.dry && (await this.io.spawn?.(["gzip", "-f", name], {})) !== 0)
      throw new RotationError(`failed to compress log ${name}`);
  }

  private moveOn(): void {
    for (const number of this.numbered().toReversed()) {
      for (const old of this.filesOf(number)) {
        const next = old.replace(this.numberedAs(number), () => this.numberedAs(number + 1));
        this.step(`renaming ${old} to ${next}`, () => renameSync(this.io.path(old), this.io.path(next)));
      }
    }
  }

  /** The old logs, each with the number or date in its name. */
  private marked(): (readonly [name: string, mark: string])[] {
    const directory = posix.dirname(this.stem);
    return (this.isThere(directory) ? readdirSync(this.io.path(directory)) : []).sort().flatMap((file) => {
      const name = posix.join(directory, file);
      const plain = name.replace(/\.gz$/, "");
      return plain.startsWith(this.stem) && plain.endsWith(this.ending)
        ? [[name, plain.slice(this.stem.length, plain.length - this.ending.length)] as const]
        : [];
    });
  }

  /** The numbers of the old logs, newest first. */
  private numbered(): number[] {
    const numbers = this.marked().flatMap(([, mark]) => /^\.(\d+)$/.exec(mark)?.[1] ?? []);
    return [...new Set(numbers.map(Number))].sort((a, b) => a - b);
  }

  /** The dated old logs, oldest first. */
  private dated(): string[] {
    const form = (text: string): string => text.replace(/\d/g, "0");
    return this.marked().flatMap(([name, mark]) =>
      form(mark) === form(formatted(this.dateFormat, new Date())) ? [name] : [],
    );
  }
}

function copied(from: string, to: string): void {
  const { atime, mtime, mode } = statSync(from);
  copyFileSync(from, to);
  keepOwner(to, statSync(from));
  chmodSync(to, mode & 0o777);
  utimesSync(to, atime, mtime);
}
