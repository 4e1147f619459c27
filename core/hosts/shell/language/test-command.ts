/** `[[ ... ]]` */
import type { TestExpression } from "unbash";
import type { Runner } from "./builtins/builtin.ts";
import { Expression } from "../../../programs/text/expression.ts";
import { ShellError } from "./jumps.ts";
import { matches, unquoted } from "./patterns.ts";
import { traceQuoted } from "./quote.ts";
import { conditionIn } from "./syntax.ts";

export async function holds(node: TestExpression, run: Runner): Promise<boolean> {
  const { words, conditions, shell } = run;
  switch (node.type) {
    case "TestGroup":
      return holds(node.expression, run);
    case "TestNot":
      return (await holds(node.operand, run)) !== (node.negations.length % 2 === 1);
    case "TestLogical":
      for (const operand of node.operands) if ((await holds(operand, run)) === (node.operator === "||")) return node.operator === "||";
      return node.operator === "&&";
    case "TestUnary": {
      // the parser takes `[[ !(a == b) ]]` for a pattern, as bash does only after `shopt -s extglob`
      const negated = node.operand.pos === node.pos && !shell.shopts.has("extglob") ? /^!(\(.*\))$/s.exec(node.operand.text)?.[1] : undefined;
      const inner = negated === undefined ? undefined : conditionIn(negated);
      if (inner !== undefined) return !(await holds(inner, run));
      const operand = await words.text(node.operand);
      await trace(run, [node.operator, operand]);
      return conditions.unary(node.operator, operand);
    }
    case "TestBinary": {
      const { operator } = node;
      const left = await words.text(node.left);
      if (operator === "=~") {
        const source = await words.regular(node.right);
        await trace(run, [left, operator, source]);
        return fits(left, source, run);
      }
      const isText = operator === "=" || operator === "==" || operator === "!=";
      const right = isText ? await words.pattern(node.right, true) : await words.text(node.right);
      await trace(run, [left, operator, isText ? unquoted(right) : right]);
      if (isText) return matches(left, right, shell.shopts.has("nocasematch")) === (operator !== "!=");
      return conditions.binary(left, operator, right);
    }
  }
}

async function trace(run: Runner, [first = "", ...rest]: readonly string[]): Promise<void> {
  if (run.shell.options.has("xtrace")) await run.trace(["[[", first.startsWith("-") ? first : traceQuoted(first), ...rest, "]]"]);
}

/** Of POSIX what JavaScript writes otherwise. */
const CLASSES: Readonly<Record<string, string>> = {
  alpha: "a-zA-Z",
  digit: "0-9",
  alnum: "a-zA-Z0-9",
  upper: "A-Z",
  lower: "a-z",
  space: "\\s",
  blank: " \\t",
  punct: "!-\\/:-@\\[-`{-~",
  xdigit: "0-9a-fA-F",
  word: "\\w",
};

function fits(text: string, source: string, { shell }: Runner): boolean {
  const written = source.replace(/\[:(\w+):\]/g, (whole, name: string) => CLASSES[name] ?? whole).replace(/\[(\^?)\]/g, "[$1\\]");
  let found: RegExpExecArray | null;
  try {
    found = new Expression(() => ({ source: written, flags: shell.shopts.has("nocasematch") ? "is" : "s", mayFallShort: false })).find(text, 0);
  } catch {
    throw new ShellError("syntax error in regular expression", 2);
  }
  shell.variables.declare("BASH_REMATCH", {}, { kind: "list" });
  shell.variables.setElements(
    "BASH_REMATCH",
    (found ?? []).map((part): [undefined, string] => [undefined, part ?? ""]),
    false,
  );
  return found !== null;
}
