/**
 * Stores which real etcd the user chose for which lab. The files are in the user's data directory, outside every lab
 * and library, so nothing that is saved, imported or copied can name a program.
 */
import { spawnSync } from "node:child_process";
import { hash } from "node:crypto";
import { existsSync, mkdirSync, realpathSync, rmSync, statSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import * as v from "valibot";
import { replaceFile } from "../../base/platform/node/replace-file.ts";
import { listUpTo, matching, textUpTo } from "../../base/schema/fields.ts";
import type { Infer } from "../../base/schema/validate.ts";
import { CommandError } from "../../contract/backend.ts";
import type { RealEtcdChoice, RealEtcdRelease } from "../../contract/labs/state.ts";
import { programIn, REAL_PROGRAMS } from "../../hosts/real-etcd/releases.ts";
import { hasLab, readLabJson } from "../library/lab-file.ts";

const FORMAT = 1;
const VERSION_MS = 30_000;
const SUPPORTED = /^3\.[567]\.\d+$/;

const schema = v.object({
  version: v.literal(FORMAT),
  /** for someone who reads the file */
  lab: textUpTo(4096),
  /** A directory that was copied to the same path is another lab. */
  inode: textUpTo(100),
  releases: listUpTo(
    v.object({
      directory: textUpTo(4096),
      hosts: listUpTo(textUpTo(63), 100),
      version: matching(SUPPORTED, "an etcd version"),
    }),
    100,
  ),
});

const inodeOf = (lab: string): string => String(statSync(lab, { bigint: true }).ino);

export class RealEtcdChoices {
  constructor(private readonly directory: string) {}

  /** @returns none for a lab that runs the built-in etcd @throws LabDirectoryError */
  of(lab: string): readonly RealEtcdRelease[] {
    if (!hasLab(lab)) return [];
    const stored = readLabJson(this.fileOf(lab), { version: FORMAT, schema });
    return stored?.inode === inodeOf(lab) ? stored.releases : [];
  }

  /** Like `of`, with the versions that the directories hold now. A missing program keeps its last version. */
  current(lab: string): readonly RealEtcdRelease[] {
    // A new lab is about to be created there, perhaps where a deleted one was.
    if (!hasLab(lab) && existsSync(lab)) this.set(lab, []);
    return this.of(lab).map((release) => {
      const version = versionIn(release.directory);
      return version !== undefined && SUPPORTED.test(version) ? { ...release, version } : release;
    });
  }

  /** @param lab an existing directory */
  set(lab: string, releases: readonly RealEtcdRelease[]): void {
    if (releases.length === 0) return rmSync(this.fileOf(lab), { force: true });
    mkdirSync(this.directory, { recursive: true, mode: 0o700 });
    const stored: Infer<typeof schema> = { version: FORMAT, lab, inode: inodeOf(lab), releases };
    replaceFile(this.fileOf(lab), `${JSON.stringify(stored, null, 1)}\n`, 0o600);
  }

  private fileOf(lab: string): string {
    return join(this.directory, `${hash("sha256", realpathSync(lab)).slice(0, 32)}.json`);
  }
}

/**
 * Checks the user's directories, and asks each etcd for its version.
 * @param names the lab's hosts
 * @throws CommandError
 */
export function inspectChoices(choices: readonly RealEtcdChoice[], names: readonly string[]): RealEtcdRelease[] {
  return choices.map(({ directory: given, hosts }) => {
    const fail = (message: string): never => {
      throw new CommandError("failed", message);
    };
    const unknown = hosts.find((name) => !names.includes(name));
    if (unknown !== undefined) fail(`this lab has no host ${unknown}: its hosts are ${names.join(", ")}`);
    const directory = resolve(given);
    if (!existsSync(directory)) fail(`${directory} does not exist`);
    if (!statSync(directory).isDirectory()) fail(`${directory} is not a directory: name the one that contains etcd`);
    if (isInLab(realpathSync(directory))) fail(`${directory} is inside a lab, and a lab's files are never run`);
    const missing = REAL_PROGRAMS.filter((name) => !existsSync(programIn(directory, name)));
    if (missing.length > 0) fail(`${directory} has no ${missing.join(", ")}`);
    const program = programIn(directory, "etcd");
    const version = versionIn(directory) ?? fail(`${program} --version did not print an etcd version`);
    if (!SUPPORTED.test(version)) fail(`${program} is etcd ${version}, but a lab needs 3.5, 3.6 or 3.7`);
    return { directory, hosts, version };
  });
}

const isInLab = (path: string): boolean =>
  (hasLab(path) && existsSync(join(path, "hosts"))) || (dirname(path) !== path && isInLab(dirname(path)));

function versionIn(directory: string): string | undefined {
  const { stdout } = spawnSync(programIn(directory, "etcd"), ["--version"], {
    encoding: "utf8",
    // ETCD_ variables of the user's shell must not configure it.
    env: { PATH: process.env["PATH"], SystemRoot: process.env["SystemRoot"] },
    timeout: VERSION_MS,
    killSignal: "SIGKILL",
    windowsHide: true,
  });
  return /^etcd Version: (\d+\.\d+\.\d+)/m.exec(stdout ?? "")?.[1];
}
