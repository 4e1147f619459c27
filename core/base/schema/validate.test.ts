import * as v from "valibot";
import { expect, test } from "vitest";
import { finite, integer, listUpTo, matching, textUpTo } from "./fields.ts";
import { validate } from "./validate.ts";

const schema = v.object({
  name: textUpTo(5),
  hosts: listUpTo(v.object({ name: matching(/^m\d$/, "a host name"), port: v.optional(integer(1, 9), 1) }), 2),
  kind: v.exactOptional(v.picklist(["a", "b"])),
  at: v.exactOptional(finite),
});

test("returns the declared fields with their defaults, and drops the others", () => {
  const value = { name: "lab", hosts: [{ name: "m1", other: 1 }], other: 2 };
  expect(validate(schema, value)).toEqual({ name: "lab", hosts: [{ name: "m1", port: 1 }] });
});

test.each([
  [null, "expected an object"],
  [{ hosts: [] }, "name: missing"],
  [{ name: 1, hosts: [] }, "name: expected a string"],
  [{ name: "secret", hosts: [] }, "name: expected a string of at most 5 characters"],
  [{ name: "", hosts: {} }, "hosts: expected a list"],
  [{ name: "", hosts: Array(3).fill({ name: "m1" }) }, "hosts: expected a list of at most 2"],
  [{ name: "", hosts: [{ name: "m1" }, { name: "x" }] }, "hosts[1].name: expected a host name"],
  [{ name: "", hosts: [{ name: "m1", port: 1.5 }] }, "hosts[0].port: expected an integer from 1 to 9"],
  [{ name: "", hosts: [], kind: "c" }, "kind: expected one of a, b"],
  [{ name: "", hosts: [], at: Infinity }, "at: expected a number"],
])("refuses %j with the message %s", (value, message) => {
  expect(() => validate(schema, value)).toThrow(expect.objectContaining({ name: "SchemaError", message }));
});

test("a message begins with the name of the whole value, if it has a name", () => {
  expect(() => validate(schema, { name: 1 }, "header")).toThrow("header.name: expected a string");
});
