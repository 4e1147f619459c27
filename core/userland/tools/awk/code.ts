/**
 * Expressions compiled to functions. Each returns its value in the requested type, so `s += $2` creates no intermediate
 * value. An expression that may wait for input or a command has `later` instead. Its users need not know this:
 * `combine` awaits the value before it continues.
 */
import { numberOf, truthOf, type Value } from "./values.ts";

export type Later<T> = T | Promise<T>;

export interface Code {
  /** the result type, if statically known */
  readonly type?: "number" | "text";
  readonly value: () => Value;
  readonly number: () => number;
  readonly text: () => string;
  readonly truth: () => boolean;
  readonly later?: () => Later<Value>;
}

export function evaluate(code: Code): Later<Value> {
  return code.later === undefined ? code.value() : code.later();
}

/** Continues with a value immediately, or once it has resolved. */
export function after<T, R>(value: Later<T>, next: (value: T) => Later<R>): Later<R> {
  return value instanceof Promise ? value.then(next) : next(value);
}

function tooEarly(): never {
  throw new Error("an asynchronous expression was evaluated synchronously");
}

export class Codes {
  constructor(private readonly textOf: (value: Value) => string) {}

  number(number: () => number): Code {
    return { type: "number", value: number, number, text: () => this.textOf(number()), truth: () => number() !== 0 };
  }
  truth(truth: () => boolean): Code {
    const number = (): number => (truth() ? 1 : 0);
    return { type: "number", value: number, number, text: () => (truth() ? "1" : "0"), truth };
  }
  text(text: () => string): Code {
    return { type: "text", value: text, number: () => numberOf(text()), text, truth: () => text() !== "" };
  }
  value(value: () => Value): Code {
    return { value, number: () => numberOf(value()), text: () => this.textOf(value()), truth: () => truthOf(value()) };
  }
  waiting(later: () => Later<Value>): Code {
    return { value: tooEarly, number: tooEarly, text: tooEarly, truth: tooEarly, later };
  }

  /** @param finish builds the result from parts that are all synchronous */
  combine<const T extends readonly Code[]>(parts: T, finish: (parts: T) => Code): Code {
    if (parts.every((part) => part.later === undefined)) return finish(parts);
    let ready: readonly Value[] = [];
    const whole = finish(parts.map((_, at) => this.value(() => ready[at])) as unknown as T);
    const goOn = (values: Value[]): Later<Value> => {
      while (values.length < parts.length) {
        const value = evaluate(parts[values.length]!);
        if (value instanceof Promise) return value.then((later) => (values.push(later), goOn(values)));
        values.push(value);
      }
      // assign only now, because a part may recursively call the enclosing function
      ready = values;
      return evaluate(whole);
    };
    return this.waiting(() => goOn([]));
  }
}
