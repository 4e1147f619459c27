/** Generates harmless random scripts. The same seed gives the same script. */
import { type Random, seededRandom } from "../../../core/base/platform/random.ts";

export function randomScript(seed: number): string {
  return new Writer(seededRandom(seed)).script();
}

const TEXTS = [
  "abc",
  "a b  c",
  "x=1",
  "/var/lib/etcd",
  " pad ",
  "*.sh",
  "3 1 2",
  "größe",
  "",
  "m1:2379",
  "Hello World",
  "a,b,c",
  "a\\tb",
  "50%",
  "-n",
  "it's",
];
const WORDS = ["one", "two", "m1", "a-b", "7", "k=v", "x.y", "end"];
const BRACES = ["{1..3}", "x{a,b}", "{b,}c", "$'a\\tb'", "'*'", "\\*"];
const PATTERNS = ["a", "*a", "a*", "?", "[a-m]", "*:", "/*", "b", "*[0-9]", "l", "' '"];
const VARIABLES = ["a", "b", "c"];
const NUMBERS = ["n", "m"];
const OPERATORS = ["+", "-", "*", "&", "|", "^", "<", ">", "==", "!=", "<=", "&&", "||"];
const READERS = [
  ..."cat|sort|sort -r|sort -n|tr a-z A-Z|tr -d ' '|tr -s ' ' '\\n'|wc -l|wc -w|wc -c|cut -c1-4|cut -d' ' -f2|cut -d: -f1|tail -n 1|tail -n +2".split(
    "|",
  ),
  ..."grep a|grep -v a|grep -c .|grep -n '[0-9]'|sed 's/a/<&>/g'|sed -n 1p|sed 2d|sed 's/ .*//'".split("|"),
];
/**
 * `head` exits before the end of its input, so a producer that writes several times would get SIGPIPE
 * nondeterministically.
 */
const FILTERS = [...READERS, "head -n 2", "head -c 5"];

/** Statements and expressions at this depth are not nested further. */
const DEPTH = 3;

class Writer {
  private functions = 0;

  constructor(private readonly random: Random) {}

  script(): string {
    const texts = VARIABLES.map((name) => `${name}=${quote(this.pick(TEXTS))}`).join(" ");
    const start = `${texts}\nn=${this.random.below(20)} m=${this.random.below(5)}\nlist=(${this.words(DEPTH, 1, 4)})`;
    return [start, ...this.times(3, 9, () => this.statement(0)), 'echo "$? $a|$b|$c|$n|$m|${list[*]}"\n'].join("\n");
  }

  private pick<T>(all: readonly T[]): T {
    return all[this.random.below(all.length)]!;
  }
  private oneOf(...ways: readonly (() => string)[]): string {
    return this.pick(ways)();
  }
  private times<T>(from: number, to: number, make: () => T): T[] {
    return Array.from({ length: from + this.random.below(to - from + 1) }, make);
  }

  private statement(depth: number): string {
    const plain = [() => this.output(depth), () => this.assignment(depth), () => this.pipeline(depth)];
    if (depth >= DEPTH) return this.oneOf(...plain);
    const block = (): string => this.times(1, 3, () => this.statement(depth + 1)).join("\n");
    return this.oneOf(
      ...plain,
      ...plain,
      ...plain,
      () => `if ${this.condition(depth)}; then\n${block()}\nelse\n${block()}\nfi`,
      () => `${this.condition(depth)} && ${this.output(depth)} || ${this.output(depth)}`,
      () =>
        `case ${this.word(depth)} in\n${this.pick(PATTERNS)}) ${this.output(depth)} ;;\n*) ${this.output(depth)} ;;\nesac`,
      () => `for x in ${this.words(depth, 1, 3)}; do\n${block()}\necho "$x"\ndone`,
      () => `for ((i = 0; i < ${1 + this.random.below(3)}; i++)); do echo "$i"; done`,
      () => `while read -r x y; do echo "$y,$x"; done <<< ${this.word(depth)}`,
      () => `(\n${block()}\n)`,
      () => `{\n${block()}\n} | ${this.pick(READERS)}`,
      () => this.called(block()),
      () => this.hereDocument(depth),
      () => `set -- ${this.words(depth, 0, 3)}\necho "$# $1 \${*:2}"`,
    );
  }

  private output(depth: number): string {
    return this.oneOf(
      () => `echo ${this.words(depth, 1, 3)}`,
      () => `printf '%s\\n' ${this.words(depth, 1, 3)}`,
      () => `printf '%-6s|%4d|\\n' ${this.quoted()} ${this.random.below(500)}`,
      () => `printf '<%s>' ${this.words(depth, 0, 3)}`,
    );
  }
  private assignment(depth: number): string {
    const [text, number] = [this.pick(VARIABLES), this.pick(NUMBERS)];
    return this.oneOf(
      () => `${text}=${this.word(depth)}`,
      () => `${text}+=${this.word(depth)}`,
      () => `${number}=$((${this.sum(depth)}))`,
      () => `((${number} ${this.pick(["+=", "-=", "="])} ${this.sum(depth)}))`,
      () => `list+=(${this.words(depth, 0, 2)})`,
      () => `list[${this.random.below(4)}]=${this.word(depth)}`,
    );
  }
  private pipeline(depth: number): string {
    return [this.output(depth), ...this.times(1, 3, () => this.pick(FILTERS))].join(" | ");
  }
  private condition(depth: number): string {
    return this.oneOf(
      () => this.pick(["true", "false", "! true"]),
      () => `[ ${this.quoted()} ${this.pick(["=", "!="])} ${this.quoted()} ]`,
      () => `[ "$n" ${this.pick(["-eq", "-lt", "-ge", "-ne"])} ${this.random.below(20)} ]`,
      () => `[[ ${this.quoted()} ${this.pick(["==", "!="])} ${this.pick(PATTERNS)} ]]`,
      () => `test ${this.pick(["-z", "-n"])} ${this.quoted()}`,
      () => `((${this.sum(depth)}))`,
      () => `${this.output(depth)} | grep -q ${this.pick(["a", "1", "z"])}`,
    );
  }
  private called(body: string): string {
    const name = `f${++this.functions}`;
    return `${name}() {\nlocal a=$1\n${body}\necho "$# $a"\nreturn ${this.random.below(3)}\n}\n${name} ${this.words(DEPTH, 0, 3)}\necho "$?"`;
  }
  private hereDocument(depth: number): string {
    const text = this.times(1, 3, () => `${this.pick(WORDS)} ${this.expansion(depth)} '${this.pick(WORDS)}'`).join(
      "\n",
    );
    return `${this.pick(FILTERS)} <<${this.pick(["X", "'X'"])}\n${text}\nX`;
  }

  private words(depth: number, from: number, to: number): string {
    return this.times(from, to, () => this.word(depth)).join(" ");
  }
  private word(depth: number): string {
    return this.oneOf(
      () => this.pick(WORDS),
      () => this.pick(BRACES),
      () => quote(this.pick(TEXTS)),
      () => this.quoted(),
      () => `"${this.pick(WORDS)} ${this.expansion(depth)}"`,
      () => this.expansion(depth),
      () => `${this.pick(WORDS)}${this.expansion(depth)}`,
    );
  }
  private quoted(): string {
    return this.oneOf(
      () => `"$${this.pick(VARIABLES)}"`,
      () => `"${this.expansion(DEPTH)}"`,
      () => quote(this.pick(WORDS)),
    );
  }
  private expansion(depth: number): string {
    const name = this.pick([...VARIABLES, "none"]);
    const pattern = this.pick(PATTERNS).replaceAll("'", "");
    const command = (): string => `$(${this.pipeline(DEPTH)})`;
    return this.oneOf(
      () => `\${${name}}`,
      () => `\${${name}${this.pick([":-", "-", ":+", "+"])}${this.pick(WORDS)}}`,
      () => `\${#${name}}`,
      () => `\${${name}${this.pick(["#", "##", "%", "%%"])}${pattern}}`,
      () => `\${${name}${this.pick(["/", "//", "/#", "/%"])}${pattern.replace("/", "\\/")}/${this.pick(WORDS)}}`,
      () => `\${${name}${this.pick(["^", "^^", ",", ",,", "@Q"])}}`,
      () => `\${${name}:${this.random.below(4)}:${this.random.below(5)}}`,
      () => `\${list[${this.pick(["0", "1", "@", "*", "m % 3"])}]}`,
      () => this.pick(["${#list[@]}", "${list[@]:1}", "${!list[@]}", "$#", "$?"]),
      () => `$((${this.sum(DEPTH)}))`,
      ...(depth >= DEPTH ? [] : [command, command]),
    );
  }
  private sum(depth: number): string {
    if (depth >= DEPTH) return this.pick([...NUMBERS, "0x1f", "010", String(this.random.below(30))]);
    return this.oneOf(
      () => this.sum(DEPTH),
      () => `${this.sum(depth + 1)} ${this.pick(OPERATORS)} ${this.sum(depth + 1)}`,
      () => `(${this.sum(depth + 1)}) ${this.pick(["/", "%"])} ${1 + this.random.below(9)}`,
      () => `(${this.sum(depth + 1)} ? ${this.sum(depth + 1)} : ${this.sum(depth + 1)})`,
      () => `${this.pick(["-", "!", "~"])}${this.pick(NUMBERS)}`,
      () => `${this.random.below(5)} ** ${this.random.below(4)}`,
    );
  }
}

const quote = (text: string): string => `'${text.replaceAll("'", "'\\''")}'`;
