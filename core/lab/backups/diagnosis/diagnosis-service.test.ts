import { readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { PassThrough, Readable } from "node:stream";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import {
  type DiagnosisStatus,
  PASTED_BYTES_MAX,
  UPLOAD_ENTRIES_MAX,
  type UploadEntry,
} from "../../../contract/diagnosis/commands.ts";
import { READER, TestLibrary } from "../../testing/test-library.ts";
import { INPUTS_MAX } from "./inputs.ts";

const WAIT = { timeout: 60_000 };
const ROOT: UploadEntry = { path: "etcd", kind: "directory", bytes: 0, modifiedAt: 0 };
/** A reader that finds a data directory, and then salvages forever. It crashes on a pasted log. */
const STALLING = `process.on("message", ({ call, name, args }) => {
  if ("text" in args.inputs[0]) process.exit(3);
  if (name === "diagnose") process.send({ type: "reply", call, value: { directories: [{ path: "etcd" }] } });
  else process.send({ type: "progress", call, progress: { phase: "reading", done: 1, total: 2 } });
});`;

let library: TestLibrary;
beforeEach(() => void (library = new TestLibrary({ [READER]: STALLING })));
afterEach(() => (vi.useRealTimers(), library.close()));

const file = (path: string, bytes = 0): UploadEntry => ({ path, kind: "file", bytes, modifiedAt: 0 });
const status = (): DiagnosisStatus => library.service.diagnosis.status;
const announce = async (...entries: UploadEntry[]): Promise<string> =>
  (await library.call("backups.diagnosis.announce", { entries })).ticket;
const send = (ticket: string, ...chunks: string[]): Promise<void> =>
  library.service.diagnosis.upload(
    ticket,
    chunks.join("").length,
    Readable.from(chunks.map((one) => Buffer.from(one))),
  );

it("writes an uploaded directory to private files, and numbers equal names", async () => {
  const entries = [ROOT, file("etcd/a/b", 3), file("etcd/empty"), { ...ROOT, path: "etcd/wal" }, file("etcd/c", 2)];
  await send(await announce(...entries), "1", "234", "5");
  const copy = join(library.catalog.directory, library.entries[0]!, "upload/etcd");
  expect(["a/b", "empty", "c"].map((name) => readFileSync(join(copy, name), "utf8"))).toEqual(["123", "", "45"]);
  expect(readdirSync(join(copy, "wal"))).toEqual([]);
  if (process.platform !== "win32")
    expect(["a", "a/b"].map((name) => statSync(join(copy, name)).mode & 0o777)).toEqual([0o700, 0o600]);
  await send(await announce(ROOT));
  expect(status().inputs).toEqual(["etcd", "etcd (2)"]);
  await library.call("backups.diagnosis.remove", { name: "etcd" });
  expect(library.entries).toHaveLength(1);
  await library.call("backups.diagnosis.close", {});
  expect(library.entries).toEqual([]);
});

it.for(["..", ".", "", "../x", "/x", "etcd/../../x", "etcd//x", "etcd/x\0", "other/x"])(
  "refuses the path %j in an upload",
  async (path) => {
    for (const entries of [[ROOT, file(path)], [file(path)]])
      await expect(announce(...entries)).rejects.toThrow("is not a path inside the upload");
    expect(library.entries).toEqual([]);
  },
);

it("refuses inputs beyond its limits", async () => {
  const paste = async (text: string): Promise<null> => library.call("backups.diagnosis.paste", { text });
  await expect(announce()).rejects.toThrow("the upload is empty");
  await expect(announce(ROOT, file("etcd/db", 33 * 1024 ** 3))).rejects.toThrow("limit of 32 GiB");
  await expect(announce(...Array<UploadEntry>(UPLOAD_ENTRIES_MAX + 1).fill(ROOT))).rejects.toThrow("at most 5000");
  await expect(paste("x".repeat(PASTED_BYTES_MAX + 1))).rejects.toThrow(
    "text: expected a string of at most 4000000 characters",
  );
  for (let count = 0; count < INPUTS_MAX; count++) await paste("x");
  await expect(paste("x")).rejects.toMatchObject({ code: "too-many" });
  await expect(announce(ROOT)).rejects.toMatchObject({ code: "too-many" });
});

it("takes only what was announced, once and within a minute", async () => {
  const [first, second] = [await announce(file("log", 1)), await announce(file("log", 1))];
  await expect(send(first, "12")).rejects.toThrow("announced size");
  await expect(send(first, "1")).rejects.toThrow("expired");
  vi.setSystemTime(Date.now() + 61_000);
  await expect(send(second, "1")).rejects.toThrow("expired");
});

it.for(["it is cut off", "the app exits"])("removes a partial upload when %s", async (end) => {
  const content = new PassThrough();
  const failure = library.service.diagnosis
    .upload(await announce(file("log", 9)), 9, content)
    .catch((error: unknown) => error);
  content.write("part");
  if (end === "the app exits") await library.service.close();
  else content.end();
  expect(await failure).toBeInstanceOf(Error);
  expect([library.entries, status().inputs]).toEqual([[], []]);
});

it("shows the progress of a salvage, and cancels it without leaving a file", WAIT, async () => {
  await send(await announce(ROOT));
  await expect(library.call("backups.diagnosis.salvage", {})).rejects.toThrow("no data directory");
  await library.call("backups.diagnosis.run", {});
  await expect.poll(() => status().diagnosis?.state, WAIT).toBe("done");
  const before = library.entries;
  await library.call("backups.diagnosis.salvage", {});
  await expect.poll(() => status().salvage?.progress?.done, WAIT).toBe(1);
  await library.call("backups.diagnosis.cancel", { job: "salvage" });
  expect(status()).toMatchObject({ diagnosis: { state: "done" }, salvage: { state: "canceled" } });
  expect(library.entries).toEqual(before);
  await expect(library.call("backups.diagnosis.download", { file: "snapshot" })).rejects.toThrow("nothing has been");
});

it("reports a crash of its process, and opens only its own inputs", WAIT, async () => {
  await library.call("backups.diagnosis.paste", { text: "x" });
  await library.call("backups.diagnosis.run", {});
  await expect.poll(() => status().diagnosis?.error, WAIT).toContain("exit code 3");
  await expect(library.call("backups.diagnosis.open", { name: library.files.file("x") })).rejects.toThrow(
    "no such file",
  );
});
