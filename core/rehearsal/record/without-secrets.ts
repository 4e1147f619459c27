/** Takes the secrets out of a configuration file. A rehearsal needs only paths, addresses and tuning flags. */
import { decodeText } from "../../base/platform/decode-text.ts";

/** A name that goes on, such as --token-auth-file, has a path or a switch as its value. */
const NAME = String.raw`[\w.-]{0,80}(?:secret|token|pass(?:w(?:or)?d|phrase)?|key-data|(?:access|api|encryption|private|secret)[-_]?key|etcdctl_user)`;
const QUOTED = String.raw`"(?:[^"\\\n]|\\.)*"|'[^'\n]*'`;
/** The rest of a line, and the lines that are indented more than the second group. */
const SCALAR = String.raw`[^\s#].*(?:\n\2[ \t].*)*`;

/** What follows the first group is replaced. The placeholder is one character, so that no file grows beyond its limit. */
const SECRETS: readonly (readonly [pattern: string, placeholder: string])[] = [
  [String.raw`()-----BEGIN [A-Z ]*PRIVATE KEY-----[^]*?(?:-----END [A-Z ]*-----|(?![^]))`, ""],
  [String.raw`(://)[^\s/@"']+(?=@)`, "x"],
  // YAML and JSON
  [String.raw`(name"?: *["']?${NAME}["']?,?\s+"?value"?: *)(?:${QUOTED}|.+)`, '""'],
  [String.raw`((?<![\w.-])${NAME}["']?:[ \t]*)(?:${QUOTED})`, '""'],
  [String.raw`(^([ \t]*)${NAME}:[ \t]+)(?!"")${SCALAR}`, "x"],
  [String.raw`([-{,] *${NAME}:[ \t]+)[^\s"][^,}\n]*`, "x"],
  // variables and flags
  [String.raw`("${NAME}=)(?:[^"\\\n]|\\.)+`, "x"],
  [String.raw`(^(?:export )?(?!-)${NAME}=).+`, "x"],
  [String.raw`((?<![\w.-])${NAME}=|(?<![\w.-])--${NAME} +(?!-))(?:${QUOTED}|[^\s"'\\]+)`, "x"],
];

const SECRET_DOCUMENT = /^kind: *["']?(Secret|EncryptionConfig)/m;

/** @param content base64, as is the result */
export function withoutSecrets(content: string): string {
  const original = decodeText(Buffer.from(content, "base64")).replace(/\r\n?/g, "\n");
  const documents = original.split(/^(?=---)/m).filter((document) => !SECRET_DOCUMENT.test(document));
  const text = SECRETS.reduce(
    (rest, [pattern, placeholder]) => rest.replace(new RegExp(pattern, "gim"), `$1${placeholder}`),
    documents.join(""),
  );
  return text === original ? content : Buffer.from(text).toString("base64");
}
