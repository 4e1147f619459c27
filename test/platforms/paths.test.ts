/**
 * Tests what the emulations do not cover: backslashes, drive letters, case-insensitive names, and npm's command
 * wrappers.
 */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { replaceRealPaths } from "../../core/hosts/files/replace-real-paths.ts";
import { skipReason } from "./systems.ts";

const project = join(import.meta.dirname, "../..");

it("shows Windows paths as host paths, in plain text and in JSON", () => {
  const root = String.raw`C:\Users\Zoë K\lab\hosts\m1`;
  const text = `open ${root}\\var\\lib/db: denied in ${root}\nand ${root}\\new\nnext`;
  const shown = "open /var/lib/db: denied in /\nand /new\nnext";
  expect(replaceRealPaths(text, root, "")).toBe(shown);
  expect(replaceRealPaths(JSON.stringify({ text }), root, "")).toBe(JSON.stringify({ text: shown }));
  expect(replaceRealPaths(`${root} ${root}\\member`, root, "/data")).toBe("/data /data/member");
});

it("has no file names that are invalid on Windows or differ only by case", () => {
  for (const directory of ["core", "docs", "electron", "renderer", "resources", "test", "tools"]) {
    const names = readdirSync(join(project, directory), { recursive: true, encoding: "utf8" }).map((name) =>
      name.toLowerCase(),
    );
    expect(
      names.filter(
        (name, at) =>
          names.indexOf(name) !== at || /[<>:"|?*]|[. ]$|(^|[\\/])(con|prn|aux|nul|com\d|lpt\d)(\.|$)/.test(name),
      ),
    ).toEqual([]);
  }
});

it.skipIf(skipReason !== "")("has a node shebang in each command, which npm's wrapper needs on Windows", () => {
  const { bin } = JSON.parse(readFileSync(join(project, "package.json"), "utf8")) as { bin: Record<string, string> };
  const firstLines = Object.values(bin).map((path) => readFileSync(join(project, path), "utf8").split("\n")[0]);
  expect([...new Set(firstLines)]).toEqual(["#!/usr/bin/env node"]);
});
