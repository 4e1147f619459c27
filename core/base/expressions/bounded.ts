/**
 * Time limit for expressions that may backtrack exponentially and that `nfa-matcher.ts` cannot handle. A search blocks
 * the whole lab.
 */
import { createContext, Script } from "node:vm";
import { NfaMatcher } from "./nfa-matcher.ts";
import { isAmbiguous } from "./ambiguity.ts";
import { ExpressionError } from "./expression-error.ts";
import { type Node, REPEATED_GROUP, treeOf } from "./tree.ts";

const LIMIT_MS = 1000;

interface Sandbox {
  work?: () => RegExpExecArray | null;
}
let sandbox: Sandbox | undefined;
const call = new Script("work()");

/** Only a script timeout can interrupt the engine. It costs a thread per search, so safe expressions do not use it. */
class Bounded extends RegExp {
  override exec(text: string): RegExpExecArray | null {
    sandbox ??= createContext() as Sandbox;
    sandbox.work = () => super.exec(text);
    try {
      return call.runInContext(sandbox, { timeout: LIMIT_MS }) as RegExpExecArray | null;
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== "ERR_SCRIPT_EXECUTION_TIMEOUT") throw error;
      throw new ExpressionError("exceeded the backtracking limit: the expression can be read in too many ways", true);
    }
  }
}

/** Keeps escapes and character classes; removes group names and lazy modifiers, which do not affect ambiguity. */
const TRIMMINGS = /(\\[^]|\[(?:\\[^]|[^\]\\])*\])|(?<=\()\?<\w+>|([*+?}])\?/g;

function looksAroundInLoops(node: Node): boolean {
  if (node.kind === "edge") return REPEATED_GROUP.test(node.source);
  return "of" in node ? looksAroundInLoops(node.of) : "parts" in node && node.parts.some(looksAroundInLoops);
}

/** The tree accepts the same inputs as the source, but may match different parts of them. */
function trimmedTree(source: string): Node | undefined {
  const tree = /\\k</.test(source) ? undefined : treeOf(source.replace(TRIMMINGS, "$1$2"));
  return tree === undefined || looksAroundInLoops(tree) ? undefined : tree;
}

/** @returns false only if the expression is known to be safe */
export function mayBacktrackExponentially(source: string, ignoresCase: boolean): boolean {
  if (!REPEATED_GROUP.test(source)) return false;
  const tree = trimmedTree(source);
  try {
    return tree === undefined || isAmbiguous(tree, ignoresCase);
  } catch (error) {
    // the tree split a token incorrectly, such as `\cJ`
    if (error instanceof SyntaxError) return true;
    throw error;
  }
}

/** Like `new RegExp`, but a search may throw ExpressionError. */
export function boundedExpression(source: string, flags: string): RegExp {
  return mayBacktrackExponentially(source, flags.includes("i"))
    ? new Bounded(source, flags)
    : new RegExp(source, flags);
}

/** Returns a match test that, like Go's regexp, finishes in bounded time for any expression. @throws SyntaxError */
export function testerOf(source: string): (text: string) => boolean {
  const expression = boundedExpression(source, "u");
  const tree = expression instanceof Bounded ? trimmedTree(source) : undefined;
  const ways = tree === undefined ? undefined : new NfaMatcher(tree, "u");
  return (text) => (ways === undefined ? expression.test(text) : ways.find(text, 0) !== undefined);
}
