/** One log's turn: the older ones move on by a number, or get a date; it becomes the youngest of them, and a new one begins. */
import { posix } from "node:path";
import type { ProgramIo } from "../../../../programs/program.ts";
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
} from "../../../../ground/platform/rights/fs.ts";
import type { Accounts } from "../../accounts.ts";

export class RotationError extends Error {}

export class Rotation {
  constructor(
    private readonly io: ProgramIo,
    private readonly accounts: Accounts,
    private readonly settings: LogSettings,
    private readonly log: string,
    /** told of each step */
    private readonly say: (text: string) => void,
    /** the steps are only told */
    private readonly dry: boolean,
  ) {}

  /** @returns the log's new name @throws RotationError */
  async turn(now: Date): Promise<string> {
    const { settings, log } = this;
    const name = settings.dateExt ? `${log}-${stamp(now, settings.every === "hour")}` : `${log}.1`;
    if (settings.dateExt) {
      const there = [name, `${name}.gz`].find((one) => this.isThere(one));
      if (there !== undefined) throw new RotationError(`destination ${there} already exists, skipping rotation`);
      if (settings.compress) for (const old of this.dated()) if (!old.endsWith(".gz")) await this.pack(old);
    } else {
      if (settings.compress && settings.delayCompress && this.isThere(name)) await this.pack(name);
      this.moveOn();
    }
    if (settings.copyTruncate) {
      this.step(`copying ${log} to ${name}`, () => copied(this.io.path(log), this.io.path(name)));
      this.step(`truncating ${log}`, () => truncateSync(this.io.path(log)));
      return name;
    }
    const { mode, ...before } = statSync(this.io.path(log));
    this.step(`renaming ${log} to ${name}`, () => renameSync(this.io.path(log), this.io.path(name)));
    if (settings.create) {
      const [user = "", group = ""] = settings.owner;
      const [uid, gid] = [this.accounts.id("passwd", user) ?? before.uid, this.accounts.id("group", group) ?? before.gid];
      const own = settings.mode ?? mode & 0o777;
      this.step(`creating new ${log} mode = 0${own.toString(8)} uid = ${uid} gid = ${gid}`, () => {
        closeSync(openSync(this.io.path(log), "w"));
        keepOwner(this.io.path(log), { uid, gid });
        chmodSync(this.io.path(log), own);
      });
    }
    return name;
  }

  /** After the scripts have run: what was rotated may be packed, and those that are too many go. */
  async finish(name: string): Promise<void> {
    const { settings, log } = this;
    if (settings.compress && !settings.delayCompress) await this.pack(name);
    const gone = settings.dateExt ? this.dated().slice(0, -settings.rotate || undefined) : this.numbered().filter((number) => number > settings.rotate);
    for (const one of gone) {
      for (const old of typeof one === "string" ? [one] : [`${log}.${one}`, `${log}.${one}.gz`]) {
        if (this.isThere(old)) this.step(`removing old log ${old}`, () => rmSync(this.io.path(old)));
      }
    }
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
    if (!this.dry && (await this.io.spawn?.(["gzip", "-f", name], {})) !== 0) throw new RotationError(`failed to compress log ${name}`);
  }

  private moveOn(): void {
    for (const number of this.numbered().toReversed()) {
      for (const end of ["", ".gz"]) {
        const [old, next] = [`${this.log}.${number}${end}`, `${this.log}.${number + 1}${end}`];
        if (this.isThere(old)) this.step(`renaming ${old} to ${next}`, () => renameSync(this.io.path(old), this.io.path(next)));
      }
    }
  }

  /** What stands behind the log's own name in its folder. */
  private ends(): string[] {
    const base = posix.basename(this.log);
    return readdirSync(this.io.path(posix.dirname(this.log))).flatMap((name) => (name.startsWith(base) ? [name.slice(base.length)] : []));
  }

  /** Numbers of the old logs, the youngest first. */
  private numbered(): number[] {
    const numbers = this.ends().flatMap((end) => /^\.(\d+)(?:\.gz)?$/.exec(end)?.[1] ?? []);
    return [...new Set(numbers.map(Number))].sort((a, b) => a - b);
  }

  /** Old logs by their dates, the oldest first. */
  private dated(): string[] {
    return this.ends()
      .filter((end) => /^-\d{8,10}(\.gz)?$/.test(end))
      .sort()
      .map((end) => `${this.log}${end}`);
  }
}

function stamp(now: Date, hours: boolean): string {
  return now
    .toISOString()
    .slice(0, hours ? 13 : 10)
    .replace(/[-T]/g, "");
}

function copied(from: string, to: string): void {
  const { atime, mtime, mode } = statSync(from);
  copyFileSync(from, to);
  keepOwner(to, statSync(from));
  chmodSync(to, mode & 0o777);
  utimesSync(to, atime, mtime);
}
