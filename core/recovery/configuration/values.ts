/** Validates values from a backup and its configuration files, whose text ends up in commands. */
import { posix } from "node:path";
import type { Settings } from "./settings.ts";

const INVISIBLE = /[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/u;
const TEXT_MAX = 253;

/** --initial-cluster separates names with commas and equals signs. */
export function isMemberName(name: string): boolean {
  return name.trim() === name && name !== "" && name.length <= TEXT_MAX && !INVISIBLE.test(name) && !/[,=]/.test(name);
}

/** ssh would take a leading dash for an option. */
export function isHost(name: string): boolean {
  return name.length <= TEXT_MAX && /^[\w:][\w.:-]*$/.test(name);
}

/** @returns the URL without credentials and path; undefined unless it is an HTTP or HTTPS URL */
function plainUrl(text: string): string | undefined {
  const url = URL.parse(text.trim());
  if (url === null || !/^https?:$/.test(url.protocol) || !isHost(hostOf(url.href))) return undefined;
  // URL drops a default port, but etcd requires one.
  return `${url.protocol}//${url.hostname}:${url.port || (url.protocol === "https:" ? 443 : 80)}`;
}

export function plainUrls(texts: readonly string[]): string[] {
  return texts.flatMap((text) => plainUrl(text) ?? []);
}

export function hostOf(url: string): string {
  return new URL(url).hostname.replace(/^\[|\]$/g, "");
}

/** @returns the normalized path; undefined if it is relative or the root directory */
export function absolutePath(text: string | undefined): string | undefined {
  if (text === undefined || !text.startsWith("/") || text.length > 1000 || INVISIBLE.test(text)) return undefined;
  return posix.normalize(text).replace(/\/$/, "") || undefined;
}

/** For a sentence. */
export function printable(text: string): string {
  return text.replace(new RegExp(INVISIBLE, "gu"), "?").slice(0, TEXT_MAX);
}

/** An address that means "this machine", and so does not tell which machine that is. */
export function isLoopback(host: string): boolean {
  return /^(127(\.\d+){3}|0\.0\.0\.0|::1?|localhost(\.localdomain)?|.*\.localhost)$/i.test(host);
}

/** Without ".service". */
export const isUnitName = (name: string): boolean => name.length <= TEXT_MAX && /^\w[\w@.:-]*$/.test(name);

export const isUserName = (name: string): boolean => name.length <= TEXT_MAX && /^\w[\w.-]*$/.test(name);

/** The valid URLs of a comma-separated list. */
export const urlsIn = (list: string | undefined): string[] => plainUrls((list ?? "").split(","));

export interface Peer {
  readonly name: string;
  readonly peerUrls: readonly string[];
}

/** The valid entries of an --initial-cluster. */
export function peersIn(list: string | undefined): Peer[] {
  const byName = new Map<string, string[]>();
  for (const entry of (list ?? "").split(",")) {
    const [name = "", url = ""] = entry.trim().split("=");
    for (const one of isMemberName(name) ? plainUrls([url]) : []) byName.set(name, [...(byName.get(name) ?? []), one]);
  }
  return [...byName].map(([name, peerUrls]) => ({ name, peerUrls }));
}

export const sharesUrl = (a: Pick<Peer, "peerUrls">, b: Pick<Peer, "peerUrls">): boolean =>
  a.peerUrls.some((url) => b.peerUrls.includes(url));

/** No two members of a cluster can have the same name or peer URL. */
export const isSamePeer = (a: Peer, b: Peer): boolean => (a.name !== "" && a.name === b.name) || sharesUrl(a, b);

/** The member that the settings start. Its name is "" if it is not set, or is a variable. */
export function peerOf({ flags }: Settings): Peer {
  const name = flags.get("name") ?? "";
  return {
    name: isMemberName(name) && !/%\w|\$[({\w]|\{\{/.test(name) ? name : "",
    peerUrls: urlsIn(flags.get("initial-advertise-peer-urls")),
  };
}
