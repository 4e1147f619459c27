/** Parses the remote paths of scp and rsync, such as `m2:/root/a.db`. */
import { resolveHost } from "../../resolve-host.ts";
import { currentUser } from "../../../base/platform/permissions/user.ts";
import { configLines } from "../../config-lines.ts";
import { isPattern, matches, namePattern } from "../../tools/text/patterns.ts";
import type { ProgramIo } from "../../../programs/program.ts";
import type { ShellHost } from "../../world.ts";
import type { ShellControl } from "../command.ts";
import { shownName } from "../../../base/platform/node/file-names.ts";
import { unlessPathConflict } from "../../../base/platform/node/path-conflicts.ts";
import { existsSync, readdirSync, statSync } from "../../../base/platform/permissions/fs.ts";

export interface RemotePath {
  readonly host: ShellHost;
  /** as that host sees it */
  readonly path: string;
  readonly real: string;
  readonly remote: boolean;
}

export function isDirectoryPath(path: string): boolean {
  return statSync(path, { throwIfNoEntry: false })?.isDirectory() === true;
}

/** As ssh finds it: the first `HostName` of ~/.ssh/config whose `Host` fits counts in the name's place. */
export function sshHost(shell: ShellControl, name: string): ShellHost | undefined {
  let fits = true;
  for (const line of configLines(shell.host.files, `${currentUser().home}/.ssh/config`)) {
    const [word = "", ...values] = line.split(/[\s=]+/);
    if (/^(host|match)$/i.test(word))
      fits = /^host$/i.test(word) && values.some((pattern) => matches(name, pattern, false));
    else if (fits && /^hostname$/i.test(word)) return resolveHost(shell, (values[0] ?? "").replaceAll("%h", name));
  }
  return resolveHost(shell, name);
}

/** What ssh says of a host that is powered off. */
export function noRoute(host: ShellHost, port = "22"): string {
  return `connect to host ${host.name} port ${port}: No route to host`;
}

/** @returns what ssh says when there is no such host, or nobody there */
export function locate(word: string, io: ProgramIo, shell: ShellControl): RemotePath | string {
  const match = /^(?:scp:\/\/)?(?:[^@/:]+@)?([^/:@]+):(.*)$/s.exec(word);
  if (match === null) return { host: shell.host, path: word, real: shell.host.files.real(word, io.cwd), remote: false };
  const host = sshHost(shell, match[1]!);
  if (host === undefined) return `ssh: Could not resolve hostname ${match[1]!}: Name or service not known`;
  if (host.off === true) return `ssh: ${noRoute(host)}`;
  const path = match[2] === "" ? "." : match[2]!.replace(/^~(?=\/|$)/, "/root");
  try {
    return { host, path, real: host.files.real(path, "/root"), remote: true };
  } catch (error) {
    // the shell here would not know the other host's folder on this machine for what it is
    throw Object.assign(error as Error, { path });
  }
}

/**
 * The other host fills in the stars of a source, which the shell here has left as they are. One that fits nothing stays
 * as it is.
 */
export function expandGlobs(source: RemotePath): RemotePath[] {
  const { host, path, remote } = source;
  if (!remote || !isPattern(path) || existsSync(source.real)) return [source];
  const realOf = (name: string): string => host.files.real(name || ".", "/root");
  const fitting = (folder: string, pattern: string): string[] =>
    (unlessPathConflict(() => (isDirectoryPath(realOf(folder)) ? readdirSync(realOf(folder)) : [])) ?? [])
      .map(shownName)
      .filter((name) => namePattern(pattern).test(name) && (pattern.startsWith(".") || !name.startsWith(".")))
      .sort();
  const paths = path
    .split(/(\/)/)
    .reduce(
      (found, part) =>
        found.flatMap((folder) => (isPattern(part) ? fitting(folder, part) : [part]).map((name) => folder + name)),
      [""],
    );
  const places = paths.flatMap(
    (one) =>
      unlessPathConflict(() => (existsSync(realOf(one)) ? [{ ...source, path: one, real: realOf(one) }] : [])) ?? [],
  );
  return places.length === 0 ? [source] : places;
}
