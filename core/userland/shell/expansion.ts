/**
 * Word expansion in bash's order: braces, tilde, parameters, commands and arithmetic, then field splitting and pathname
 * expansion.
 */
import type { HereDocBody, ParameterExpansionPart, ProcessSubstitutionPart, Script, Word, WordPart } from "unbash";
import { addAll } from "../../base/platform/long-lists.ts";
import { expandBraces } from "./braces.ts";
import { Fields, type Kind } from "./fields.ts";
import { filesOf } from "./globs.ts";
import { ShellError, FatalSignal } from "./control-flow.ts";
import { removed, replacedIn, transformed, withCase } from "./parameter-operators.ts";
import { assign, isMany, evaluateArithmetic, type Value, valueOf } from "./parameters.ts";
import { countOf, keysOf, type Variable } from "./variables.ts";
import { declaredValue } from "./quote.ts";
import type { Shell } from "./shell.ts";
import { documentOf, indexIn, wordOf } from "./syntax.ts";
import type { HostFileSystem } from "../host-file-system.ts";
import { type RegexSegment, regexOperandOf } from "./regex-operand.ts";

/** The evaluator operations that word expansion needs. */
export interface Substitutions {
  /** command substitution: a script's output without trailing newlines */
  capture(script: Script | undefined, text: string): Promise<string>;
  /** process substitution: a path connected to another command's input or output */
  place(part: ProcessSubstitutionPart): Promise<string>;
}

/**
 * A word's context. `~` also expands after each colon in an assignment, and in an argument that looks like one (`dd
 * of=~/a`).
 */
type Place = "word" | "argument" | "assignment";

const HOMES: ReadonlyMap<string, string> = new Map([["root", "/root"]]);

export class Expander {
  constructor(
    private readonly shell: Shell,
    private readonly files: HostFileSystem,
    private readonly commands: Substitutions,
  ) {}

  /** Expands a command's words to fields. */
  async words(words: readonly Word[]): Promise<string[]> {
    const found: string[] = [];
    for (const word of words) {
      // fast path: most words are literal
      if (word.parts === undefined && !/[\\~]/.test(word.text)) found.push(word.value);
      else addAll(found, await this.fields(word));
    }
    return found;
  }

  async fields(word: Word): Promise<string[]> {
    const spread =
      this.shell.options.has("braceexpand") && word.parts?.some((part) => part.type === "BraceExpansion") === true;
    const found: string[] = [];
    for (const one of spread ? expandBraces(word.text) : [word]) {
      if (spread) await this.shell.process.turn();
      if (spread && this.shell.process.signal.aborted)
        throw new FatalSignal(String(this.shell.process.signal.reason).replace(/^SIG/, ""));
      const fields = this.begin();
      await this.add(typeof one === "string" ? wordOf(one) : one, fields, "text", "argument");
      for (const { text, pattern } of fields.finished()) {
        if (pattern === undefined || this.shell.options.has("noglob")) found.push(text);
        else addAll(found, await this.names(text, pattern));
      }
    }
    return found;
  }

  /** The files that match a glob. */
  matching(pattern: string): Promise<string[]> {
    const { shopts, cwd } = this.shell;
    return filesOf(pattern, cwd, this.files, {
      dots: shopts.has("dotglob"),
      ignoreCase: shopts.has("nocaseglob"),
      star: shopts.has("globstar"),
    });
  }

  private async names(text: string, pattern: string): Promise<string[]> {
    const { shopts } = this.shell;
    const names = await this.matching(pattern);
    if (names.length > 0) return names;
    if (shopts.has("failglob")) throw new ShellError(`no match: ${text}`, 1, "line");
    return shopts.has("nullglob") ? [] : [text];
  }

  /** Expands a word to one string, without field splitting or globbing. */
  async text(word: Word, place: Place = "word"): Promise<string> {
    if (word.parts === undefined && !/[\\~]/.test(word.text)) return word.value;
    const fields = new Fields(undefined);
    await this.add(word, fields, "text", place);
    return fields
      .finished()
      .map((field) => field.text)
      .join(" ");
  }

  /**
   * Expands a word to a pattern, in which quoted text is literal.
   * @param extended enables `+(a|b)` regardless of `shopt extglob`
   */
  async pattern(word: Word, extended = false): Promise<string> {
    const fields = new Fields(undefined);
    await this.add(word, fields, "text", "word");
    const pattern = fields.patterns().join(" ");
    if (extended || this.shell.shopts.has("extglob")) return pattern;
    return pattern.replace(/(?<!\\)([@!+])\(/g, "\\$1\\(").replace(/(?<!\\)([?*])\(/g, "$1\\(");
  }

  /** Expands a word to a regular expression, in which quoted or escaped text is literal. */
  async regular(word: Word): Promise<string> {
    const parts = word.parts ?? [{ type: "Literal", text: word.text, value: word.value, pos: 0, end: 0 } as const];
    const pieces: RegexSegment[] = [];
    for (const part of parts) {
      if (
        part.type === "Literal" ||
        part.type === "Glob" ||
        part.type === "ExtendedGlob" ||
        part.type === "BraceExpansion"
      ) {
        for (const [text, escaped] of part.text.replaceAll("\\\n", "").matchAll(/\\(.)|./gsu))
          pieces.push({ text: escaped ?? text, quoted: escaped !== undefined });
        continue;
      }
      const fields = new Fields(undefined);
      await this.part(part, fields, "text", false);
      const text = fields
        .finished()
        .map((field) => field.text)
        .join(" ");
      pieces.push({ text, quoted: /Quoted$|^LocaleString$/.test(part.type) });
    }
    return regexOperandOf(pieces);
  }

  /** Expands a here-document, or other text in which quotes are literal. */
  async document(body: Pick<HereDocBody, "text" | "parts">): Promise<string> {
    const fields = new Fields(undefined);
    for (const part of body.parts ?? [
      { type: "Literal", text: body.text, value: body.text, pos: 0, end: 0 } as const,
    ]) {
      if (part.type === "Literal") fields.add(part.text.replace(/\\\n|\\([$`\\])/g, "$1"), "quoted");
      else await this.part(part, fields, "quoted", true);
    }
    return fields
      .finished()
      .map((field) => field.text)
      .join(" ");
  }

  /** Evaluates an arithmetic expression from its source text. */
  async sum(text: string): Promise<bigint> {
    return evaluateArithmetic(this.shell, await this.inner(text));
  }

  /** Expands text as if in double quotes. Its own double quotes are removed. */
  private async inner(text: string): Promise<string> {
    if (!/[$`\\]/.test(text)) return text.replaceAll('"', "");
    const fields = new Fields(undefined);
    for (const part of documentOf(text).parts ?? [])
      if (part.type === "Literal") fields.add(part.value.replaceAll('"', ""), "quoted");
      else await this.part(part, fields, "quoted", true);
    return fields
      .finished()
      .map((field) => field.text)
      .join(" ")
      .trim();
  }

  private begin(): Fields {
    return new Fields(this.shell.variables.text("IFS") ?? " \t\n");
  }

  /** @param kind how the word's literal text is treated */
  private async add(word: Word, fields: Fields, kind: Kind, place: Place): Promise<void> {
    const parts = word.parts ?? [{ type: "Literal", text: word.text, value: word.value, pos: 0, end: 0 } as const];
    let first = true;
    for (const part of parts) {
      if (part.type === "Literal" && kind !== "quoted")
        this.plain(
          first || place === "assignment" ? this.homes(part.text, first, place, parts.length === 1) : part.text,
          fields,
          kind,
        );
      // in "${x:+--name='$x'}" the single quotes are literal
      else if (part.type === "SingleQuoted" && kind === "quoted")
        fields.add((await this.document(documentOf(part.text))).slice(0, -1), "quoted");
      else await this.part(part, fields, kind, kind === "quoted");
      first = false;
    }
  }

  /** Adds text in which a backslash escapes. The result of tilde expansion is already escaped. */
  private plain(text: string, fields: Fields, kind: Kind): void {
    if (!text.includes("\\")) {
      fields.add(text, kind);
      return;
    }
    for (const [piece] of text.matchAll(/\\[\s\S]|[^\\]+|\\$/g)) {
      if (piece === "\\\n") continue;
      if (piece.startsWith("\\") && piece.length > 1) fields.add(piece.slice(1), "quoted");
      else fields.add(piece, kind);
    }
  }

  private homes(text: string, first: boolean, place: Place, whole: boolean): string {
    if (!text.includes("~")) return text;
    const home = (name: string): string | undefined => {
      const { variables, cwd } = this.shell;
      if (name === "") return variables.text("HOME") ?? "/root";
      return name === "+" ? cwd : name === "-" ? variables.text("OLDPWD") : HOMES.get(name);
    };
    const turned = (part: string, last: boolean): string => {
      const match = /^~([\w+-]*)(?=\/|$)/.exec(part);
      // quoted text or a variable that follows is part of the user name
      if (match === null || (last && !whole && match[0].length === part.length)) return part;
      const directory = home(match[1]!);
      return directory === undefined ? part : directory.replace(/[\\*?[\]() ]/g, "\\$&") + part.slice(match[0].length);
    };
    const name = place === "argument" ? /^[A-Za-z_]\w*=/.exec(text)?.[0] : undefined;
    if (name !== undefined) return name + this.homes(text.slice(name.length), true, "assignment", whole);
    if (place !== "assignment") return first ? turned(text, true) : text;
    const parts = text.split(":");
    return parts.map((part, at) => (at === 0 && !first ? part : turned(part, at === parts.length - 1))).join(":");
  }

  private async part(part: WordPart, fields: Fields, kind: Kind, quoted: boolean): Promise<void> {
    const found: Kind = quoted ? "quoted" : "split";
    switch (part.type) {
      case "Literal":
        fields.add(part.value, quoted ? "quoted" : kind);
        return;
      case "Glob":
      case "BraceExpansion":
        if (quoted || part.parts === undefined || !part.parts.some(({ type }) => type !== "Literal"))
          this.plain(part.text, fields, quoted ? "quoted" : kind);
        else await this.around(part.text.slice(0, 1), part.parts, part.text.slice(-1), fields, kind);
        return;
      case "ExtendedGlob":
        if (part.parts === undefined) this.plain(part.text, fields, kind);
        else await this.around(`${part.operator}(`, part.parts, ")", fields, kind);
        return;
      case "SingleQuoted":
      case "AnsiCQuoted":
        fields.add(part.value, "quoted");
        return;
      case "DoubleQuoted":
      case "LocaleString":
        // "" is a field, but an empty "$@" is not
        if (part.parts.length === 0) fields.add("", "quoted");
        for (const inner of part.parts) await this.part(inner, fields, "quoted", true);
        return;
      case "SimpleExpansion":
        this.show(this.needed(part.text.slice(1), undefined), fields, quoted);
        return;
      case "ParameterExpansion":
        await this.parameter(part, fields, quoted);
        return;
      case "CommandExpansion":
        fields.add(await this.commands.capture(part.script, part.text), found);
        return;
      case "ArithmeticExpansion":
        fields.add(
          String(await this.sum(part.text.startsWith("$[") ? part.text.slice(2, -1) : part.text.slice(3, -2))),
          found,
        );
        return;
      case "ProcessSubstitution":
        fields.add(await this.commands.place(part), "quoted");
    }
  }

  private async around(
    start: string,
    parts: readonly WordPart[],
    end: string,
    fields: Fields,
    kind: Kind,
  ): Promise<void> {
    fields.add(start, kind);
    for (const part of parts) {
      if (part.type === "Literal") this.plain(part.text, fields, kind);
      else await this.part(part, fields, kind, false);
    }
    fields.add(end, kind);
  }

  /** @throws ShellError if the variable is unset under `set -u` */
  private needed(name: string, index: string | undefined): Value {
    const value = valueOf(this.shell, name, index);
    if (value.text === undefined && value.many === undefined && this.shell.options.has("nounset"))
      throw new ShellError(
        `${/^\d/.test(name) ? "$" : ""}${index === undefined ? name : `${name}[${index}]`}: unbound variable`,
        1,
        "shell",
      );
    return value;
  }

  private length(name: string, index: string | undefined): number {
    const variable = isMany(index) ? this.shell.variables.get(name) : undefined;
    if (variable !== undefined) return countOf(variable);
    const { text, many } = this.needed(name, index);
    return (many ?? charactersOf(text ?? "")).length;
  }

  private show({ text, many, star }: Value, fields: Fields, quoted: boolean): void {
    if (many === undefined) {
      fields.add(text ?? "", quoted ? "quoted" : "split");
      return;
    }
    if ((quoted || fields.single) && star === true) {
      fields.add(many.join((this.shell.variables.text("IFS") ?? " ").slice(0, 1)), "quoted");
      return;
    }
    if (fields.single) {
      fields.add(many.join(" "), "quoted");
      return;
    }
    for (const [at, one] of many.entries()) {
      if (at > 0) fields.end();
      fields.add(one, quoted ? "quoted" : "split");
    }
  }

  private async parameter(part: ParameterExpansionPart, fields: Fields, quoted: boolean): Promise<void> {
    const { shell } = this;
    const { operation } = part;
    let name = part.parameter;
    let index = part.index === undefined ? undefined : await this.index(name, part.index);
    if (part.prefix === "!") {
      if (operation?.type === "Names") {
        this.show(
          {
            text: "",
            many: shell.variables.names().filter((one) => one.startsWith(name)),
            star: operation.operator === "*",
          },
          fields,
          quoted,
        );
        return;
      }
      if (isMany(index)) {
        this.show({ text: "", many: keysOf(shell.variables.get(name)), star: index === "*" }, fields, quoted);
        return;
      }
      const target = index === undefined ? shell.variables.target(name) : undefined;
      if (target !== undefined) {
        this.show({ text: target }, fields, quoted);
        return;
      }
      [name, index] = await this.named(name, index, part.text);
    }
    if (!/^(?:\w+|[@*#?$!-])$/.test(name)) throw new ShellError(`${part.text}: bad substitution`, 1, "line");
    if (part.prefix === "#") {
      fields.add(String(this.length(name, index)), quoted ? "quoted" : "split");
      return;
    }
    if (operation?.type === "Default") {
      const value = valueOf(shell, name, index);
      const missing = value.text === undefined || (operation.operator.startsWith(":") && value.text === "");
      const operator = operation.operator.slice(-1);
      if (operator === "+") {
        if (!missing) await this.add(operation.operand, fields, quoted ? "quoted" : "split", "word");
        // like "$@", "${list[@]+...}" produces no field for an empty array
        else if (quoted && (value.many?.length !== 0 || value.star === true)) fields.add("", "quoted");
        return;
      }
      if (missing && operator === "-") {
        if (quoted) fields.add("", "quoted");
        await this.add(operation.operand, fields, quoted ? "quoted" : "split", "word");
        return;
      }
      if (missing && operator === "?") {
        const why = await this.text(operation.operand);
        throw new ShellError(
          `${name}: ${why === "" ? `parameter ${operation.operator === "?" ? "not set" : "null or not set"}` : why}`,
          1,
          "shell",
        );
      }
      if (missing) {
        if (!/^[A-Za-z_]/.test(name)) throw new ShellError(`$${name}: cannot assign in this way`);
        assign(shell, name, index, await this.text(operation.operand, "assignment"));
      }
      this.show(valueOf(shell, name, index), fields, quoted);
      return;
    }
    this.show(await this.operated(part, name, index), fields, quoted);
  }

  /** `${!x}`: indirect expansion. */
  private async named(name: string, index: string | undefined, text: string): Promise<[string, string | undefined]> {
    const variable = this.shell.variables.get(name);
    const target = this.needed(name, index).text ?? "";
    const match = /^([A-Za-z_]\w*|\d+|[@*#?$!-])(?:\[(.*)\])?$/s.exec(target);
    if (match === null)
      throw new ShellError(
        variable === undefined ? `${text}: invalid indirect expansion` : `${target}: invalid variable name`,
        1,
        "line",
      );
    return this.element(target);
  }

  private async operated(part: ParameterExpansionPart, name: string, index: string | undefined): Promise<Value> {
    const { operation } = part;
    const value = this.needed(name, index);
    if (operation === undefined) return value;
    const each = (change: (text: string) => string): Value => ({
      ...value,
      text: value.text === undefined ? undefined : change(value.text),
      ...(value.many === undefined ? {} : { many: value.many.map(change) }),
    });
    switch (operation.type) {
      case "Remove": {
        const pattern = await this.pattern(operation.operand);
        return each((text) => removed(text, operation.operator, pattern));
      }
      case "Replace": {
        const [pattern, replacement] = [
          await this.pattern(operation.pattern),
          await this.pattern(operation.replacement),
        ];
        // an unquoted `&` is replaced with the match
        const ampersand = this.shell.shopts.has("patsub_replacement");
        const made = (found: string): string =>
          replacement.replace(/\\([\s\S])|&/g, (whole, char?: string) => char ?? (ampersand ? found : whole));
        return each((text) => replacedIn(text, operation.operator, pattern, made));
      }
      case "CaseModification": {
        const pattern = operation.operand === undefined ? undefined : await this.pattern(operation.operand);
        return each((text) => withCase(text, operation.operator, pattern));
      }
      case "Slice":
        return this.slice(
          value,
          name,
          await this.sum(operation.offset.text),
          operation.length === undefined ? undefined : await this.sum(operation.length.text),
        );
      case "Transform": {
        const variable = this.shell.variables.get(name);
        if (/^k$/i.test(operation.operand.text) && value.many !== undefined) return { text: pairsOf(variable) };
        // this also applies to an associative array, which has no scalar value
        if (operation.operand.text === "a" && value.many === undefined)
          return { text: transformed("", "a", name, variable) };
        const bad = (): never => {
          throw new ShellError(`${part.text}: bad substitution`, 1, "line");
        };
        return each((text) => transformed(text, operation.operand.text, name, variable) ?? bad());
      }
      case "Unknown":
        if (/^~~?$/.test(operation.operator))
          return each((text) => withCase(text, operation.operator as "~", undefined));
        throw new ShellError(`${part.text}: bad substitution`, 1, "line");
      case "Default":
      case "Names":
        throw new ShellError(`${part.text}: bad substitution`, 1, "line");
    }
  }

  private slice(value: Value, name: string, offset: bigint, length: bigint | undefined): Value {
    // a sparse array is sliced by index
    const list = value.many === undefined ? undefined : this.shell.variables.get(name)?.list;
    if (list !== undefined && (length === undefined || length >= 0n)) {
      const first = offset < 0n ? list.length + Number(offset) : Number(offset);
      const many =
        first < 0
          ? []
          : list.filter((_, at) => at >= first).slice(0, length === undefined ? undefined : Number(length));
      return { ...value, text: many.join(" "), many };
    }
    // for positional parameters, offset 0 is $0
    const many = name === "@" || name === "*" ? [this.shell.name, ...this.shell.positional] : value.many;
    const chars = many ?? charactersOf(value.text ?? "");
    const start = offset < 0n ? chars.length + Number(offset) : Number(offset);
    const end =
      length === undefined ? chars.length : length < 0n ? chars.length + Number(length) : start + Number(length);
    if (length !== undefined && length < 0n && (many !== undefined || end < start))
      throw new ShellError(`${length}: substring expression < 0`);
    const part = start < 0 ? [] : chars.slice(start, end);
    if (typeof part === "string") return { text: part };
    if (many === undefined) return { text: part.join("") };
    // only `${@:0}` includes $0
    const own = (name === "@" || name === "*") && offset === 0n && length === undefined ? many : part;
    return { ...value, text: own.join(" "), many: own };
  }

  /** Parses a name given as text, as in `unset 'map[$key]'`, into the variable and its expanded subscript. */
  async element(text: string): Promise<[name: string, index: string | undefined]> {
    const [, name = text, index] = /^(\w+)\[(.*)\]$/s.exec(text) ?? [];
    // in `"map[$key]"` the subscript is already expanded, whatever the key contains
    const isDone =
      index === undefined || !/[$`"'\\]/.test(index) || this.shell.variables.get(name)?.map?.has(index) === true;
    const word = isDone ? undefined : indexIn(index);
    return [name, word === undefined ? index : await this.index(name, word)];
  }

  /** Expands a subscript. A key is then final, while a numeric index still needs evaluating. */
  async index(name: string, word: Word): Promise<string> {
    if (isMany(word.text)) return word.text;
    return this.shell.variables.get(name)?.map === undefined ? this.inner(word.text) : this.text(word);
  }
}

/** For length and slicing: the string itself, or its characters if it contains surrogate pairs. */
const charactersOf = (text: string): string | readonly string[] => (/[\ud800-\udbff]/.test(text) ? [...text] : text);

/** `${x[@]@K}`: alternating keys and values. */
function pairsOf(variable: Variable | undefined): string {
  if (variable?.map !== undefined)
    return [...variable.map].map(([key, text]) => `${key} ${declaredValue(text)} `).join("");
  return Object.entries(variable?.list ?? {})
    .map(([at, text]) => `${at} ${declaredValue(text)}`)
    .join(" ");
}
