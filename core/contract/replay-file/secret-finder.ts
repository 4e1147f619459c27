/** Finds secrets in text: by their form, by the name before them, or because they are known. Also in Base64. Pure. */
import { textOf } from "./base64.ts";

/** The start and the end of a part of a text. */
export type Span = readonly [number, number];

/** A shorter value would match ordinary text, so it is hidden only where it is named. */
const KNOWN_CHARS_MIN = 4;
/** A shorter value is found only as a whole word. */
const INSIDE_WORDS_CHARS_MIN = 8;
/** A value is known line by line, and a long line in parts, which limits the cost of a comparison. */
const KNOWN_PART = /.{128}(?=.{8})|.+/g;
const ALPHANUMERIC = /[A-Za-z\d]/;

const QUOTED = String.raw`"(?:[^"\\]|\\.){0,4096}"?|'[^']{0,4096}'?`;
/** One word of a shell. */
export const WORD = String.raw`(?:${QUOTED}|\\.|[^\s"'\\;|&)]{1,4096}){1,64}`;
const NAME = String.raw`(?:pass(?:w(?:or)?d|phrase)|[_-]pass|token|secret|key-data|(?:access|api|certificate|encryption|private|secret)[-_]?key)`;

/** The first group is the secret. */
const FORMS: readonly RegExp[] = [
  /-----BEGIN [A-Z ]{0,32}PRIVATE KEY-----((?:[\w+/=\s:,>\\]|-(?!-)){1,16384})/dg,
  // The end of a private key, as `tail` prints it.
  /^([\w+/=]{1,76})\n-----END [A-Z ]{0,32}PRIVATE KEY/dgm,
  // A JWT, which is also the form of a ServiceAccount's token.
  /(?<![\w-])(eyJ[\w-]{8,}\.[\w.-]*)/dg,
  // A bootstrap token, and etcd's simple token.
  /(?<![A-Za-z\d])([a-z\d]{6}\.[a-z\d]{16}|[A-Za-z]{16}\.\d{1,20})(?![A-Za-z\d])/dg,
  // kubeadm prints a certificate key on a line of its own.
  /^([\da-f]{64})$/dgm,
  // The UI's token, in the UI's address and as a WebSocket subprotocol.
  /(?:(?:127\.0\.0\.1|localhost):\d{1,5}\/[^\s#]{0,256}#|\btoken\.)([\w-]{32})/dg,
];

const NAMED: readonly RegExp[] = [
  new RegExp(String.raw`--[\w-]{0,32}${NAME}[= ] {0,8}(?!-)(${WORD})`, "dg"),
  new RegExp(String.raw`${NAME}\\?["']?(?:=|: {1,64}|:(?=\\?["']))(${QUOTED}|\S+)`, "dgi"),
  // The value of an etcd key with such a name.
  new RegExp(String.raw`\bput {1,8}\S{0,256}?${NAME}["']? {1,8}(?![-<])(${WORD})`, "dgi"),
  // NAME:PASSWORD of etcdctl, curl and URLs.
  new RegExp(String.raw`(?:--user[= ]|\s-u ?|ETCDCTL_USER=|\buser add ) {0,8}[\w.-]{1,128}:(${WORD})`, "dg"),
  /(?:--user[= ]|\s-u ?|ETCDCTL_USER=|\buser add ) {0,8}["'][\w.-]{1,128}:([^"'\n]+)/dg,
  /:\/\/[^\s/:@]{1,128}:([^\s/@]{1,256})@/dg,
  /(?:\bBearer|Authorization: Basic) ([^\s"']+)/dg,
];

/** What stands in the place of a value without being secret. */
const NO_VALUE = /^(?:true|false|null|<.*|[{[|>].?|REDACTED|DATA\+OMITTED)?,?$/;
/** Base64, with its further lines if it is wrapped. */
const BASE64 = /[A-Za-z\d+/]{60,}(?:\n[ >]{0,32}[A-Za-z\d+/]+(?==*$))+={0,2}|[A-Za-z\d+/]{6,}={0,2}/gm;
/** A key of 32 bytes has 43 characters. */
const KEY_CHARS_MIN = 40;
/** Two fifths of random Base64 are capitals, and far fewer of a path or a field's name. */
const CAPITALS_SHARE_MIN = 0.17;
const JUDGED_MAX = 10_000;

export const unquoted = (word: string): string =>
  word.replace(/"((?:[^"\\]|\\.)*)"?|'([^']*)'?/gs, (_, double?: string, single?: string) =>
    double === undefined ? single! : double.replace(/\\(["\\$])/g, "$1"),
  );

export const spansOf = (text: string, patterns: readonly RegExp[]): Span[] =>
  patterns.flatMap((pattern) => [...text.matchAll(pattern)].map((match) => match.indices![1]!));

/** The values of passwords and tokens that the text names. They can be variables. */
export const namedValues = (text: string): Span[] =>
  spansOf(text, NAMED).filter((span) => !NO_VALUE.test(unquoted(text.slice(...span))));

export const isSubstitution = (word: string): boolean => /^"?\$[\w({]/.test(word);

/** @returns "" if it is not Base64 */
function decoded(base64: string): string {
  const digits = base64.replace(/[\s>=]/g, "");
  if (!/^[A-Za-z\d+/]+$/.test(digits)) return "";
  return textOf(digits.length % 4 === 1 ? digits.slice(0, -1) : digits);
}

export class SecretFinder {
  readonly #known = new Set<string>();
  /** the lengths of the known values, by their first characters */
  readonly #lengths = new Map<string, Set<number>>();
  /** The results of `#encodesSecret`. Most field names look like Base64, and they recur in every object. */
  readonly #judged = new Map<string, boolean>();

  /** From now on, finds this value anywhere. If it is text in Base64, finds that text too. */
  learn(value: string): void {
    this.#judged.clear();
    const plain = decoded(value);
    const forms = /[\ufffd\x00-\x08\x0e-\x1f]/.test(plain) ? [value] : [value, plain];
    for (const line of forms.flatMap((form) => form.match(KNOWN_PART) ?? []).map((one) => one.trim())) {
      if (line.length < KNOWN_CHARS_MIN || NO_VALUE.test(line) || line.startsWith("-----")) continue;
      const start = line.slice(0, KNOWN_CHARS_MIN);
      this.#known.add(line);
      this.#lengths.set(start, (this.#lengths.get(start) ?? new Set<number>()).add(line.length));
    }
  }

  find(text: string): Span[] {
    return [
      ...spansOf(text, FORMS),
      ...this.#findKnown(text),
      ...namedValues(text).filter((span) => !isSubstitution(text.slice(...span))),
      ...[...text.matchAll(BASE64)]
        .filter(([run]) => this.#encodesSecret(run))
        .map(({ 0: run, index }): Span => [index, index + run.length]),
    ];
  }

  /** Replaces each character of a secret with an asterisk. */
  hide(text: string): string {
    const spans = this.find(text);
    if (spans.length === 0) return text;
    const characters = text.split("");
    for (const [start, end] of spans) characters.fill("*", start, end);
    return characters.join("");
  }

  /** Long Base64 counts as key data, because nothing tells a key from other bytes. */
  #encodesSecret(run: string): boolean {
    const capitals = run.replace(/[^A-Z]/g, "").length;
    if (capitals === 0) return false;
    if (run.length >= KEY_CHARS_MIN && capitals >= run.length * CAPITALS_SHARE_MIN && /[a-z]/.test(run)) return true;
    let isSecret = this.#judged.get(run);
    if (isSecret === undefined) {
      // Other letters may precede the Base64, as in a path.
      isSecret = [0, 1, 2, 3].some((skipped) => this.find(decoded(run.slice(skipped))).length > 0);
      if (this.#judged.size >= JUDGED_MAX) this.#judged.clear();
      this.#judged.set(run, isSecret);
    }
    return isSecret;
  }

  #findKnown(text: string): Span[] {
    const spans: Span[] = [];
    for (let at = 0; this.#known.size > 0 && at < text.length; at++)
      for (const length of this.#lengths.get(text.slice(at, at + KNOWN_CHARS_MIN)) ?? []) {
        const isInWord = ALPHANUMERIC.test(text.charAt(at - 1) + text.charAt(at + length));
        if (this.#known.has(text.slice(at, at + length)) && (length >= INSIDE_WORDS_CHARS_MIN || !isInWord))
          spans.push([at, at + length]);
      }
    return spans;
  }
}
