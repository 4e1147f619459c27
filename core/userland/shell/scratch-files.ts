/**
 * Temporary files that replace devices and the pipes of `<(...)` and `>(...)`. They are named as bash names them on
 * systems without /dev/fd.
 */
import { randomBytes } from "node:crypto";
import { closeSync, existsSync, openSync, rmSync } from "../../base/platform/permissions/fs.ts";
import { fileError } from "../../base/platform/errno-text.ts";
import type { HostFiles } from "../world.ts";
import { ShellError } from "./control-flow.ts";
import { type OpenFile, realFile } from "./streams.ts";

interface Made {
  readonly name: string;
  readonly path: string;
  /** open for writing */
  readonly file: number;
}

export class ScratchFiles {
  private readonly made: string[] = [];
  private readonly later: (() => Promise<unknown>)[] = [];

  constructor(private readonly files: HostFiles) {}

  get used(): boolean {
    return this.made.length > 0;
  }

  /** @param fill writes the file before the reading command starts */
  async filled(fill: (file: OpenFile) => Promise<unknown>): Promise<string> {
    const { name, file } = this.pipe();
    await fill(realFile(file, false, true));
    return name;
  }

  /** @param read receives the file after the command has written it */
  toRead(read: (file: OpenFile) => Promise<unknown>): Promise<string> {
    const { name, path, file } = this.pipe();
    closeSync(file);
    this.later.push(() => read(realFile(openSync(path, "r"), true, false)));
    return Promise.resolve(name);
  }

  /** @returns the real path of an empty file */
  blank(): string {
    const { path, file } = this.make(0o666);
    closeSync(file);
    return path;
  }

  async empty(): Promise<void> {
    for (const read of this.later.splice(0)) await read();
    this.remove();
  }

  remove(): void {
    // root may have replaced /tmp with a file
    for (const path of this.made.splice(0)) if (existsSync(path)) rmSync(path, { force: true });
  }

  private pipe(): Made {
    try {
      return this.make(0o600);
    } catch (error) {
      throw new ShellError(`cannot make pipe in /tmp: ${fileError(error)}`);
    }
  }

  private make(mode: number): Made {
    const name = `/tmp/sh-np.${randomBytes(4).toString("hex")}`;
    const path = this.files.real(name);
    const file = openSync(path, "w", mode);
    this.made.push(path);
    return { name, path, file };
  }
}
