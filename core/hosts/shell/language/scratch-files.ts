/** Files that stand in for the pipes of `<(...)` and `>(...)` and for devices, named as bash names them where there is no /dev/fd. */
import { randomBytes } from "node:crypto";
import type { HostFiles } from "../world.ts";
import { type OpenFile, realFile } from "./streams.ts";
import { closeSync, openSync, rmSync } from "../../../ground/platform/rights/fs.ts";

export class ScratchFiles {
  private readonly made: string[] = [];
  private readonly later: (() => Promise<unknown>)[] = [];

  constructor(private readonly files: HostFiles) {}

  get used(): boolean {
    return this.made.length > 0;
  }

  /** @param fill writes the file, before the command that reads it begins */
  async filled(fill: (file: OpenFile) => Promise<unknown>): Promise<string> {
    const { name, path } = this.make();
    await fill(realFile(openSync(path, "w", 0o600), false, true));
    return name;
  }

  /** @param read gets the file when the command has written it */
  toRead(read: (file: OpenFile) => Promise<unknown>): Promise<string> {
    const { name, path } = this.make();
    realFile(openSync(path, "w", 0o600), false, true)
      .hold()
      .release();
    this.later.push(() => read(realFile(openSync(path, "r"), true, false)));
    return Promise.resolve(name);
  }

  /** @returns the real path of one with nothing in it */
  blank(): string {
    const { path } = this.make();
    closeSync(openSync(path, "w"));
    return path;
  }

  async empty(): Promise<void> {
    for (const read of this.later.splice(0)) await read();
    this.remove();
  }

  remove(): void {
    for (const path of this.made.splice(0)) rmSync(path, { force: true });
  }

  private make(): { readonly name: string; readonly path: string } {
    const name = `/tmp/sh-np.${randomBytes(4).toString("hex")}`;
    const path = this.files.real(name);
    this.made.push(path);
    return { name, path };
  }
}
