/** Says which files could be backups but were not checked, and how to check an encrypted backup. */
import { plural } from "../../../base/text/numbers.ts";
import { visibleWord } from "../../../base/text/shell-quote.ts";
import type { UncheckedFile } from "../../../contract/backups/series.ts";
import type { Result } from "../../findings/index.ts";
import type { Item } from "./series.ts";

export const operand = (path: string): string => visibleWord(path.startsWith("-") ? `./${path}` : path);

export function unchecked(files: readonly UncheckedFile[]): Result | undefined {
  if (files.length === 0) return undefined;
  return {
    status: "info",
    message: `${uncheckedCount(files)}.`,
    evidence: files.map(({ name, reason }) => `${visibleWord(name)}: ${reason}`),
    fix: "To check such a file, name it in place of the directory. --json lists them all.",
  };
}

export function uncheckedCount(files: readonly UncheckedFile[]): string {
  return (
    plural(files.length, "other file could be a backup, and was", "other files could be backups, and were") +
    " not checked"
  );
}

export const isEncrypted = ({ state, detail }: Item): boolean =>
  state === "not-checked" && detail.includes("is encrypted");

/** Nothing decrypted is kept: the check reads the pipe into a private temporary file. */
export function decryptionCommand({ path, detail }: Item): string {
  const file = operand(path);
  const decrypt = detail.includes("with age")
    ? `age --decrypt --identity KEY_FILE ${file}`
    : /\.(gpg|pgp)$/i.test(path)
      ? `gpg --decrypt ${file}`
      : `YOUR_DECRYPTION_COMMAND < ${file}`;
  return `${decrypt} | quorum-lab backup check -`;
}
