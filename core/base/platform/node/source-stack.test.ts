import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { afterEach, beforeEach, expect, it } from "vitest";

type Tools = {
  readonly bundleScript: (name: string, entry: object) => Promise<{ readonly text: string; readonly map: string }>;
  readonly launcherText: (name: string) => string;
};
const tool = (name: string): Promise<Tools> =>
  import(pathToFileURL(join(import.meta.dirname, "../../../../tools", name)).href) as Promise<Tools>;

let directory: string;
beforeEach(async () => {
  directory = mkdtempSync(join(tmpdir(), "quorum-stack-"));
  const contents = `import { nameSources, describeUnexpected } from "./core/base/platform/node/source-stack.ts";
nameSources();
const word = "é ü";
function broken(): never {
  throw new Error(word);
}
try { broken(); } catch (error) { console.log(describeUnexpected(error)); }
if (process.argv[2] === "uncaught") broken();
`;
  const resolveDir = join(import.meta.dirname, "../../../..");
  const { text, map } = await (
    await tool("bundle.mjs")
  ).bundleScript("p", { stdin: { contents, resolveDir, sourcefile: "a/b.ts", loader: "ts" } });
  for (const name of ["bin", "lib"]) mkdirSync(join(directory, name));
  writeFileSync(join(directory, "lib/p.js"), text);
  writeFileSync(join(directory, "lib/p.js.map"), map);
  writeFileSync(join(directory, "bin/p"), (await tool("launcher.mjs")).launcherText("p"));
});
afterEach(() => rmSync(directory, { recursive: true, force: true }));

const run = (...args: string[]): { readonly stdout: string; readonly stderr: string } =>
  spawnSync(process.execPath, [join(directory, "bin/p"), ...args], { encoding: "utf8" });

it("a built program reports the source location of caught and uncaught errors", () => {
  expect(run().stdout).toMatch(/Error: é ü\n +at broken \(a\/b\.ts:5:9\)\n/);
  expect(run("uncaught").stderr).toMatch(/Error: é ü\n +at broken \(a\/b\.ts:5:9\)\n/);
});

it("reports the location in the bundle if the source map is missing", () => {
  rmSync(join(directory, "lib/p.js.map"));
  expect(run().stdout).toMatch(/at broken \(\S+lib\/p\.js:\d+:\d+\)/);
});
