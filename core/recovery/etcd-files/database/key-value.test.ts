/** The fields that are found in place are those that the generated decoder reads. */
import { expect, it } from "vitest";
import { seededRandom } from "../../../base/platform/random.ts";
import { KeyValue } from "../../../base/proto/gen/mvccpb.ts";
import { corrupted } from "../../backup/testing/corruption.ts";
import { KeyValueFields } from "./key-value.ts";

function generated(bytes: Buffer): object {
  const { lease, ...fields } = KeyValue.decode(bytes);
  return { ...fields, leased: lease !== 0n };
}

function inPlace(bytes: Buffer): object {
  const page = Buffer.concat([Buffer.alloc(7, 1), bytes, Buffer.alloc(200, 1)]);
  const {
    keyStart,
    keyEnd,
    valueStart,
    valueEnd,
    leaseStart: _,
    ...fields
  } = new KeyValueFields(page, 7, 7 + bytes.length);
  return { ...fields, key: page.subarray(keyStart, keyEnd), value: page.subarray(valueStart, valueEnd) };
}

it("agrees with KeyValue.decode on corrupt records", () => {
  const [key, value] = [Buffer.from("key"), Buffer.from("value")];
  const record = KeyValue.encode({ key, value, createRevision: 300, modRevision: 2 ** 50, version: 2, lease: -5n });
  const random = seededRandom(1);
  expect(inPlace(record)).toEqual(generated(record));
  for (let round = 0; round < 2000; round++) {
    const bytes = corrupted(record, random);
    const [found, expected] = [inPlace, generated].map((decode) => {
      try {
        return decode(bytes);
      } catch {
        return "refused";
      }
    });
    expect(found, bytes.toString("hex")).toEqual(expected);
  }
});
