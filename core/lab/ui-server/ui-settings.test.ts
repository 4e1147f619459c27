import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { UiSettingsFile } from "./ui-settings.ts";

const directory = mkdtempSync(join(tmpdir(), "quorum-settings-"));
afterAll(() => rmSync(directory, { recursive: true }));

it("settings from a later release are rejected by name and left unchanged", () => {
  const file = join(directory, "later.json");
  const settings = new UiSettingsFile(file);
  settings.keep('{"version":2}');
  expect(settings.text).toBe("");
  expect(() => settings.keep('{"version":1}')).toThrow(
    `${file} was written by a later release of Quorum Lab: its format version is 2`,
  );
  expect(readFileSync(file, "utf8")).toBe('{"version":2}');
});

it("settings that an editor has saved with a byte order mark are read without it", () => {
  const settings = new UiSettingsFile(join(directory, "edited.json"));
  settings.keep('\ufeff{"version":1}');
  expect(settings.text).toBe('{"version":1}');
});

it.each(["{", "null", "{}"])("settings that read %s are replaced", (text) => {
  const settings = new UiSettingsFile(join(directory, "window.json"));
  settings.keep(text);
  settings.keep('{"version":1}');
  expect(settings.text).toBe('{"version":1}');
});
