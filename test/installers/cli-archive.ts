/** Builds the command-line archive and its image for tests. */
import { execFileSync } from "node:child_process";
import { cpSync, mkdirSync, readdirSync } from "node:fs";
import { basename, join } from "node:path";
import { project, run } from "../packages/npm.ts";
import { makeBareHost } from "./bare-host.ts";

export const SNAPSHOT = join(project, "test/backup/fixtures/plain.db.gz");

/** conda-forge's Node.js, which brings its own libraries. */
export const { ARCHIVE_NODE } = process.env;

export const isCliArchive = (name: string): boolean => /^quorum-lab-cli-.*\.tar\.gz$/.test(name);

export function cliArchiveIn(directory: string): string {
  const names = readdirSync(directory).filter(isCliArchive);
  if (names.length !== 1) throw new Error(`${directory} has ${names.length} command-line archives instead of one`);
  return join(directory, names[0]!);
}

/** Packs the existing build with minimal compression. @returns the archive's path */
export function buildCliArchive(directory: string): string {
  run(ARCHIVE_NODE!, ["--single-threaded", "tools/installers/make.mjs", "cli", "--fast", "--out", directory], project);
  return cliArchiveIn(directory);
}

/**
 * Builds the Dockerfile with buildah, which needs root. Tests reach no registry, so a bare host stands in for the base
 * image.
 */
export class ImageBuilder {
  /** @param directory an empty directory, for buildah's storage */
  constructor(private readonly directory: string) {
    const root = join(directory, "base");
    makeBareHost(root);
    const container = this.buildah("from", "scratch");
    this.buildah("copy", container, root, "/");
    this.buildah("commit", "--rm", container, "localhost/base");
  }

  buildah(...args: string[]): string {
    const storage = ["--root", join(this.directory, "storage"), "--runroot", join(this.directory, "run")];
    return execFileSync("buildah", [...storage, "--storage-driver=vfs", ...args], {
      encoding: "utf8",
      stdio: "pipe",
    }).trim();
  }

  /** @param archives what `out` contains */
  build(image: string, ...archives: string[]): void {
    const context = join(this.directory, `context-${basename(image).replace(":", "-")}`);
    mkdirSync(join(context, "out"), { recursive: true });
    for (const name of ["Dockerfile", ".dockerignore"]) cpSync(join(project, name), join(context, name));
    for (const archive of archives) cpSync(archive, join(context, "out", basename(archive)));
    this.buildah("bud", "--isolation=chroot", "--pull-never", "--build-arg=BASE=localhost/base", "-t", image, context);
  }
}
