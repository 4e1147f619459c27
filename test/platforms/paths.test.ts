/** What no emulation shows: backslashes and drive letters, the case of names, and what npm makes a command of. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { withPlaceShown } from "../../core/hosts/files/shown-place.ts";
import { lacks } from "./systems.ts";

const project = join(import.meta.dirname, "../..");

it("shows paths of Windows as a host's own, in plain text and in JSON", () => {
  const root = String.raw`C:\Users\Zoë K\lab\hosts\m1`;
  const text = `open ${root}\\var\\lib/db: denied in ${root}\nand ${root}\\new\nnext`;
  const shown = "open /var/lib/db: denied in /\nand /new\nnext";
  expect(withPlaceShown(text, root, "")).toBe(shown);
  expect(withPlaceShown(JSON.stringify({ text }), root, "")).toBe(JSON.stringify({ text: shown }));
  expect(withPlaceShown(`${root} ${root}\\member`, root, "/data")).toBe("/data /data/member");
});

it("has no source whose name Windows refuses, or differs from another's by case alone", () => {
  for (const room of ["core", "docs", "electron", "renderer", "resources", "test", "tools"]) {
    const names = readdirSync(join(project, room), { recursive: true, encoding: "utf8" }).map((name) =>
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

it.skipIf(lacks !== "")(
  "names node in the first line of each command, which is what npm's wrapper runs on Windows",
  () => {
    const { bin } = JSON.parse(readFileSync(join(project, "package.json"), "utf8")) as { bin: Record<string, string> };
    const firstLines = Object.values(bin).map((path) => readFileSync(join(project, path), "utf8").split("\n")[0]);
    expect([...new Set(firstLines)]).toEqual(["#!/usr/bin/env node"]);
  },
);
