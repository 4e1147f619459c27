import type { CheckKind } from "../kind.ts";
import { all, bad, type Evaluate, plural } from "../verdict.ts";

const evaluate: Evaluate = async (args, eyes) => {
  const prefix = args.text("prefix");
  const count = (await eyes.range(prefix, true)).kvs.length;
  const said = `${plural(count, "key")} under ${prefix}`;
  return all(
    [
      args.has("count") && count !== args.number("count") ? bad(`${said}; there should be ${args.number("count")}`) : undefined,
      args.has("at-least") && count < args.number("at-least") ? bad(`${said}; there should be at least ${args.number("at-least")}`) : undefined,
      args.has("at-most") && count > args.number("at-most") ? bad(`${said}; there should be at most ${args.number("at-most")}`) : undefined,
    ],
    said,
  );
};

export const kind: CheckKind = { name: "keys", takes: { prefix: "text!", count: "number", "at-least": "number", "at-most": "number" }, evaluate };
