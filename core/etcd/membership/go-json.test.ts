import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import {
  GoJsonError,
  goJsonProperty,
  parseGoJson,
  stringifyGoJson,
  type GoJson,
  type GoJsonObject,
} from "./go-json.ts";

const uint64Max = 18446744073709551615n;

describe("Go's JSON", () => {
  it("keeps a uint64 exact", () => {
    expect(parseGoJson(`{"id":${uint64Max}}`)).toEqual({ id: uint64Max });
    expect(stringifyGoJson({ id: uint64Max })).toBe('{"id":18446744073709551615}');
    expect(parseGoJson("[-1, 10276657743932975437, 1.5, 1e3]")).toEqual([-1n, 10276657743932975437n, 1.5, 1000]);
  });

  it("escapes the same characters as encoding/json", () => {
    const text = 'a<b>&"\\/\u2028\u2029\n\r\t\b\f\u0001\u007fé😀';
    expect(stringifyGoJson(text)).toBe(
      '"a\\u003cb\\u003e\\u0026\\"\\\\/\\u2028\\u2029\\n\\r\\t\\b\\f\\u0001\u007fé😀"',
    );
    expect(parseGoJson(stringifyGoJson(text))).toBe(text);
  });

  it("replaces half a surrogate pair", () => {
    expect(stringifyGoJson("\ud800x")).toBe('"\ufffdx"');
    expect(parseGoJson('"\\ud800x"')).toBe("\ufffdx");
  });

  it("finds a property case-insensitively, preferring an exact match", () => {
    const object = parseGoJson('{"ID":1,"id":2}') as GoJsonObject;
    expect([goJsonProperty(object, "id"), goJsonProperty(object, "Id"), goJsonProperty(object, "name")]).toEqual([
      2n,
      1n,
      undefined,
    ]);
  });

  it("treats __proto__ as an ordinary name", () => {
    const object = parseGoJson('{"__proto__":1}') as GoJsonObject;
    expect(Object.keys(object)).toEqual(["__proto__"]);
    expect(Object.getPrototypeOf(object)).toBe(Object.prototype);
  });

  it.each(["", "{", "[1,]", '{"a" 1}', '{"a":1,}', "01", "+1", "nul", '"a', '"\n"', '"\\x"', "1 2", "[1", "{1:2}"])(
    "refuses %j",
    (text) => {
      expect(() => parseGoJson(text)).toThrow(GoJsonError);
    },
  );

  it("rejects excessive nesting instead of overflowing the stack", () => {
    expect(() => parseGoJson("[".repeat(20_000))).toThrow("exceeded max recursion depth");
  });

  it("agrees with JSON.parse where that is exact", async () => {
    await fc.assert(
      fc.property(fc.json(), (text) => {
        expect(plain(parseGoJson(text))).toEqual(JSON.parse(text));
      }),
    );
  });

  it("round-trips", async () => {
    const { value } = fc.letrec((tie) => ({
      value: fc.oneof(
        fc.constant(null),
        fc.boolean(),
        fc.string(),
        fc.bigInt({ min: -uint64Max, max: uint64Max }),
        fc.array(tie("value"), { maxLength: 3 }),
        fc.dictionary(fc.string(), tie("value"), { maxKeys: 3, noNullPrototype: true }),
      ),
    }));
    await fc.assert(
      fc.property(value, (json) => {
        expect(parseGoJson(stringifyGoJson(json as GoJson))).toEqual(json);
      }),
    );
  });
});

/** Converts integers to numbers, as JSON.parse returns them. */
function plain(value: GoJson | undefined): unknown {
  if (typeof value === "bigint") return Number(value);
  if (Array.isArray(value)) return (value as readonly GoJson[]).map(plain);
  if (typeof value === "object" && value !== null)
    return Object.fromEntries(Object.entries(value).map(([key, member]) => [key, plain(member)]));
  return value;
}
