/**
 * Fails when a new dependency requires a later Node than the project does. .npmrc silences npm's own warnings about
 * that.
 */
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { expect, it } from "vitest";

interface Lock {
  readonly packages: Readonly<Record<string, { readonly engines?: { readonly node?: string } }>>;
}

const FETCH_ELECTRON = ["@electron-internal/extract-zip", "@electron/get"];
const KNOWN = [
  "electron",
  ...FETCH_ELECTRON,
  // never run, because no native modules are packaged
  "@electron/rebuild",
  "node-abi",
  // a dependency of knip, which every `npm test` runs
  "strip-json-comments",
];

const lowestMajor = (range: string): number =>
  Math.min(...range.split("||").map((one) => Number(/\d+/.exec(one)?.[0] ?? 0)));

it("only known packages require a later Node than the project does", () => {
  const { packages } = JSON.parse(readFileSync("package-lock.json", "utf8")) as Lock;
  const ours = lowestMajor(packages[""]!.engines!.node!);
  const later = Object.entries(packages).filter(([, { engines }]) => lowestMajor(engines?.node ?? "*") > ours);
  expect(later.map(([path]) => path.replace("node_modules/", "")).sort()).toEqual(KNOWN.toSorted());
});

it.each(FETCH_ELECTRON)("%s, with which `npm start` fetches Electron, loads on this Node", (name) => {
  expect(
    execFileSync(process.execPath, ["-p", `Object.keys(require("${name}")).length > 0`], {
      encoding: "utf8",
    }),
  ).toContain("true");
});
