/** An expression on which JavaScript's engine could work for ever, and that `all-ways.ts` cannot take, is given up in time: the whole lab waits for it. */
import { createContext, Script } from "node:vm";
import { AllWays } from "./all-ways.ts";
import { isAmbiguous } from "./ambiguity.ts";
import { ExpressionError } from "./expression-error.ts";
import { type Node, REPEATED_GROUP, treeOf } from "./tree.ts";

const LIMIT_MS = 1000;

interface Errand {
  work?: () => RegExpExecArray | null;
}
let errand: Errand | undefined;
const call = new Script("work()");

/** Only a script's time limit stops the engine. It costs a thread for each search, so other expressions go without. */
class Bounded extends RegExp {
  override exec(text: string): RegExpExecArray | null {
    errand ??= createContext() as Errand;
    errand.work = () => super.exec(text);
    try {
      return call.runInContext(errand, { timeout: LIMIT_MS }) as RegExpExecArray | null;
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== "ERR_SCRIPT_EXECUTION_TIMEOUT") throw error;
      throw new ExpressionError("exceeded the backtracking limit: the expression can be read in too many ways", true);
    }
  }
}

/** Escapes and sets, to be passed over; then what makes no difference to the number of ways: names of groups, and the mark of a lazy repetition. */
const TRIMMINGS = /(\\[^]|\[(?:\\[^]|[^\]\\])*\])|(?<=\()\?<\w+>|([*+?}])\?/g;

function looksAroundInLoops(node: Node): boolean {
  if (node.kind === "edge") return REPEATED_GROUP.test(node.source);
  return "of" in node ? looksAroundInLoops(node.of) : "parts" in node && node.parts.some(looksAroundInLoops);
}

/** It fits the same texts as the source, though not the same parts of them. */
function trimmedTree(source: string): Node | undefined {
  const tree = /\\k</.test(source) ? undefined : treeOf(source.replace(TRIMMINGS, "$1$2"));
  return tree === undefined || looksAroundInLoops(tree) ? undefined : tree;
}

/** @returns false only where that is sure */
export function mayTakeForEver(source: string, ignoresCase: boolean): boolean {
  if (!REPEATED_GROUP.test(source)) return false;
  const tree = trimmedTree(source);
  try {
    return tree === undefined || isAmbiguous(tree, ignoresCase);
  } catch (error) {
    // a part that the tree has cut wrongly, as `\cJ`
    if (error instanceof SyntaxError) return true;
    throw error;
  }
}

/** As `new RegExp`; its searches may throw ExpressionError. */
export function boundedExpression(source: string, flags: string): RegExp {
  return mayTakeForEver(source, flags.includes("i")) ? new Bounded(source, flags) : new RegExp(source, flags);
}

/** For who asks only whether a text fits, as Go's programs answer it: in time, whatever the expression. @throws SyntaxError */
export function testerOf(source: string): (text: string) => boolean {
  const expression = boundedExpression(source, "u");
  const tree = expression instanceof Bounded ? trimmedTree(source) : undefined;
  const ways = tree === undefined ? undefined : new AllWays(tree, "u");
  return (text) => (ways === undefined ? expression.test(text) : ways.find(text, 0) !== undefined);
}
