/** Parses openssl options: one dash, a value after a space or an equals sign, in any order. */

export class OpensslError extends Error {}

/** Thrown for `-help`. */
export class OpensslHelp extends Error {}

/** For the option tables of commands that sign or hash, and of those that write keys. */
export const DIGESTS = "sha1 sha256 sha384 sha512 md5";
export const CIPHERS = "aes128 aes192 aes256 aes-128-cbc aes-192-cbc aes-256-cbc des3";

export interface OpensslOptions {
  has(name: string): boolean;
  /** the last one that was given */
  value(name: string): string | undefined;
  /** all values of a repeatable option */
  values(name: string): readonly string[];
  /** @throws OpensslError if the value is not a number */
  number(name: string, otherwise: number): number;
  readonly words: readonly string[];
}

const usage = (command: string, valued: readonly string[], plain: readonly string[]): string =>
  [
    `Usage: ${command} [options]`,
    "",
    "Supported options:",
    ...valued.map((name) => ` -${name} val`),
    ...plain.map((name) => ` -${name}`),
    "",
  ].join("\n");

/** @throws OpensslError with openssl's message */
export function readOpenssl(command: string, argv: readonly string[], valued: string, plain: string): OpensslOptions {
  const takes = new Set(valued.split(" "));
  const flags = new Set(plain.split(" "));
  const values = new Map<string, string[]>();
  const words: string[] = [];
  const refuse = (why: string): OpensslError =>
    new OpensslError(`${command}: ${why}\n${command}: Use -help for summary.`);
  for (let at = 0; at < argv.length; at++) {
    const word = argv[at]!;
    const [, name = "", inline] = /^--?([^=]+)(?:=(.*))?$/s.exec(word) ?? [];
    if (name === "help") throw new OpensslHelp(usage(command, [...takes], [...flags]));
    if (name === "") words.push(word);
    else if (takes.has(name)) {
      const value = inline ?? argv[++at];
      if (value === undefined) throw refuse(`Option -${name} needs a value`);
      values.set(name, [...(values.get(name) ?? []), value]);
    } else if (!flags.has(name)) {
      throw refuse(
        flags.has("md5")
          ? `Unknown option or message digest: ${name}`
          : flags.has("des3")
            ? `Unknown cipher: ${name}`
            : `Unknown option: -${name}`,
      );
    } else if (inline === undefined) values.set(name, [""]);
    else throw refuse(`Option -${name} does not take a value`);
  }
  return {
    words,
    has: (name) => values.has(name),
    value: (name) => values.get(name)?.at(-1),
    values: (name) => values.get(name) ?? [],
    number: (name, otherwise) => {
      const text = values.get(name)?.at(-1);
      if (text === undefined) return otherwise;
      if (!/^[+-]?(\d+|0x[\da-f]+)$/i.test(text)) throw refuse(`Can't parse "${text}" as a number`);
      return Number(text);
    },
  };
}
