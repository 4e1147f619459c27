/** Packs a directory with GNU tar. It uses gzip, because a minimal Debian system has neither xz nor zstd. */
import { execFileSync } from "node:child_process";

/**
 * @param {string} directory
 * @param {string} name of the directory in the archive
 * @param {string} file the output
 * @param {boolean} fast
 */
export function makeTar(directory, name, file, fast) {
  execFileSync("tar", [
    "-cf",
    file,
    "-I",
    fast ? "gzip -1" : "gzip -9",
    "--owner=0",
    "--group=0",
    // Whatever the builder's umask is, every user can run what root unpacks.
    "--mode=u=rwX,go=rX",
    `--transform=s,^\\.,${name},S`,
    "-C",
    directory,
    ".",
  ]);
}
