/** Parses the actions of find. */
import { nameOf } from "./file.ts";
import type { ParserState, Test } from "./parser-state.ts";

/** @returns undefined if the predicate is not an action */
export function readAction(predicate: string, state: ParserState): Test | undefined {
  const test = action(predicate, state);
  // -prune is the only action that keeps the implicit -print.
  if (test !== undefined && predicate !== "-prune") state.hasAction = true;
  return test;
}

function action(predicate: string, state: ParserState): Test | undefined {
  const { actions } = state;
  switch (predicate) {
    case "-print":
      return ({ path }) => (actions.print(`${path}\n`), true);
    case "-print0":
      return ({ path }) => (actions.print(`${path}\0`), true);
    case "-printf": {
      const format = state.argument(predicate);
      return async (file) => (actions.print(await actions.formatted(format, file)), true);
    }
    case "-ls":
      return async (file) => (await actions.list(file), true);
    case "-delete":
      state.depthFirst = true;
      return (file) => actions.remove(file);
    case "-ok": {
      const test = execAction(predicate, state);
      const command = state.args.slice(state.args.lastIndexOf(predicate, state.at - 1) + 1, state.at - 1);
      return async (file) => (await actions.agreed(command, file)) && test(file);
    }
    case "-exec":
    case "-execdir":
      return execAction(predicate, state);
    case "-prune":
      return () => (actions.prune(), true);
    case "-quit":
      return () => (actions.quit(), true);
    default:
      return undefined;
  }
}

/** Parses a command up to `;` or `{} +`. */
function execAction(predicate: string, state: ParserState): Test {
  const { actions } = state;
  const command: string[] = [];
  for (;;) {
    const word = state.argument(predicate);
    if (word === ";")
      return (file) =>
        actions.run(
          command.map((one) => one.replaceAll("{}", predicate === "-execdir" ? `./${nameOf(file)}` : file.path)),
          file,
          predicate === "-execdir",
        );
    if (word === "+" && command.at(-1) === "{}") {
      return (file) => {
        actions.gather(command, file);
        return true;
      };
    }
    command.push(word);
  }
}
