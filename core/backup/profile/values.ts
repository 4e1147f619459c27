/** Validates values from a backup before they become part of a profile, whose text ends up in commands. */
import { posix } from "node:path";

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
