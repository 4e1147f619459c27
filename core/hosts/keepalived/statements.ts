/** Reads keepalived.conf as a sequence of statements and blocks, and collects its errors in keepalived's wording. */
import { isOtherKeyword } from "./keywords.ts";

/** A keyword with its arguments, or a brace. */
interface Statement {
  readonly line: number;
  readonly words: readonly string[];
}

/** @param value the first argument. Reading it when there is none stops keepalived. */
export type Handler = (value: () => string, words: readonly string[]) => void;
export type Handlers = Readonly<Record<string, Handler>>;

export class MissingParameterError extends Error {}

const TOKEN = /"([^"]*)"?|[#!].*|[{}]|[^\s"{}#!]+/g;

function statementsOf(text: string): Statement[] {
  return text.split("\n").flatMap((source, at) => {
    const groups: string[][] = [[]];
    for (const [token, quoted] of source.matchAll(TOKEN)) {
      if (token === "{" || token === "}") groups.push([token], []);
      else if (!/^[#!]/.test(token)) groups.at(-1)!.push(quoted ?? token);
    }
    return groups.filter(({ length }) => length > 0).map((words) => ({ line: at + 1, words }));
  });
}

export class StatementReader {
  readonly errors: string[] = [];
  /** the keywords that real keepalived knows, and the lab does not implement */
  readonly ignored = new Set<string>();
  private readonly statements: readonly Statement[];
  private position = 0;
  private depth = 0;

  constructor(
    text: string,
    private readonly file: string,
  ) {
    this.statements = statementsOf(text);
  }

  /** Reports an error in the statement that was read last. */
  report(text: string): void {
    this.errors.push(`(${this.file}: Line ${this.statements[this.position - 1]!.line}) ${text}`);
  }

  /** @returns undefined after reporting an invalid number, and then `otherwise` */
  number(text: string, least: number, most: number, otherwise?: string): number | undefined {
    const isFraction = !Number.isInteger(least);
    const isNumber = (isFraction ? /^\d*\.?\d+$/ : /^[+-]?\d+$/).test(text);
    if (isNumber && Number(text) >= least && Number(text) <= most) return Number(text);
    const range = [least, most].map((limit) => limit.toFixed(isFraction ? 6 : 0)).join(", ");
    this.report(isNumber ? `number '${text}' outside range [${range}]` : `invalid number '${text}'`);
    if (otherwise !== undefined) this.report(otherwise);
    return undefined;
  }

  /** @throws MissingParameterError */
  readFile(handlers: Handlers): void {
    for (let words = this.next(); words !== undefined; words = this.next()) this.handle(words, handlers);
    if (this.depth > 0) this.errors.push(`There are ${this.depth} missing '}'s or extra '{'s`);
  }

  /** Reads the block of the last keyword. */
  readBlock(handlers: Handlers): void {
    this.readList((words) => this.handle(words, handlers));
  }

  /** Reads a block whose lines are values. */
  readList(take: (words: readonly string[]) => void): void {
    if (this.opensBlock) this.next();
    else this.errors.push(`(${this.file}: Line ${this.nextLine}) Missing '{' at beginning of configuration block`);
    for (let words = this.next(); words !== undefined && words[0] !== "}"; words = this.next()) take(words);
  }

  skipBlock(): void {
    if (!this.opensBlock) return;
    const { depth } = this;
    while (this.next() !== undefined && this.depth > depth);
  }

  private handle(words: readonly string[], handlers: Handlers): void {
    const [keyword = "", first] = words;
    const value = (): string => {
      if (first !== undefined) return first;
      this.report(
        `*** Configuration line starting \`${keyword}\` is missing a parameter after keyword \`${keyword}\` at word position 2`,
      );
      throw new MissingParameterError();
    };
    if (Object.hasOwn(handlers, keyword)) handlers[keyword]!(value, words.slice(1));
    else if (isOtherKeyword(keyword)) {
      this.ignored.add(keyword);
      this.skipBlock();
    }
    // The block of an unknown keyword is not skipped, so its closing brace ends the enclosing block.
    else this.report(keyword === "{" ? "Unexpected '{' - ignoring" : `Unknown keyword '${keyword}'`);
  }

  private get opensBlock(): boolean {
    return this.statements[this.position]?.words[0] === "{";
  }

  private get nextLine(): number {
    return (this.statements[this.position] ?? this.statements.at(-1)!).line;
  }

  private next(): readonly string[] | undefined {
    const words = this.statements[this.position]?.words;
    if (words === undefined) return undefined;
    this.position += 1;
    if (words[0] === "}" && this.depth === 0) this.report("Extra '}' found");
    else this.depth += words[0] === "{" ? 1 : words[0] === "}" ? -1 : 0;
    return words;
  }
}
