import * as v from "valibot";
import { expect, it } from "vitest";
import { parseJsonLines } from "./json-lines.ts";

it("returns the valid lines, and skips truncated and invalid lines", () => {
  const text = '{"n":1}\r\n\n{"n":\n{"n":"2"}\nnull\n{"n":3}';
  expect(parseJsonLines(v.object({ n: v.number() }), text)).toEqual([{ n: 1 }, { n: 3 }]);
});
