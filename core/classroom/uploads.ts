/** Receives class files from the UI in parts, which works in a browser and in the desktop app alike. */
import { rmSync } from "node:fs";
import { appendFile } from "node:fs/promises";
import { join } from "node:path";
import { CLASS_BYTES_MAX } from "../contract/classroom/state.ts";
import type { ClassStore } from "./class-store.ts";
import { ClassError } from "./manifest.ts";

/** A window that was closed never completes its upload, so a new upload displaces the oldest. */
const UPLOADS_MAX = 4;
const FILE = "upload";

export class Uploads {
  private readonly open = new Map<number, { readonly directory: string; bytes: number }>();
  private count = 0;

  constructor(private readonly store: ClassStore) {}

  /** @param given 0 starts an upload @returns the upload's ID @throws ClassError, or a system error */
  async append(given: number, data: Buffer): Promise<number> {
    const id = given === 0 ? this.start() : given;
    const upload = this.find(id);
    try {
      if ((upload.bytes += data.length) > CLASS_BYTES_MAX) throw new ClassError("the file is too large for a class");
      await appendFile(join(upload.directory, FILE), data);
    } catch (error) {
      this.discard(id);
      throw error;
    }
    return id;
  }

  /** Passes the file to `use`, and then deletes it. */
  async finish<T>(id: number, use: (path: string) => Promise<T>): Promise<T> {
    try {
      return await use(join(this.find(id).directory, FILE));
    } finally {
      this.discard(id);
    }
  }

  close(): void {
    for (const id of this.open.keys()) this.discard(id);
  }

  private start(): number {
    if (this.open.size >= UPLOADS_MAX) this.discard(Math.min(...this.open.keys()));
    this.open.set(++this.count, { directory: this.store.temporaryDirectory(), bytes: 0 });
    return this.count;
  }

  private find(id: number): { readonly directory: string; bytes: number } {
    const upload = this.open.get(id);
    if (upload === undefined) throw new ClassError("the upload was interrupted");
    return upload;
  }

  private discard(id: number): void {
    const upload = this.open.get(id);
    if (upload !== undefined) rmSync(upload.directory, { recursive: true, force: true });
    this.open.delete(id);
  }
}
