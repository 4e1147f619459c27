import * as real from "node:fs";
import { once } from "node:events";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { afterEach, beforeEach, describe, expect, it, onTestFinished } from "vitest";
import { plainAddressBook } from "../address-book.ts";
import { nodeDisk, programDisk } from "../node/disk.ts";
import * as asUser from "../permissions/fs.ts";
import * as asRoot from "./fs.ts";
import { addHostRoot, confine, unconfined } from "./roots.ts";
import { connect, connectTls, freeSocket, overSocket } from "./sockets.ts";

let top: string, root: string, outside: string, inside: string;
let endConfinement: () => void;

beforeEach(() => {
  top = real.realpathSync(real.mkdtempSync(join(tmpdir(), "ql-")));
  // The name of the other directory starts with the root's.
  [root, outside, inside] = [join(top, "m1"), join(top, "m10", "file"), join(top, "m1", "own")];
  for (const name of ["m1", "m10"]) real.mkdirSync(join(top, name));
  real.writeFileSync(outside, "precious");
  real.writeFileSync(inside, "own");
  addHostRoot(root);
  endConfinement = confine();
});

afterEach(() => {
  endConfinement();
  const left = [real.readdirSync(join(top, "m10")), real.readFileSync(outside, "utf8")];
  real.rmSync(top, { recursive: true });
  expect(left).toEqual([["file"], "precious"]);
});

const REFUSED = { code: "EACCES" };
/** They take a descriptor, or are not calls. */
const WITHOUT_PATH = /^(?:close|f(?:stat|truncate|datasync)|read|writev?)Sync$|^constants$/;
const attempt = async (call: () => unknown) => await call();

describe("files", () => {
  const functions = [asRoot, asUser]
    .flatMap((module) => Object.entries(module))
    .filter(([name]) => !WITHOUT_PATH.test(name) && name !== "existsSync") as [
    string,
    (...args: unknown[]) => unknown,
  ][];

  it.each(functions)("%s refuses a path outside the hosts", async (name, call) => {
    const second = name === "keepOwner" ? { uid: 0, gid: 0 } : /^(?:copyFile|cp|link|rename)/.test(name) ? inside : "x";
    for (const path of [outside, `${root}/../m10/file`, "package.json"]) {
      const args = name === "symlinkSync" ? ["x", path] : [path, second, {}];
      await expect(attempt(() => call(...args))).rejects.toMatchObject(REFUSED);
    }
  });

  it.each(functions.filter(([name]) => /^(?:copyFile|cp|link|rename)/.test(name)))(
    "%s refuses a destination outside the hosts",
    (name, call) =>
      expect(attempt(() => call(inside, outside, name === "cpSync" ? {} : 0))).rejects.toMatchObject(REFUSED),
  );

  it("do not exist outside the hosts", () => {
    expect([outside, inside].flatMap((path) => [asRoot.existsSync(path), asUser.existsSync(path)])).toEqual([
      false,
      false,
      true,
      true,
    ]);
  });

  it("are refused as a URL or as bytes", () => {
    for (const path of [pathToFileURL(outside), Buffer.from(outside)])
      expect(() => asRoot.readFileSync(path)).toThrow("EACCES");
  });

  it("are reached through a symbolic link as on the host", () => {
    real.symlinkSync(join(top, "m10"), join(root, "absolute"));
    real.symlinkSync("../m10", join(root, "relative"));
    real.symlinkSync("/own", join(root, "link"));
    for (const link of ["absolute", "relative"]) {
      expect(() => asRoot.readFileSync(join(root, link, "file"))).toThrow("ENOENT");
      expect(() => asRoot.rmSync(join(root, link, "file"))).toThrow("ENOENT");
      expect(() => asRoot.lstatSync(`${join(root, link)}/`)).toThrow("ENOENT");
      expect(asRoot.lstatSync(join(root, link)).isSymbolicLink()).toBe(true);
    }
    expect(asRoot.readFileSync(join(root, "link"), "utf8")).toBe("own");
  });

  it("are not replaced through a link in place of the temporary file", () => {
    real.symlinkSync(outside, join(root, ".own.new"));
    asRoot.replaceFile(inside, "new");
    expect(real.readFileSync(inside, "utf8")).toBe("new");
  });

  it("are not copied through a link in the destination", () => {
    for (const name of ["from", "to"]) real.mkdirSync(join(root, name));
    real.writeFileSync(join(root, "from", "file"), "copy");
    real.symlinkSync(outside, join(root, "to", "file"));
    asUser.cpSync(join(root, "from"), join(root, "to"), { recursive: true });
    expect(real.readFileSync(join(root, "to", "file"), "utf8")).toBe("copy");
  });

  it("cannot put a link in place of a deleted root", () => {
    asRoot.rmSync(root, { recursive: true });
    expect(() => asUser.symlinkSync(join(top, "m10"), root)).toThrow("EACCES");
  });

  it("are refused by a program's disk, but not by the lab's own", async () => {
    await expect(programDisk.open(outside, "read")).rejects.toThrow("permission denied");
    await expect(programDisk.lock(outside)).rejects.toThrow("permission denied");
    await expect(programDisk.remove(outside)).rejects.toThrow("permission denied");
    expect(await nodeDisk.list(join(top, "m10"))).toEqual(["file"]);
    await (await nodeDisk.lock(outside)).release();
  });

  it("are unconfined for the lab's own work, and without a lab", () => {
    expect(unconfined(() => asRoot.readFileSync(outside, "utf8"))).toBe("precious");
    expect(() => asRoot.readFileSync(outside)).toThrow("EACCES");
    endConfinement();
    expect(asRoot.readFileSync(outside, "utf8")).toBe("precious");
  });
});

describe("Unix sockets", () => {
  it("are refused outside the hosts", async () => {
    expect((await once(connect({ path: outside }), "error"))[0]).toMatchObject(REFUSED);
    expect(() => connectTls({ path: outside })).toThrow("EACCES");
    expect(() => overSocket(outside, plainAddressBook)).toThrow("EACCES");
    expect(() => freeSocket(outside, plainAddressBook)).toThrow("EACCES");
    expect(() => freeSocket("\0abstract", plainAddressBook)).toThrow("EACCES");
  });

  it("are refused if Node would truncate their path", () => {
    expect(() => freeSocket(join(root, "a".repeat(110)), plainAddressBook)).toThrow("ENAMETOOLONG");
  });

  it("get a relative path if theirs is too long, also after the working directory was moved", () => {
    const [deep, before] = [join(root, "a", "b".repeat(100)), process.cwd()];
    real.mkdirSync(join(deep, "c"), { recursive: true });
    onTestFinished(() => process.chdir(before));
    process.chdir(join(deep, "c"));
    expect(freeSocket(join(deep, "c", "socket"), plainAddressBook)).toEqual({ path: "./socket" });
    real.renameSync(join(deep, "c"), join(deep, "d"));
    expect(freeSocket(join(deep, "c", "socket"), plainAddressBook)).toEqual({ path: "./../c/socket" });
    process.chdir(before);
  });

  it("work on a host", async () => {
    const server = createServer((socket) => socket.end("hello"));
    onTestFinished(() => void server.close());
    await once(
      server.listen(freeSocket("own", { ...plainAddressBook, socket: (name) => join(root, name) })),
      "listening",
    );
    expect(String((await once(connect({ path: inside }), "data"))[0])).toBe("hello");
  });
});
