import { once } from "node:events";
import { mkdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { type ClientRequest, type IncomingMessage, type OutgoingHttpHeaders, request } from "node:http";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { afterEach, beforeEach, expect, it } from "vitest";
import type { LabBackend } from "../../contract/backend.ts";
import { PLAIN_SHAPE } from "../../contract/labs/state.ts";
import { Imports } from "../library/imports.ts";
import { TestLibrary } from "../testing/test-library.ts";
import { serveUi, type UiServer } from "./serve-ui.ts";

const WAIT = { timeout: 20_000 };

let library: TestLibrary;
let imports: Imports;
let served: UiServer;

beforeEach(async () => {
  library = new TestLibrary();
  const directory = join(library.files.directory, "window");
  mkdirSync(directory);
  writeFileSync(join(directory, "index.html"), "");
  imports = new Imports(library.catalog);
  served = await serveUi({ host: {} as LabBackend, backups: library.service, savedLabs: imports, directory, port: 0 });
});
afterEach(async () => {
  await served.close();
  await library.close();
});

/** A header that is undefined is not sent. */
function post(path: string, changed: OutgoingHttpHeaders = {}): ClientRequest {
  const all = { Origin: `http://127.0.0.1:${served.port}`, Authorization: `Bearer ${served.token}`, ...changed };
  const headers = Object.fromEntries(Object.entries(all).filter(([, value]) => value !== undefined));
  return request({ host: "127.0.0.1", port: served.port, method: "POST", path, headers }).on("error", () => {});
}

async function responseTo(sent: ClientRequest): Promise<{ status: number | undefined; body: string }> {
  const [response] = (await once(sent, "response")) as [IncomingMessage];
  return { status: response.statusCode, body: await text(response) };
}

it("imports an uploaded saved lab, and keeps no copy of an upload", async () => {
  const saved = await library.catalog.save(library.catalog.create("one", PLAIN_SHAPE));
  const upload = async (content: Buffer): Promise<string> =>
    (JSON.parse((await responseTo(post("/saved-labs").end(content))).body) as { path: string }).path;
  expect(await imports.run(await upload(readFileSync(saved.path)), "two")).toEqual({ id: "two", name: "two" });
  await expect(imports.run(await upload(Buffer.from("text")), "")).rejects.toThrow("not a gzip file");
  expect(library.entries).toEqual(["one", "two"]);
});

it("refuses a saved lab without the token, and a saved lab that does not fit on the disk", async () => {
  expect((await responseTo(post("/saved-labs", { Authorization: undefined }).end("x"))).status).toBe(403);
  const huge = post("/saved-labs", { "Content-Length": 10 ** 14 });
  huge.flushHeaders();
  expect(await responseTo(huge)).toMatchObject({ status: 413, body: expect.stringContaining("disk space") as unknown });
  expect(library.entries).toEqual([]);
});

it("opens an upload from a private copy with the file's name and time, and removes the copy on close", async () => {
  const content = readFileSync(await library.files.snapshot([["a", "1"]]));
  const modified = Date.parse("2024-05-06T07:08:09Z");
  const { status, body } = await responseTo(post(`/backups?name=..%2Fnightly.db&modified=${modified}`).end(content));
  expect(status).toBe(201);
  const { id } = JSON.parse(body) as { id: string };
  expect((await library.call("backups.size", { id })).report.backup).toMatchObject({
    keys: 1,
    digest: "valid",
    file: { name: "../nightly.db", modifiedAt: "2024-05-06T07:08:09.000Z" },
  });
  const directory = join(library.catalog.directory, library.entries[0]!);
  if (process.platform !== "win32")
    expect([directory, join(directory, "upload")].map((path) => statSync(path).mode & 0o777)).toEqual([0o700, 0o600]);
  await library.call("backups.close", { id });
  expect(library.entries).toEqual([]);
});

it.for([
  ["no token", { Authorization: undefined }, 403],
  ["a wrong token", { Authorization: `Bearer ${"x".repeat(32)}` }, 403],
  ["no origin", { Origin: undefined }, 403],
  ["another origin", { Origin: "http://example.test" }, 403],
  ["another host name", { Host: "example.test" }, 421],
  ["no length", { "Transfer-Encoding": "chunked" }, 400],
] as const)("refuses an upload with %s", async ([, headers, status]) => {
  for (const path of ["/backups", "/backups/check", "/backups/diagnosis"])
    expect((await responseTo(post(path, headers).end("data"))).status).toBe(status);
  expect(library.entries).toEqual([]);
});

it("refuses a file beyond the limit before any of it is sent", async () => {
  const bytes = 33 * 1024 ** 3;
  const refusal = { status: 413, body: '{"error":"the file is larger than the limit of 32 GiB"}' };
  expect(await responseTo(post(`/backups/check?bytes=${bytes}`).end())).toEqual(refusal);
  const upload = post("/backups", { "Content-Length": bytes });
  upload.flushHeaders();
  expect(await responseTo(upload)).toEqual(refusal);
  expect((await responseTo(post("/backups/check?bytes=100").end())).status).toBe(204);
  expect(library.entries).toEqual([]);
});

it.for(["the browser cancels", "the app exits"])("removes a partial upload when %s", async (end) => {
  const upload = post("/backups", { "Content-Length": 1000 });
  upload.write("the first part");
  await expect.poll(() => library.entries, WAIT).toHaveLength(1);
  expect(await library.list()).toEqual([]);
  if (end === "the app exits") await library.service.close();
  else upload.destroy();
  await expect.poll(() => library.entries, WAIT).toEqual([]);
  expect(await library.list()).toEqual([]);
});

it("serves a salvaged snapshot only once for each ticket", { timeout: 120_000 }, async () => {
  const content = readFileSync(await library.files.snapshot([["a", "1"]], { digest: false }));
  const entries = [
    { path: "etcd", kind: "directory", bytes: 0, modifiedAt: 0 },
    { path: "etcd/member/snap/db", kind: "file", bytes: content.length, modifiedAt: 0 },
  ] as const;
  const upload = await library.call("backups.diagnosis.announce", { entries });
  expect((await responseTo(post(`/backups/diagnosis?ticket=${upload.ticket}`).end(content))).status).toBe(204);
  const { diagnosis } = library.service;
  await library.call("backups.diagnosis.run", {});
  await expect.poll(() => diagnosis.status.diagnosis, WAIT).toMatchObject({ state: "done", error: "" });
  await library.call("backups.diagnosis.salvage", {});
  await expect.poll(() => diagnosis.status.salvage, WAIT).toMatchObject({ state: "done", error: "" });

  const get = (ticket: string): Promise<Response> =>
    fetch(`http://127.0.0.1:${served.port}/backups/salvaged?ticket=${ticket}`);
  const { ticket } = await library.call("backups.diagnosis.download", { file: "snapshot" });
  const saved = library.files.file(Buffer.from(await (await get(ticket)).arrayBuffer()));
  expect((await library.files.open(saved)).summary).toMatchObject({ digest: "valid", keys: 1 });
  for (const wrong of [ticket, "", served.token]) expect((await get(wrong)).status).toBe(403);
  const report = await library.call("backups.diagnosis.download", { file: "report" });
  expect(await (await get(report.ticket)).json()).toMatchObject({ file: "salvaged.db", keys: 1 });
});
