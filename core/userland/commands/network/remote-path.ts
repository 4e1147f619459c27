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
  /** the path on that host */
  readonly path: string;
  readonly real: string;
  readonly remote: boolean;
}

export function isDirectoryPath(path: string): boolean {
  return statSync(path, { throwIfNoEntry: false })?.isDirectory() === true;
}

/** Resolves a name as ssh does: the first `HostName` under a matching `Host` in ~/.ssh/config replaces it. */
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

/** ssh's error for a host that is powered off. */
export function noRoute(host: ShellHost, port = "22"): string {
  return `connect to host ${host.name} port ${port}: No route to host`;
}

/** @returns ssh's error message if the host is unknown or down */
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
    // the local shell could not translate the other host's real directory to a host path
    throw Object.assign(error as Error, { path });
  }
}

/**
 * Expands on the remote host the globs that the local shell left in a source. A pattern without matches stays
 * unchanged.
 */
export function expandGlobs(source: RemotePath): RemotePath[] {
  const { host, path, remote } = source;
  if (!remote || !isPattern(path) || existsSync(source.real)) return [source];
  const realOf = (name: string): string => host.files.real(name || ".", "/root");
  const fitting = (directory: string, pattern: string): string[] =>
    (unlessPathConflict(() => (isDirectoryPath(realOf(directory)) ? readdirSync(realOf(directory)) : [])) ?? [])
      .map(shownName)
      .filter((name) => namePattern(pattern).test(name) && (pattern.startsWith(".") || !name.startsWith(".")))
      .sort();
  const paths = path
    .split(/(\/)/)
    .reduce(
      (found, part) =>
        found.flatMap((directory) =>
          (isPattern(part) ? fitting(directory, part) : [part]).map((name) => directory + name),
        ),
      [""],
    );
  const places = paths.flatMap(
    (one) =>
      unlessPathConflict(() => (existsSync(realOf(one)) ? [{ ...source, path: one, real: realOf(one) }] : [])) ?? [],
  );
  return places.length === 0 ? [source] : places;
}
