import * as fs from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { keepEarlier, writeKeepingEarlier } from "./keep-earlier.ts";

let directory: string;
beforeEach(() => void (directory = fs.realpathSync(fs.mkdtempSync(join(tmpdir(), "quorum-keep-")))));
afterEach(() => fs.rmSync(directory, { recursive: true }));
const at = (name: string): string => join(directory, name);
const files = (): Record<string, string> =>
  Object.fromEntries(fs.readdirSync(directory).map((name) => [name, fs.readFileSync(at(name), "utf8")]));
const onUnix = test.skipIf(process.platform === "win32");

test("each earlier file gets the first free number", () => {
  fs.writeFileSync(at("a.2.md"), "unrelated");
  const kept = ["one", "two", "three"].map((text) => writeKeepingEarlier(at("a.md"), text));
  expect(kept).toEqual([undefined, at("a.1.md"), at("a.3.md")]);
  expect(files()).toEqual({ "a.md": "three", "a.1.md": "one", "a.2.md": "unrelated", "a.3.md": "two" });
});

test("an empty file, the same content and the caller's own unedited content are not kept", () => {
  fs.writeFileSync(at("a"), "");
  expect(keepEarlier(at("a"))).toBeUndefined();
  writeKeepingEarlier(at("a"), "one");
  writeKeepingEarlier(at("a"), "one");
  writeKeepingEarlier(at("a"), "two", { superseded: "one" });
  expect(files()).toEqual({ a: "two" });
  fs.writeFileSync(at("a"), "TWO");
  writeKeepingEarlier(at("a"), "three", { superseded: "two" });
  expect(files()).toEqual({ a: "three", "a.1": "TWO" });
});

onUnix("the earlier file keeps its permissions, and the new file gets them unless the caller names others", () => {
  fs.writeFileSync(at("a"), "one");
  fs.chmodSync(at("a"), 0o660);
  writeKeepingEarlier(at("a"), "two");
  writeKeepingEarlier(at("a"), "three", { mode: 0o600 });
  expect(["a.1", "a.2", "a"].map((name) => fs.statSync(at(name)).mode & 0o777)).toEqual([0o660, 0o660, 0o600]);
});

onUnix("a symbolic link stays, and a device is written directly", () => {
  fs.writeFileSync(at("real.md"), "one");
  fs.symlinkSync("real.md", at("link.md"));
  expect(writeKeepingEarlier(at("link.md"), "two")).toBe(at("real.1.md"));
  expect(files()).toEqual({ "link.md": "two", "real.md": "two", "real.1.md": "one" });
  fs.symlinkSync("/dev/null", at("null"));
  expect(writeKeepingEarlier(at("null"), "two")).toBeUndefined();
  expect(fs.lstatSync(at("null")).isSymbolicLink()).toBe(true);
});

onUnix("if the new file cannot be written, the earlier file stays under its name", () => {
  // The name of the draft is too long.
  const name = "a".repeat(250);
  fs.writeFileSync(at(name), "one");
  expect(() => writeKeepingEarlier(at(name), "two")).toThrow("ENAMETOOLONG");
  expect(files()).toEqual({ [name]: "one" });
});
