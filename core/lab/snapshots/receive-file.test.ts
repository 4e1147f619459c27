import { mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { HostTree } from "../../hosts/files/host-tree.ts";
import { receivePart } from "./receive-file.ts";

it("a file has its name only when it is whole: a gap is refused, and a new beginning forgets what was cut off", async () => {
  const files = new HostTree(mkdtempSync(join(tmpdir(), "quorum-receive-")));
  onTestFinished(() => rmSync(files.root, { recursive: true }));
  const send = (offset: number, text: string, last: boolean) =>
    receivePart(files, { host: "m1", path: "/a.db", offset, data: btoa(text), last });
  await send(0, "cut off", false);
  await expect(send(9, "late", true)).rejects.toThrow("received 7 bytes of /a.db");
  expect(readdirSync(files.root)).toEqual(["a.db.part"]);
  await send(0, "who", false);
  await send(3, "le", true);
  expect(readdirSync(files.root)).toEqual(["a.db"]);
  expect(readFileSync(files.real("/a.db"), "utf8")).toBe("whole");
});
