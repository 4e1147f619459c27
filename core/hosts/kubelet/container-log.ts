/** A container's log in the CRI format, `TIME STREAM F TEXT`, in a bounded number of rotated files. */
import { basename, dirname, join } from "node:path";
import type { Clock } from "../../base/platform/clock.ts";
import { isUnwritable } from "../../base/platform/node/path-conflicts.ts";
import type { ContainerLogLine } from "../../userland/containers.ts";
import { LineSplitter } from "../units/lines.ts";
import {
  appendFileSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
} from "../../base/platform/confinement/fs.ts";

const FILE_BYTES_MAX = 2 * 1024 * 1024;
const OLD_FILES_MAX = 2;

export class ContainerLog {
  private bytes: number;
  private readonly cutters: { readonly out: LineSplitter; readonly err: LineSplitter };
  private readonly listeners = new Set<(line: ContainerLogLine) => void>();

  /** @param file the real path; its directory is created */
  constructor(
    readonly file: string,
    private readonly clock: Clock,
    private readonly onLine: (text: string) => void,
  ) {
    mkdirSync(dirname(file), { recursive: true });
    this.bytes = existsSync(file) ? statSync(file).size : 0;
    this.cutters = {
      out: new LineSplitter((text) => this.add("stdout", text)),
      err: new LineSplitter((text) => this.add("stderr", text)),
    };
  }

  /** Appends output of the container's program. */
  take(data: Buffer, stream: "out" | "err"): void {
    this.cutters[stream].add(data);
  }

  add(stream: ContainerLogLine["stream"], text: string): void {
    const line: ContainerLogLine = { at: timeText(this.clock.now()), stream, text };
    const bytes = Buffer.from(`${line.at} ${stream} F ${text}\n`);
    unlessGone(() => {
      if (this.bytes + bytes.length > FILE_BYTES_MAX) this.turnOver();
      appendFileSync(this.file, bytes);
    });
    this.bytes += bytes.length;
    this.onLine(text);
    for (const listener of this.listeners) listener(line);
  }

  end(): void {
    this.cutters.out.end();
    this.cutters.err.end();
  }

  /** oldest first */
  read(): ContainerLogLine[] {
    return [...this.oldFiles(), this.file]
      .flatMap((file) => unlessGone(() => readFileSync(file, "utf8").split("\n")) ?? [])
      .flatMap((text) => {
        const match = /^(\S+) (stdout|stderr) [FP] (.*)$/s.exec(text);
        return match === null
          ? []
          : [{ at: match[1]!, stream: match[2] as ContainerLogLine["stream"], text: match[3]! }];
      });
  }

  follow(listener: (line: ContainerLogLine) => void): () => void {
    this.listeners.add(listener);
    return () => this.listeners.delete(listener);
  }

  remove(): void {
    for (const file of [...this.oldFiles(), this.file]) unlessGone(() => rmSync(file, { recursive: true }));
  }

  private turnOver(): void {
    if (!existsSync(this.file)) return;
    renameSync(this.file, `${this.file}.${timeText(this.clock.now()).replace(/\D/g, "").slice(0, 14)}`);
    this.bytes = 0;
    for (const file of this.oldFiles().slice(0, -OLD_FILES_MAX)) rmSync(file, { force: true });
  }

  private oldFiles(): string[] {
    const directory = dirname(this.file);
    const prefix = `${basename(this.file)}.`;
    return (unlessGone(() => readdirSync(directory)) ?? [])
      .filter((name) => name.startsWith(prefix))
      .sort()
      .map((name) => join(directory, name));
  }
}

/** After `rm -rf /var/log/*` or on a full disk, containers keep running and their output is lost, as in production. */
function unlessGone<T>(work: () => T): T | undefined {
  try {
    return work();
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "ENOENT" || isUnwritable(error)) return undefined;
    throw error;
  }
}

function timeText(at: number): string {
  return new Date(at).toISOString().replace("Z", "000000Z");
}
