/** Tests what the compiler demands of a check's entry. The type check fails if a marked line compiles. */
import * as v from "valibot";
import { expect, expectTypeOf, it } from "vitest";
import { checkKinds } from "./all-kinds.ts";
import { checkOf } from "./evaluate.ts";
import { type Duration, duration, text, words } from "./fields.ts";
import { finalKind } from "./final-kind.ts";
import { type ArgsOf, polledKind } from "./kind.ts";
import * as catalog from "./kinds/catalog.ts";
import { good, type Verdict } from "./verdict.ts";

const name = "example";
const args = () => v.object({ key: text, within: v.optional(duration), checks: words });
const pass = async (): Promise<Verdict> => good("");
const action = (): string => "doing nothing";

it("an entry must say when its check runs", () => {
  expectTypeOf(polledKind({ name, runs: "often", args, evaluate: pass }).runs).toEqualTypeOf<"often" | "seldom">();
  // @ts-expect-error `runs` is missing
  polledKind({ name, args, evaluate: pass });
  // @ts-expect-error `runs` is missing
  finalKind({ name, args, action, perform: pass });
});

it("a check that runs at the end must have its implementation, and list the checks that it repeats", () => {
  expectTypeOf(finalKind({ name, runs: "at-end", args, action, perform: pass }).perform).toBeFunction();
  // @ts-expect-error `perform` is missing
  finalKind({ name, runs: "at-end", args, action });
  // @ts-expect-error a polled check cannot run at the end
  polledKind({ name, runs: "at-end", args, evaluate: pass });
  // @ts-expect-error the argument `checks` is missing
  finalKind({ name, runs: "at-end", args: () => v.object({ key: text }), action, perform: pass });
});

it("an implementation and a caller can use only the declared arguments, with their types", () => {
  const kind = polledKind({
    name,
    runs: "often",
    args: ({ host }) => v.object({ host, within: v.optional(duration) }),
    // @ts-expect-error `hots` is not declared
    evaluate: async (given) => good(given.hots),
  });
  expectTypeOf<ArgsOf<typeof kind>>().toEqualTypeOf<Readonly<{ host: string; within?: Duration | undefined }>>();
  // @ts-expect-error `host` is required
  checkOf(name, kind, {});
});

it("every kind has the name of its file", () => {
  expect([...checkKinds.keys()]).toEqual(Object.keys(catalog));
});
