/** `getline` in all its forms. */
import { after, type Code, type Later } from "./code.ts";
import { locationOf, partsOf } from "./lvalues.ts";
import type { RecordReader } from "./record-reader.ts";
import type { Scope } from "./scope.ts";
import type { Expression } from "./syntax.ts";
import { inputValue } from "./values.ts";

export function getlineCode(
  { from, source, place }: Extract<Expression, { readonly kind: "getline" }>,
  scope: Scope,
): Code {
  const { codes, machine } = scope;
  const { inputs, main, record } = machine;
  const reader = (name: string): RecordReader | undefined => {
    if (from === "command") return inputs.command(name);
    try {
      return inputs.file(name);
    } catch {
      return undefined;
    }
  };
  const named = source === undefined ? [] : [scope.expression(source)];
  return codes.combine([...named, ...(place === undefined ? [] : partsOf(place, scope))], (parts) => {
    const to = place === undefined ? undefined : locationOf(place, parts.slice(named.length), scope);
    return codes.waiting(() => {
      let next: Later<string | undefined>;
      if (source === undefined) next = main.read(machine.separator);
      else {
        const open = reader(parts[0]!.text());
        if (open === undefined) return -1;
        next = open.next(machine.separator);
      }
      const key = to?.key();
      return after(next, (text) => {
        if (text === undefined) return 0;
        if (to === undefined) record.text = text;
        else to.set(key!, inputValue(text));
        return 1;
      });
    });
  });
}
