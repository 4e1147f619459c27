/** Parses find's expression (tests and actions combined with `-o`, `!` and parentheses) as GNU findutils does. */
import { readAction } from "./actions.ts";
import { type Actions, FindError, ParserState, type Test } from "./parser-state.ts";
import { readTestOrOption } from "./predicates.ts";

export interface Expression {
  readonly test: Test;
  /** -mindepth */
  readonly least: number;
  /** -maxdepth */
  readonly most: number;
  /** visit a directory's contents before the directory */
  readonly depthFirst: boolean;
}

/** @throws FindError */
export async function readExpression(args: readonly string[], actions: Actions): Promise<Expression> {
  const state = new ParserState(args, actions);
  const matches = args.length === 0 ? (): boolean => true : await disjunction(state);
  if (state.at < args.length) throw new FindError("you have too many ')'");
  const test: Test = state.hasAction
    ? matches
    : async (file) => (await matches(file)) && (actions.print(`${file.path}\n`), true);
  return { test, least: state.minDepth, most: state.maxDepth, depthFirst: state.depthFirst };
}

/** `A -o B`, and the list `A , B`, which always evaluates both. */
async function disjunction(state: ParserState): Promise<Test> {
  let test = await conjunction(state);
  while (["-o", "-or", ","].includes(state.args[state.at] ?? "")) {
    const isList = state.args[state.at++] === ",";
    const [first, second] = [test, await conjunction(state)];
    test = async (file) => ((await first(file)) && !isList) || second(file);
  }
  return test;
}

/** `A -a B`, or `A B`. */
async function conjunction(state: ParserState): Promise<Test> {
  let test = await negation(state);
  while (state.at < state.args.length && ![")", "-o", "-or", ","].includes(state.args[state.at]!)) {
    if (state.args[state.at] === "-a" || state.args[state.at] === "-and") state.at++;
    const [first, second] = [test, await negation(state)];
    test = async (file) => (await first(file)) && second(file);
  }
  return test;
}

/** `! A`, `( A )`, or a predicate. */
async function negation(state: ParserState): Promise<Test> {
  const word = state.args[state.at++];
  if (word === undefined) throw new FindError(`expected an expression after '${state.args.at(-1) ?? ""}'`);
  if (word === "!" || word === "-not") {
    const test = await negation(state);
    return async (file) => !(await test(file));
  }
  if (word !== "(") return primary(word, state);
  const test = await disjunction(state);
  if (state.args[state.at++] !== ")")
    throw new FindError("invalid expression; I was expecting to find a ')' somewhere but did not see one.");
  return test;
}

function primary(predicate: string, state: ParserState): Test {
  const test = readTestOrOption(predicate, state) ?? readAction(predicate, state);
  if (test !== undefined) return test;
  throw new FindError(
    predicate.startsWith("-")
      ? `unknown predicate \`${predicate}'`
      : `paths must precede expression: \`${predicate}'\nfind: possible unquoted pattern after predicate \`${state.args[state.at - 3] ?? "find"}'?`,
  );
}
