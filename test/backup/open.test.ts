/** `quorum-lab open BACKUP`, driven as its page drives it. */
import { once } from "node:events";
import { readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { WebSocket } from "ws";
import { TestBackups } from "../../core/recovery/backup/testing/backups.ts";
import type { BackendFrame } from "../../core/contract/protocol.ts";
import type { CommandName, Args, Reply } from "../../core/contract/commands.ts";
import { missing, needs, start } from "../shell/quorum-lab.ts";

const WAIT = { timeout: 90_000 };

describe.skipIf(missing.length > 0)(`quorum-lab open with a backup${needs}`, { timeout: 240_000 }, () => {
  let files: TestBackups;
  let started: ReturnType<typeof start>[];
  const inFiles = (name: string): string => join(files.directory, name);
  beforeEach(() => {
    files = new TestBackups();
    started = [];
  });
  afterEach(async () => {
    for (const { child } of started) child.kill("SIGTERM");
    await Promise.all(started.map(({ finished }) => finished));
    files.close();
  });

  async function serve(...args: string[]) {
    const app = start([...args, "--no-open", "--members=1", `--lab=${inFiles("lab")}`, `--labs=${inFiles("labs")}`]);
    started.push(app);
    await expect.poll(() => app.text.out + app.text.err, WAIT).toMatch(/^Quorum Lab: \S+\n/);
    const url = new URL(/http\S+/.exec(app.text.out)![0]);
    const token = url.hash.slice(1);
    const socket = new WebSocket(`ws://${url.host}/contract`, ["quorum-lab", `token.${token}`], { origin: url.origin });
    const frames: BackendFrame[] = [];
    socket.on("message", (data: Buffer) => frames.push(JSON.parse(data.toString()) as BackendFrame));
    await once(socket, "open");
    let calls = 0;
    async function call<K extends CommandName>(name: K, args: Args<K>): Promise<Reply<K>> {
      const id = ++calls;
      socket.send(JSON.stringify({ type: "command", id, name, args }));
      const reply = () => frames.find((frame) => frame.type === "reply" && frame.id === id);
      await expect.poll(reply, WAIT).toBeDefined();
      expect(reply()).toMatchObject({ ok: true });
      return (reply() as { value: Reply<K> }).value;
    }
    async function upload(path: string): Promise<void> {
      const headers = { Origin: url.origin, Authorization: `Bearer ${token}` };
      const response = await fetch(`${url.origin}/backups`, { method: "POST", headers, body: readFileSync(path) });
      await call("backups.size", (await response.json()) as { id: string });
    }
    return { ...app, url, frames, call, upload };
  }

  it("serves it under ?backup=ID, and nothing of it reaches the recording, the changes, the output or the lab", async () => {
    const [name, value, token] = ["private-name", "private-value", "private-token"];
    const key = `/registry/secrets/shop/${name}`;
    const data = { password: Buffer.from(value).toString("base64") };
    const snapshot = await files.snapshot([[key, { apiVersion: "v1", kind: "Secret", metadata: { name }, data }]]);
    const { url, call, frames, child, finished } = await serve(
      "open",
      files.file(readFileSync(snapshot), "private-file"),
    );
    const id = url.searchParams.get("backup")!;
    expect((await fetch(url)).status).toBe(200);
    await call("backups.unlock", { id, encryptionConfig: null, token });
    await call("backups.check", { id });
    expect((await call("backups.object", { id, key, revision: 0, reveal: true })).detail.text).toContain(data.password);
    await call("backups.extract", { id, selection: { keys: [key] }, secrets: true });
    await call("backups.diagnosis.paste", { text: `panic: walpb: crc mismatch in ${name}` });
    await call("backups.diagnosis.run", {});
    await expect.poll(async () => JSON.stringify(await call("backups.diagnosis.reports", {})), WAIT).toContain(name);

    // The recording must cover the commands above, so wait for something that came after them.
    await call("fault.skew", { host: "m1", amount: 123_456 });
    const recording = async (): Promise<string> => {
      const { segments } = await call("recording.span", {});
      const parts = await Promise.all(segments.map((one) => call("recording.read", { segment: one.id })));
      return parts.map(({ packed }) => gunzipSync(Buffer.from(packed, "base64")).toString()).join("");
    };
    await expect.poll(recording, WAIT).toContain("123456");
    const recorded = await recording();
    child.kill("SIGTERM");
    const { out, err } = await finished;
    const stored = readdirSync(inFiles("lab"), { recursive: true, encoding: "utf8" })
      .map((path) => join(inFiles("lab"), path))
      .filter((path) => statSync(path, { throwIfNoEntry: false })?.isFile())
      .map((path) => readFileSync(path, "latin1"));
    const changes = JSON.stringify(frames.filter(({ type }) => type !== "reply"));
    const trace = new RegExp(`private-(name|value|token|file)|${data.password}`);
    expect([recorded, changes, out, err, ...stored].flatMap((text) => trace.exec(text)?.[0] ?? [])).toEqual([]);
  });

  it("says that any other file is neither a backup nor a recording", async () => {
    const path = files.file("some notes");
    const err = `quorum-lab: ${path} is not an etcd backup, a recording or a class\n`;
    expect(await start(["open", path, "--no-open"]).finished).toEqual({ code: 1, out: "", err });
  });

  it("removes an uploaded copy at exit, and after a kill at the next start", async () => {
    const snapshot = await files.snapshot([["a", "1"]]);
    const killed = await serve("start");
    await killed.upload(snapshot);
    killed.child.kill("SIGKILL");
    await killed.finished;
    expect(readdirSync(inFiles("labs"))).toHaveLength(1);

    const next = await serve("start");
    expect(readdirSync(inFiles("labs"))).toEqual([]);
    await next.upload(snapshot);
    expect(readdirSync(inFiles("labs"))).toHaveLength(1);
    next.child.kill("SIGTERM");
    expect(await next.finished).toMatchObject({ code: 0, err: "" });
    expect(readdirSync(inFiles("labs"))).toEqual([]);
  });
});
