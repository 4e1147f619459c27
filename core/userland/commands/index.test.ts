import { expect, test } from "vitest";
import * as catalog from "./catalog.ts";

test("no two files declare the same command, because one would replace the other", () => {
  const names = Object.values(catalog).flatMap((commands) => Object.keys(commands));
  expect(names.filter((name, at) => names.indexOf(name) !== at)).toEqual([]);
});
