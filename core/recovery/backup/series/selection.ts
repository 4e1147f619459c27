/** Decides which of a directory's files are the output of its backup job. */
import { posix } from "node:path";
import type { UncheckedFile } from "../../../contract/backups/series.ts";
import { hasDate } from "../check/file-time.ts";

/** opaque: encrypted or compressed in a way that hides whether it is a backup */
export type Content = "database" | "opaque" | "other";

export interface Entry {
  /** its path in the directory, with slashes */
  readonly name: string;
  readonly content: Content | "data-directory" | "unfinished" | "unreadable";
  /** why it is unreadable */
  readonly problem?: string;
  readonly bytes: number;
  readonly modifiedMs: number;
  /** changes when the backup's files do, except by bit rot */
  readonly signature: string;
}

interface Selection {
  readonly backups: Entry[];
  /** the data directories that may be those of running members */
  readonly uncounted: string[];
  readonly unchecked: UncheckedFile[];
}

const COMPANION = /\.(log|sha\d+(sum)?|md5(sum)?|sig|txt|json|ya?ml|prom|sh|lock)([.-]\d+)?(\.(gz|xz|bz2|zst))?$/i;
export const UNFINISHED = /\.(part|partial|tmp)$/i;
const SNAPSHOT_NAME = /(etcd|snapshot|backup).*\.db(\.(gz|zip|zst))?$|^(etcd-snapshot|on-demand)-.+-\d{10}(\.zip)?$/i;
/** A wider guess, for a file whose content does not tell. */
export const SNAPSHOT_LIKE = /etcd|snapshot|\.db\b/i;
/** The output of these programs has no signature that `formatOf` knows. */
export const ENCRYPTED_NAME = /\.(gpg|pgp|enc)$/i;

/** Checksums, logs and the like, also rotated. They are no backups, even if they cannot be read. */
export const isCompanion = (name: string): boolean => COMPANION.test(name);

/** A file without a database is a failed backup if it is named like a backup. An archive of the PKI, for one, is not. */
export function selectBackups(entries: readonly Entry[]): Selection {
  const shapeOf = (name: string): string => posix.basename(name).replace(/\d+/g, "0");
  const readable = new Set(entries.filter(({ content }) => content === "database").map(({ name }) => name));
  const shapes = new Set([...readable].map(shapeOf));
  const unchecked: UncheckedFile[] = [];
  const candidates = entries.filter(({ name, content }) => {
    if (content === "opaque") {
      const inner = name.replace(/\.\w+$/, "");
      const isCopy = readable.has(inner);
      const isNamedLikeBackup =
        readable.size === 0 || shapes.has(shapeOf(inner)) || SNAPSHOT_LIKE.test(posix.basename(name));
      if (!isCopy && isNamedLikeBackup) return true;
      const why = isCopy ? "its original is checked" : "it is not named like the backups";
      unchecked.push({ name, reason: `it is encrypted or compressed in an unsupported way, and ${why}` });
      return false;
    }
    if (content !== "other" && content !== "unfinished") return true;
    const finalName = name.replace(UNFINISHED, "");
    return shapes.has(shapeOf(finalName)) || SNAPSHOT_NAME.test(posix.basename(finalName));
  });
  const live = new Set(possiblyLive(candidates));
  return {
    backups: candidates.filter((entry) => !live.has(entry)),
    uncounted: [...live].map(({ name }) => name),
    unchecked,
  };
}

/**
 * A running member's data directory is always fresh, and its files look like those of a copy. So data directories
 * count only where they are the job's output: not beside snapshots, and not without a date beside dated copies.
 */
function possiblyLive(backups: readonly Entry[]): Entry[] {
  const directories = backups.filter(({ content }) => content === "data-directory");
  if (backups.some(({ content }) => content !== "data-directory" && content !== "unreadable")) return directories;
  const undated = directories.filter(({ name }) => !hasDate(name));
  return undated.length < directories.length ? undated : [];
}
