/** Calls to user-defined functions. */
import type { Code, Later } from "./code.ts";
import { newFrame } from "./runtime.ts";
import type { Scope } from "./scope.ts";
import { type Expression, AwkSyntaxError } from "./syntax.ts";
import type { Value } from "./values.ts";

export function callCode({ name, values, line }: Extract<Expression, { readonly kind: "call" }>, scope: Scope): Code {
  const { codes, machine, names, bodies } = scope;
  const { pace } = machine;
  const target = scope.syntax.functions.get(name);
  if (target === undefined) throw new AwkSyntaxError(`line ${line}: function ${name} never defined`);
  if (values.length > target.parameters.length)
    throw new AwkSyntaxError(`line ${line}: too many arguments in call to ${name}`);
  const isTable = target.parameters.map((parameter) => names.isTable(parameter, target));
  const tables = values.map((value, at) => {
    if (isTable[at] !== true) return undefined;
    if (value.kind !== "name")
      throw new AwkSyntaxError(`line ${line}: type error in arg(${at + 1}) in call to ${name}`);
    return scope.table(value.name);
  });
  const scalars = values.flatMap((value, at) => (isTable[at] === true ? [] : [{ at, code: scope.expression(value) }]));

  return codes.combine(
    scalars.map(({ code }) => code),
    (parts) => {
      const begin = (): Later<void> => {
        const frame = newFrame();
        for (let at = 0; at < parts.length; at++) frame.values[scalars[at]!.at] = parts[at]!.value();
        for (let at = 0; at < isTable.length; at++)
          if (isTable[at] === true) frame.tables[at] = tables[at]?.() ?? new Map();
        machine.frame = frame;
        const body = bodies.get(name)!;
        return names.mayWait(name) && pace.isDue ? pace.rest().then(() => body.run()) : body.run();
      };
      const call = (): Later<Value> => {
        const [frame, depth] = [machine.frame, pace.depth];
        const end = (): Value => {
          machine.frame = frame;
          pace.depth = depth;
          const { result } = machine;
          machine.result = undefined;
          return result;
        };
        pace.depth++;
        const running = begin();
        return running instanceof Promise ? running.then(end) : end();
      };
      // a synchronous function is known to have finished
      return names.mayWait(name) ? codes.waiting(call) : codes.value(call as () => Value);
    },
  );
}
