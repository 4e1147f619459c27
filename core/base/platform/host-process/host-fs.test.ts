import {
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { afterAll, expect, it, onTestFinished } from "vitest";
import { addHostRoot, confine } from "../confinement/roots.ts";
import { followLinks, pathMappingUnder } from "../node/follow-links.ts";
import { hostFs } from "./host-fs.ts";

const outside = realpathSync(mkdtempSync(join(tmpdir(), "quorum-host-fs-")));
const root = join(outside, "root");
mkdirSync(join(root, "home"), { recursive: true });
writeFileSync(join(outside, "file"), "outside");
writeFileSync(join(root, "file"), "inside");
addHostRoot(root);
const places = pathMappingUnder(root);
const fs = hostFs({ real: (name) => followLinks(name, "/home", places), shown: places.shown });
afterAll(() => rmSync(outside, { recursive: true }));

it("follows a link inside the host, and removes the link itself", async () => {
  symlinkSync("../../file", join(root, "home/link"));
  expect(fs.realpathSync!("link")).toBe("/file");
  expect(await fs.createReadStream!("link", "utf8").toArray()).toEqual(["inside"]);
  expect(fs.readdirSync!(".", { withFileTypes: true })).toMatchObject([{ name: "link", parentPath: "." }]);
  await fs.promises!.rm("link");
  expect([fs.existsSync!("link"), fs.existsSync!("/file")]).toEqual([false, true]);
});

it("names the host's path in errors", async () => {
  const error = { code: "ENOENT", path: "absent", message: "ENOENT: no such file or directory, open 'absent'" };
  await expect(fs.promises!.open("absent")).rejects.toMatchObject(error);
  await expect(fs.createReadStream!("absent").toArray()).rejects.toMatchObject(error);
});

it("refuses what it cannot translate", () => {
  onTestFinished(confine());
  expect(() => fs.readFileSync!(pathToFileURL(join(outside, "file")))).toThrow("EACCES");
  expect(() => fs.readFileSync!(Buffer.from(join(outside, "file")))).toThrow("EACCES");
  expect(() => fs.readdirSync!("/", { recursive: true })).toThrow("EACCES");
});

it("has every function that the commands of a host import", () => {
  const modules = [
    "recovery/etcd-files",
    "recovery/data-directory",
    "recovery/salvage",
    "recovery/history",
    "recovery/procedures",
    "recovery/configuration",
    "recovery/backup",
    "recovery/diagnosis",
    "cli/backup",
  ];
  const sources = modules.flatMap((module) => {
    const directory = join(import.meta.dirname, "../../..", module);
    return readdirSync(directory, { recursive: true, encoding: "utf8" })
      .filter((name) => name.endsWith(".ts") && !/\.test\.ts$|^testing/.test(name))
      .map((name) => readFileSync(join(directory, name), "utf8"));
  });
  const text = sources.join("\n");
  const absent = [...text.matchAll(/import \{([^}]*)\} from "node:fs(\/promises)?"/g)].flatMap(([, names, promised]) =>
    (names!.replace(/(type|as) \w+/g, "").match(/\w+/g) ?? []).filter(
      (name) => !(name in (promised ? fs.promises! : fs)),
    ),
  );
  expect(absent).toEqual([]);
});
