/**
 * Materializes a host's /proc as real files, so that programs read it like any other directory: an entry is written
 * just before it is read. Links are never followed, and anything that blocks an entry is removed, so nothing can be
 * written outside the directory.
 */
import { join } from "node:path";
import { linksAreFiles } from "../../base/platform/node/links.ts";
import type { Entry } from "./proc-files.ts";
import {
  lstatSync,
  mkdirSync,
  readdirSync,
  readlinkSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "../../base/platform/confinement/fs.ts";

/** These settings persist while a lab is closed, unlike manually started programs. */
const SETTINGS: ReadonlySet<string> = new Set(["swaps", "sys"]);

const remove = (path: string): void => rmSync(path, { recursive: true, force: true });

export class ProcDirectory {
  private readonly directory: string;

  /** @param root the root of the host's tree */
  constructor(
    private readonly root: string,
    private readonly contents: () => Entry,
  ) {
    this.directory = join(root, "proc");
  }

  /** @param names the components of a path under /proc */
  refresh(names: readonly string[]): void {
    let [entry, path] = [this.contents(), this.directory];
    for (const name of names) {
      this.write(path, entry);
      if (!("directory" in entry)) return;
      path = join(path, name);
      // remove entries for exited processes and closed descriptors
      if (!Object.hasOwn(entry.directory, name)) return /^\d+$/.test(name) ? remove(path) : undefined;
      entry = entry.directory[name]!();
    }
    this.write(path, entry);
    if (!("directory" in entry)) return;
    for (const name of readdirSync(path))
      if (/^\d+$/.test(name) && !Object.hasOwn(entry.directory, name)) remove(join(path, name));
    for (const [name, make] of Object.entries(entry.directory)) this.write(join(path, name), make());
  }

  /** @param settings also reset swap and sysctl, as on a reboot */
  forget(settings = false): void {
    try {
      this.write(this.directory, { directory: {} });
      for (const name of readdirSync(this.directory))
        if (settings || !SETTINGS.has(name)) remove(join(this.directory, name));
    } catch (error) {
      // a full or missing disk must not block a host's start or stop; stale entries are removed on the next read
      if ((error as NodeJS.ErrnoException).code === undefined) throw error;
    }
  }

  private targetOf(link: string): string {
    return link.startsWith("/") && !linksAreFiles ? this.root + link : link;
  }

  private write(path: string, entry: Entry): void {
    const there = lstatSync(path, { throwIfNoEntry: false });
    if ("directory" in entry ? there?.isDirectory() : "kept" in entry && there?.isFile()) return;
    // A script that reads each descriptor would otherwise rewrite all of them each time.
    if ("link" in entry && there?.isSymbolicLink() === true && readlinkSync(path) === this.targetOf(entry.link)) return;
    if (there !== undefined) remove(path);
    if ("directory" in entry) mkdirSync(path);
    else if ("link" in entry) symlinkSync(this.targetOf(entry.link), path);
    else writeFileSync(path, entry.text, { flag: "wx", mode: entry.secret ? 0o600 : 0o644 });
  }
}
