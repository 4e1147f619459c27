import { describe, expect, it } from "vitest";
import { bytesOfText } from "./bytes.ts";
import { PatternStore } from "./pattern.ts";
import { RecordReader } from "./record-reader.ts";

/** All records of an input that arrives in these chunks. */
function records(separator: string, ...parts: (string | Buffer)[]): (string | undefined)[] {
  const rest = parts.map((part) => Buffer.from(part));
  const reader = new RecordReader(() => rest.shift(), new PatternStore());
  const all: (string | undefined)[] = [];
  for (let record = reader.next(separator); record !== undefined; record = reader.next(separator))
    all.push(record as string);
  return all;
}

describe("records", () => {
  it("are complete regardless of chunk boundaries", () => {
    expect(records("\n", "a", "b\nc", "\n", "\nd")).toEqual(["ab", "c", "", "d"]);
    expect(records("", "\n\na\nb\n", "\n\n", "\nc\n")).toEqual(["a\nb", "c"]);
    expect(records("[0-9]+", "a1", "2b3c")).toEqual(["a", "b", "c"]);
    expect(records(";", "a;b\n")).toEqual(["a", "b\n"]);
  });
  it("keep characters split across chunks, and invalid bytes", () => {
    const euro = Buffer.from("€\n");
    expect(records("\n", euro.subarray(0, 1), euro.subarray(1))).toEqual(["€"]);
    const bytes = Buffer.from([0x61, 0xff, 0xc3, 0xa9, 0xc3, 0x0a, 0xe2, 0x82]);
    const all = records("\n", bytes.subarray(0, 4), bytes.subarray(4));
    expect(bytesOfText(all.join("\n"))).toEqual(bytes);
    expect(all[0]).toContain("é");
  });
  it("are returned as soon as they are complete", async () => {
    const waiting = new RecordReader(() => Promise.resolve(Buffer.from("a\nb")), new PatternStore());
    expect(await waiting.next("\n")).toBe("a");
  });
});
