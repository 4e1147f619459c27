/** What a report may show of a record. Keys, values, passwords and tokens never leave this file. */
import { plainLine } from "../../../base/text/plain-line.ts";
import { field, structuredMessage } from "./reading/fields.ts";

const TEXT_LENGTH_MAX = 360;
/** The search for secrets is slow, so the rest of a longer text is left out. */
const SEARCHED_LENGTH_MAX = 8192;
const HIDDEN = "[hidden]";

/** Of zap's fields, only these are shown beside the message and the error. */
const SHOWN_FIELDS = [
  "etcd-version",
  "local-member-id",
  "remote-peer-id",
  "remote-peer-id-from",
  "removed-member-id",
  "peer-id",
  "remote-addr",
  "local-member-cluster-id",
  "remote-peer-cluster-id",
  "path",
  "took",
  "exceeded-duration",
  "clock-drift",
  "alarm",
  "quota-size",
  "signal",
  "current-server-version",
  "determined-cluster-version",
];

const PAYLOAD_START =
  /["“”](?:request|request content|response|detail|key|value|args|data)["“”]: ?["“”[{]|request ["“”]|\b(?:key|value|range_begin|Val):\\{0,3}["“”/]/;
/** What etcd writes after a request. A quote inside the request is escaped, so a key cannot imitate it. */
const PAYLOAD_END = /(?<!\\)" took |(?<!\\)", ?"error":/;
/** In a line whose beginning was cut off, these show that it begins inside a request. */
const PAYLOAD_REST = /" with res(?:ult|ponse) "|", ?"response":|\\"[ >]|[> "]$/;

const QUOTED = String.raw`\\?"(?:[^"\\]|\\.)*"?|'[^']*'?`;
/** One word of a shell, or one element of a list. */
const WORD = String.raw`(?:${QUOTED}|\\.|\S)+`;
const QUOTE = String.raw`\\?["']`;
const SECRET_NAME =
  "pass(?:w(?:or)?d|phrase)|[_-]pass\\b|\\bpwd|token|secret|credential|key-data|(?:access|api|certificate|encryption|private)[-_]?key";

/** In each match, everything after the first group is hidden. An earlier pattern must not break up a later one's match. */
const SECRETS: readonly RegExp[] = [
  // A PEM block, and a command that follows a line without a line break.
  /()(?:-----BEGIN |@[\w.-]{1,253}(?::[~/][^\s#$]{0,256}| [^\s\]]{1,256}\])[#$] ).*/g,
  /(\betcdctl (?:\S{1,256} ){0,16}?(?:put|txn|user passwd) ).*/g,
  /(discovery\.etcd\.io\/|\/(?:keys\/discovery|_etcd\/registry)\/)[^\s"]+/g,
  /(:\/\/[^\s"?]{1,256}\?(?![^\s"]{0,512}@))[^\s"]+/g,
  // A password that was not escaped can have any character, so it ends at the last "@".
  /(:\/\/)(?:[^\s"]{1,512}|[^\s/:"[]{1,128}:(?!\d{1,5}\b)[^@]{1,128})(?=@)/g,
  /(@[^\s"?]{1,256}\?)[^\s"]+/g,
  // NAME:PASSWORD without a host, or without a scheme, as in MySQL's DSN.
  /(:\/\/[^\s/:"@[]{1,128}:)(?!\d{1,5}\b)[^\s"]+/g,
  /(\w:)(?!\/\/)[^\s"]{1,256}(?=@(?!sha256:|v\d))/g,
  // Go repeats the part of a URL or a flag that it cannot parse.
  new RegExp(String.raw`(invalid (?:port|URL escape|(?:boolean )?value) )(?:\\".{0,512}?\\"|${QUOTED})`, "g"),
  /(\b(?:[Bb]earer|Basic|auth token:?) |\bBearer(?=\w{8})|Authorization: (?!Bearer|Basic)(?:\w{1,16} )?)\S+/g,
  // etcdctl's NAME:PASSWORD. Without a colon, -u is another program's flag.
  new RegExp(
    String.raw`((?:--user|ETCDCTL_USER|\buser add)(?:${QUOTE}(?=[,:]))?[=:, ]{1,64}|(?<![\w-])(?:--user|-u)(?:${QUOTE},)?[= ]{0,8}(?=[^\s:]{1,128}:))${WORD}`,
    "g",
  ),
  // `kubectl describe pod` does not quote the values of variables.
  /(\b[A-Z_\d]{0,64}(?:PASSWORD|PASS|TOKEN|SECRET|_KEY): {2,64}|^[A-Z_\d]{0,64}(?:PASSWORD|PASS|TOKEN|SECRET|_KEY): ).*/g,
  // Go joins the parts of an error with colons, as in "failed to validate token: failed to get CA certs".
  new RegExp(
    String.raw`((?:${SECRET_NAME})[\w-]{0,32}(?:${QUOTE})? ?[=:] {0,64})(?!(?<=: )(?:failed|unable) to )(?:${QUOTED}|\S+)`,
    "gi",
  ),
  // The space after a flag is lost if the line was wrapped there.
  new RegExp(
    String.raw`(--[\w-]{0,32}(?:password|token|secret|(?:secret|access|certificate)-key)(?:${QUOTE}, ?| {1,8}|(?=[^\W_]{6})))${WORD}`,
    "g",
  ),
  // By their form: bbolt's keys, bcrypt, JWTs, PEM in base64, and the tokens of K3s, kubeadm and etcd.
  /()(?:\(hex\)[\da-f]+|\$2[aby]\$\S+|\beyJ[\w.-]{16,}|LS0tLS1CRUdJT\S*|\bK10[\da-f]{8}\S*|::(?:server|node):\S+)/g,
  /()(?<![\w.-])(?:[a-z\d]{6}\.[a-z\d]{16}|[A-Za-z]{16}\.\d{1,20})(?![\w-]|\.\w)/g,
  // kubeadm's certificate key, and a line of a PEM block.
  /()(?<![\w/:+-])(?:[\da-f]{64}\b|(?=[a-z\d+/]{0,63}[A-Z])[A-Za-z\d+/]{64,})/g,
];

/** Removes a request and its response. Rules are matched after this, so a user's key cannot look like a failure. */
export function withoutPayload(text: string): string {
  const start = text.search(PAYLOAD_START);
  const end = text.search(PAYLOAD_END);
  const rest = end < 0 ? -1 : text.slice(0, end).search(PAYLOAD_REST);
  if (rest >= 0 && (start < 0 || rest < start)) return HIDDEN + text.slice(end + 1);
  if (start < 0) return text;
  return `${text.slice(0, start)}request ${HIDDEN}${end > start ? text.slice(end + 1) : ""}`;
}

function withoutSecrets(text: string): string {
  // Part of a secret would not be recognized, so the cut is between words.
  const end = Math.max(0, text.lastIndexOf(" ", SEARCHED_LENGTH_MAX));
  const searched = text.length > SEARCHED_LENGTH_MAX ? `${text.slice(0, end)} ...` : text;
  return SECRETS.reduce((result, pattern) => result.replace(pattern, `$1${HIDDEN}`), searched);
}

/** A whole line of a log, for a file that leaves its host. */
export const redactedLine = (line: string): string => withoutSecrets(withoutPayload(line));

function shownFields(record: string): string[] {
  const fields = SHOWN_FIELDS.map((name) => [name, field(record, name)]);
  // This field can also have the variable's value.
  const variable = /^ETCD[A-Z]{0,3}_[A-Z\d_]+/.exec(field(record, "environment-variable"))?.[0] ?? "";
  return [...fields, ["environment-variable", variable]]
    .filter(([, value]) => value !== "")
    .map((pair) => pair.join("="));
}

/** One short line. Its middle is left out, because Go puts the reason at the end of an error. */
export function evidenceText(record: string): string {
  const message = structuredMessage(record);
  const fields = message === "" ? [] : shownFields(record);
  const details = fields.length === 0 ? "" : ` (${fields.join(", ")})`;
  const text = withoutSecrets(plainLine(withoutPayload(message || record) + details));
  const half = TEXT_LENGTH_MAX / 2;
  return text.length <= TEXT_LENGTH_MAX ? text : `${text.slice(0, half)} ... ${text.slice(-half)}`;
}
