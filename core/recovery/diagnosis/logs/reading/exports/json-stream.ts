/**
 * Parses JSON documents of any size as a stream. Unlike the libraries for this, it limits what it holds in memory, and
 * goes on after an error: a pasted document is often wrapped, truncated or surrounded by other text.
 */
import { LINE_LENGTH_MAX } from "../lines.ts";

const DEPTH_MAX = 32;
/** In characters. An object or array gets no further values beyond this. */
const SIZE_MAX = 4 * LINE_LENGTH_MAX;
const VALUE_SIZE = 16;

const DOCUMENT_START = /\{\s{0,256}(?:["}]|$)|\[\s{0,256}(?:[[\]{]|$)/y;
const SEPARATORS = /[\s,:]*/y;
const STRING_PART = /[^"\\]*(?:\\(?:\r?\n)?.[^"\\]*)*/sy;
const LITERAL = /[^\s,:"[\]{}]*/y;
const LITERAL_LENGTH_MAX = 64;

type Container = unknown[] | Record<string, unknown>;

export interface JsonListener {
  /**
   * Receives each document, and each object or array that is an element of an array.
   * @param parents the containers that are still open, outermost first
   * @returns true if it has used the value, which is then left out of its array
   */
  element(value: Container, parents: readonly Container[]): boolean;
  /** Receives each line outside the documents. */
  text(line: string): void;
}

export class JsonStream {
  /** the number of strings that exceeded the limit */
  shortened = 0;
  private readonly parents: Container[] = [];
  private readonly frames: { key: string | undefined; size: number }[] = [];
  /** the number of open containers beyond DEPTH_MAX */
  private ignored = 0;
  private state: "between" | "string" | "text" = "between";
  private token = "";
  /** the end of the last piece, which cannot be read without the next */
  private rest = "";

  constructor(private readonly listener: JsonListener) {}

  write(piece: string): void {
    const text = this.rest + piece;
    this.rest = "";
    for (let at = 0; at < text.length;)
      if (this.state === "string") at = this.readString(text, at);
      else if (this.state === "text") at = this.readText(text, at);
      else at = this.readToken(text, at);
  }

  /** @returns false if the last document is incomplete */
  end(): boolean {
    const isComplete = this.parents.length === 0;
    if (this.state === "string") this.endString();
    else if (this.state === "text") this.listener.text(this.token);
    this.ignored = 0;
    while (this.parents.length > 0) this.close();
    return isComplete;
  }

  private readToken(text: string, from: number): number {
    const at = endOf(SEPARATORS, text, from);
    const character = text[at];
    if (character === undefined) return at;
    if (this.parents.length === 0 && endOf(DOCUMENT_START, text, at) === 0) {
      this.state = "text";
      return at;
    }
    if (character === '"') this.state = "string";
    else if (character === "{") this.open(Object.create(null) as Container);
    else if (character === "[") this.open([]);
    else if (character === "}" || character === "]") this.close();
    else return this.readLiteral(text, at);
    return at + 1;
  }

  private readLiteral(text: string, at: number): number {
    const end = endOf(LITERAL, text, at);
    const literal = text.slice(at, end);
    if (end === text.length && literal.length < LITERAL_LENGTH_MAX) this.rest = literal;
    else if (literal === "true" || literal === "false") this.add(literal === "true", VALUE_SIZE);
    // "..." marks what a person left out, and takes the place of no value.
    else if (!literal.startsWith(".")) this.add(/^-?\d/.test(literal) ? Number(literal) : null, VALUE_SIZE);
    return end;
  }

  private readString(text: string, at: number): number {
    const end = endOf(STRING_PART, text, at);
    this.append(text.slice(at, end));
    if (text[end] === '"') this.endString();
    else this.rest = text.slice(end);
    return end + 1;
  }

  private readText(text: string, at: number): number {
    const end = text.indexOf("\n", at);
    this.append(text.slice(at, end < 0 ? undefined : end));
    if (end < 0) return text.length;
    this.listener.text(this.takeToken());
    return end + 1;
  }

  private endString(): void {
    const value = unescape(this.takeToken());
    this.add(value, value.length + VALUE_SIZE);
  }

  private append(part: string): void {
    if (this.token.length <= LINE_LENGTH_MAX) this.token += part;
  }

  private takeToken(): string {
    const { token } = this;
    [this.token, this.state] = ["", "between"];
    if (token.length > LINE_LENGTH_MAX) this.shortened++;
    return token.slice(0, LINE_LENGTH_MAX);
  }

  private open(container: Container): void {
    if (this.parents.length === DEPTH_MAX) this.ignored++;
    else {
      this.parents.push(container);
      this.frames.push({ key: undefined, size: VALUE_SIZE });
    }
  }

  private close(): void {
    if (this.ignored > 0) {
      if (--this.ignored === 0) this.add(null, VALUE_SIZE);
      return;
    }
    const [value, { size }] = [this.parents.pop()!, this.frames.pop()!];
    const isElement = this.parents.length === 0 || Array.isArray(this.parents.at(-1));
    if (!isElement || !this.listener.element(value, this.parents)) this.add(value, size);
  }

  private add(value: unknown, size: number): void {
    const [parent, frame] = [this.parents.at(-1), this.frames.at(-1)];
    if (parent === undefined || frame === undefined || this.ignored > 0) return;
    const { key } = frame;
    if (!Array.isArray(parent) && key === undefined) {
      if (typeof value === "string") frame.key = value;
      return;
    }
    frame.key = undefined;
    const added = size + (key?.length ?? 0);
    if (frame.size + added > SIZE_MAX) return;
    frame.size += added;
    if (Array.isArray(parent)) parent.push(value);
    else parent[key!] = value;
  }
}

/** @returns 0 if the sticky pattern does not match there */
function endOf(pattern: RegExp, text: string, at: number): number {
  pattern.lastIndex = at;
  pattern.test(text);
  return pattern.lastIndex;
}

/** A line break inside a string comes from wrapping. An invalid escape, such as a truncated one, is left out. */
function unescape(raw: string): string {
  try {
    return JSON.parse(`"${raw}"`) as string;
  } catch {
    const valid = raw.replace(/[\0-\x1f]/g, "").replace(/(\\(?:["\\/bfnrt]|u[\dA-Fa-f]{4}))|\\|"/g, "$1");
    return JSON.parse(`"${valid}"`) as string;
  }
}
