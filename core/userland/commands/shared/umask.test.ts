import { closeSync, mkdtempSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import type { ProgramIo } from "../../../programs/program.ts";
import { makeDirectory, openWithUmask, writeWithUmask } from "./umask.ts";

const directory = mkdtempSync(join(tmpdir(), "made-"));
afterAll(() => rmSync(directory, { recursive: true, force: true }));

const path = (name: string): string => join(directory, name);
const modeOf = (name: string): string => (statSync(path(name)).mode & 0o777).toString(8);

it.each([
  [undefined, "644", "755"],
  [0o077, "600", "700"],
  [0, "666", "777"],
  [0o027, "640", "750"],
])("umask %o creates files with mode %s and directories with mode %s", (umask, file, whole) => {
  const io = { path, umask } as unknown as ProgramIo;
  writeWithUmask(io, `f${umask}`, Buffer.from("a"));
  makeDirectory(io, `d${umask}`);
  expect([modeOf(`f${umask}`), modeOf(`d${umask}`)]).toEqual([file, whole]);
});

it("an existing file keeps its mode", () => {
  const io = (umask: number): ProgramIo => ({ path, umask }) as unknown as ProgramIo;
  writeWithUmask(io(0o077), "kept", Buffer.from("a"));
  closeSync(openWithUmask(io(0), "kept", "a"));
  expect(modeOf("kept")).toBe("600");
});
