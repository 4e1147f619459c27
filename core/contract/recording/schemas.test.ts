import * as v from "valibot";
import { describe, expect, test } from "vitest";
import { validate } from "../../base/schema/validate.ts";
import { OLDEST_FRAME, OLDEST_HEADER, OLDEST_KEY, OLDEST_KEY_FRAME } from "../testing/oldest-recording.ts";
import { fileHeader } from "./file.ts";
import { recordedKey } from "./keys.ts";
import { keyFrame, recordedFrame } from "./state.ts";

const LINES: [name: string, schema: v.GenericSchema, sample: object][] = [
  ["header", fileHeader, OLDEST_HEADER],
  ["key frame", keyFrame, OLDEST_KEY_FRAME],
  ["frame", recordedFrame, OLDEST_FRAME],
  ["key", recordedKey, OLDEST_KEY],
];

type Schema = v.GenericSchema & {
  entries?: Record<string, Schema>;
  wrapped?: Schema;
  item?: Schema;
  value?: Schema;
  options?: Schema[];
};
type Fields = Record<string, unknown>;

/** Lists each object schema at any depth, with its path and with its objects among the values. */
function objectsOf(schema: Schema, values: unknown[], path: string): [Schema, path: string, Fields[]][] {
  const present = values.filter((value) => value !== undefined && value !== null) as Fields[];
  const inner = schema.item ?? schema.value;
  if (schema.wrapped) return objectsOf(schema.wrapped, present, path);
  if (inner) return objectsOf(inner, present.flatMap(Object.values), path);
  if (schema.type === "variant")
    return schema.options!.flatMap((option) =>
      objectsOf(
        option,
        present.filter((value) => v.is(option, value)),
        path,
      ),
    );
  if (!schema.entries) return [];
  const below = Object.entries(schema.entries).flatMap(([name, field]) =>
    objectsOf(
      field,
      present.map((value) => value[name]),
      `${path}.${name}`,
    ),
  );
  return [[schema, path, present], ...below];
}

test("testing/oldest-recording.ts has a sample of every kind of object", () => {
  const objects = LINES.flatMap(([name, schema, sample]) => objectsOf(schema, [sample], name));
  const sampled = new Set(objects.filter(([, , found]) => found.length > 0).map(([{ entries }]) => entries));
  expect(objects.filter(([{ entries }]) => !sampled.has(entries)).map(([, path]) => path)).toEqual([]);
});

describe.each(LINES)("the %s of the oldest recording", (name, schema, sample) => {
  test("is read whole", () => {
    expect(validate(schema, sample)).toMatchObject(sample);
  });

  test("is refused if any declared field has a wrong type, and the error names the field", () => {
    const copy = JSON.parse(JSON.stringify(sample));
    for (const [{ entries }, , [object]] of objectsOf(schema, [copy], name)) {
      for (const field of object === undefined ? [] : Object.keys(entries!)) {
        const before = object![field];
        // JSON can spell this number, but no field may have it.
        object![field] = Infinity;
        expect(() => validate(schema, copy)).toThrow(`${field}: expected`);
        if (before === undefined) delete object![field];
        else object![field] = before;
      }
    }
  });
});

test("a number as the lab's ID is refused, because the UI would fail on it", () => {
  const { state } = OLDEST_KEY_FRAME;
  const damaged = { ...OLDEST_KEY_FRAME, state: { ...state, lab: { ...state.lab, id: 7 } } };
  expect(() => validate(keyFrame, damaged)).toThrow("state.lab.id: expected a string");
});
