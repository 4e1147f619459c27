/** The compiled decoder either agrees with the general one or gives up, and does not give up on usual values. */
import { afterAll, expect, it } from "vitest";
import { TestBackups } from "../../../recovery/backup/testing/backups.ts";
import { corrupted } from "../../../recovery/backup/testing/corruption.ts";
import { delimitedField, randomMessage } from "../../../recovery/backup/testing/random-messages.ts";
import { seededRandom } from "../../../base/platform/random.ts";
import { decodeMessage } from "../../schema/decode.ts";
import { jsonText } from "../../schema/json-text.ts";
import { openEnvelope } from "../../schema/stored.ts";
import type { Message } from "../../schema/table/define.ts";
import { PACKAGES } from "../gen/table.ts";
import { OBJECT_META, typesOf, upstreamMessage, upstreamTypes } from "../types.ts";
import { decodeCompiled, type FieldFilter } from "./decoder.ts";
import { isFieldSet } from "./field-set-syntax.ts";

const NOTHING: FieldFilter = () => false;
const SLOW = { timeout: 300_000 };
const backups = new TestBackups();
afterAll(() => backups.close());

/** Compares them, with the order of the fields. @returns whether the value was decoded, and whether it was skipped */
function compare(message: Message, value: Buffer, table = upstreamTypes): { decoded: boolean; skipped: boolean } {
  const object = decodeCompiled(message, value, table);
  const outcome = {
    decoded: object !== undefined,
    skipped: decodeCompiled(message, value, table, NOTHING) !== undefined,
  };
  if (!outcome.decoded && !outcome.skipped) return outcome;
  const unknown = new Set<string>();
  const expected = jsonText(decodeMessage(message, value, 0, value.length, { table, unknown }));
  // `expect` is too slow for so many values, but shows the difference.
  if (unknown.size > 0 || jsonText(object) !== expected)
    expect([jsonText(object), ...unknown], `${message.name} ${value.toString("hex")}`).toEqual([expected]);
  return outcome;
}

it("decodes every object of a real cluster, and agrees on corrupt copies of each kind", SLOW, async () => {
  const { database } = await backups.open(backups.fixture("plain"));
  const samples = new Map<Message, Buffer>();
  for (const record of database.records.latest()) {
    if (record.encoding !== "protobuf") continue;
    const stored = database.value(record);
    const { apiVersion, kind, start, end } = openEnvelope(stored);
    const [message, value] = [upstreamMessage(apiVersion, kind)!, stored.subarray(start, end)];
    const { decoded, skipped } = compare(message, value);
    expect(decoded && (skipped || kind !== "Pod"), record.key).toBe(true);
    samples.set(message, value);
  }
  const random = seededRandom(1);
  const outcomes = [...samples].flatMap(([message, value]) =>
    Array.from({ length: 300 }, () => compare(message, corrupted(value, random)).skipped),
  );
  for (const outcome of [true, false]) expect(outcomes.filter((one) => one === outcome).length).toBeGreaterThan(1000);
});

it("agrees on random and corrupt values of every message", SLOW, () => {
  const random = seededRandom(2);
  for (const [apiVersion, text] of Object.entries(PACKAGES)) {
    for (const [, name] of text.matchAll(/^message (\w+)/gm)) {
      const table = typesOf(33 + random.below(2));
      const message = table(`${apiVersion}.${name}`);
      const value = randomMessage(message, random, 1);
      expect(compare(message, value, table).decoded, message.name).toBe(true);
      for (let round = 0; round < 5; round++) compare(message, corrupted(value, random), table);
    }
  }
});

it.each([
  ["an unknown field", delimitedField(900, "x")],
  ["a known field with another wire type", Buffer.of(8, 0)],
  ["a year after 9999", delimitedField(8, Buffer.of(8, 255, 255, 255, 255, 255, 127))],
  ["managedFields that are not JSON", delimitedField(17, delimitedField(7, delimitedField(1, '{"a":{},}')))],
])("gives up on %s", (_, value) => {
  expect(compare(upstreamTypes(OBJECT_META), value)).toEqual({ decoded: false, skipped: false });
});

it("gives up on deep nesting", () => {
  const schema = upstreamTypes("apiextensions.k8s.io/v1.JSONSchemaProps");
  const { no } = schema.fields.find(({ name }) => name === "not")!;
  const value = Array.from({ length: 300 }).reduce<Buffer>((inner) => delimitedField(no, inner), Buffer.of());
  expect(compare(schema, value)).toEqual({ decoded: false, skipped: false });
  const json = Buffer.from(`${'{"a":'.repeat(600)}{}${"}".repeat(600)}`);
  expect(isFieldSet(json, 0, json.length)).toBe(false);
});

it("takes only valid JSON for a field set, whichever byte is changed or cut off", () => {
  const valid = Buffer.from(String.raw`{"f:a":{".":{},"k:{\"b\":1}":{}},"":{}}`);
  for (let at = 0; at <= valid.length; at++) {
    expect(isFieldSet(valid, 0, at)).toBe(at === valid.length);
    for (let byte = 0; byte < 256; byte++) {
      const changed = Buffer.from(valid.map((one, index) => (index === at ? byte : one)));
      if (isFieldSet(changed, 0, changed.length)) expect(() => JSON.parse(changed.toString()) as unknown).not.toThrow();
    }
  }
});
