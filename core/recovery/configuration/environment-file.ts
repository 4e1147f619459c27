/** An environment file of --config, which may be meant for systemd or for a shell. */
import { parseEnvironmentFile } from "../../base/systemd/unit-file.ts";

/** An etcd variable whose value is one word or is quoted, and a comment after it. */
const INLINE_COMMENT = /^([ \t]*(?:export[ \t]+)?(ETCD_\w+)=(?:"[^"\n]*"|'[^'\n]*'|[^\s"']*))[ \t]+#.*$/gm;

/**
 * A shell ignores a comment after a value. systemd makes it part of the value, and etcd refuses to start with such a
 * number. The value that was meant is therefore used, and the comment is reported.
 */
export function readEnvironmentFile(path: string, text: string, problems: string[]): Record<string, string> {
  const names = [...text.matchAll(INLINE_COMMENT)].map((match) => match[2]!);
  if (names.length > 0)
    problems.push(
      `${path}: the comment after ${names.join(", ")}, which a shell ignores but systemd makes part of the value; move it to its own line`,
    );
  return parseEnvironmentFile(text.replace(INLINE_COMMENT, "$1"));
}
