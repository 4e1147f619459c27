/** Builds command lines. Every name, path and URL can come from a backup, so each goes through `quote`. */
import { ansiQuoted, quote as quotePrintable } from "../../../base/text/shell-quote.ts";
import { chain } from "../../procedures/index.ts";
import type { Action } from "./step.ts";

export { chain, continued } from "../../procedures/index.ts";

/** On every member's host: the snapshot, and copies of edited files. */
export const HOST_DIRECTORY = "/var/backups/etcd-recovery";
/** On the workstation. It is a shell word. */
export const WORKSTATION_DIRECTORY = "~/etcd-recovery";

/** One word on one line, even if a file name contains a line break. */
export function quote(text: string): string {
  return /\p{Cc}/u.test(text) ? ansiQuoted(text) : quotePrintable(text);
}

/** A path on the workstation that no program takes for an option, nor scp for a host. */
export function localPath(path: string): string {
  return quote(/^(-|[^/]*:)/.test(path) ? `./${path}` : path);
}

/** A target for scp. `path` must be plain, because scp can pass it to the remote shell. */
export function remotePath(host: string, path: string, user = "root"): string {
  return quote(`${user}@${host.includes(":") ? `[${host}]` : host}:${path}`);
}

export function on(host: string, ...commands: readonly string[]): Action {
  return { host, commands: chain(...commands) };
}

/** Does nothing if `path` does not exist. What has the new name already is kept too, as NAME.~1~. */
export function moveAside(path: string, to: string): string {
  return `{ [ ! -e ${quote(path)} ] ||\n  mv -T --backup=numbered ${quote(path)} ${quote(to)}; }`;
}
