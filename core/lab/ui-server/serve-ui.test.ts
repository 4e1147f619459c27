import { mkdtemp, mkdir, rm, writeFile } from "node:fs/promises";
import { request } from "node:http";
import { connect } from "node:net";
import type { IncomingHttpHeaders } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { WebSocket } from "ws";
import type { ChangesFrame, LabBackend } from "../../contract/backend.ts";
import { CommandError } from "../../contract/backend.ts";
import { UI_FRAME_BYTES_MAX } from "../../contract/check.ts";
import type { BackendFrame } from "../../contract/protocol.ts";
import type { Change } from "../../contract/changes.ts";
import type { LabState } from "../../contract/state.ts";
import { serveUi } from "./serve-ui.ts";
import type { UiServer } from "./serve-ui.ts";
import { SocketWindow } from "./socket-window.ts";

const emptyState: LabState = {
  lab: { name: "test", folder: "", version: "0", startedAt: 0 },
  members: [],
  faults: [],
  mail: { stepping: false, letters: [] },
  logs: [],
  timeline: [],
  services: [],
  terminals: [],
};

class FakeHost implements LabBackend {
  seq = 5;
  readonly listeners = new Set<(frame: ChangesFrame) => void>();
  readonly executed: [string, unknown][] = [];

  snapshot(): { seq: number; state: LabState } {
    return { seq: this.seq, state: emptyState };
  }

  subscribe(listener: (frame: ChangesFrame) => void): () => void {
    this.listeners.add(listener);
    return () => this.listeners.delete(listener);
  }

  execute(name: string, args: unknown): Promise<unknown> {
    this.executed.push([name, args]);
    if (name === "member.kill") return Promise.reject(new CommandError("unknown-host", "there is no m9"));
    return Promise.resolve(name === "keys.put" ? { revision: 7 } : undefined);
  }

  emit(...changes: Change[]): void {
    this.seq += 1;
    for (const listener of this.listeners) listener({ type: "changes", seq: this.seq, at: 0, changes });
  }
}

let directory: string;
let host: FakeHost;
let served: UiServer;

beforeEach(async () => {
  directory = await mkdtemp(join(tmpdir(), "quorum-lab-window-"));
  await mkdir(join(directory, "dist", "assets"), { recursive: true });
  await writeFile(join(directory, "secret.txt"), "secret");
  await writeFile(join(directory, "dist", "index.html"), '<meta property="csp-nonce" nonce="__CSP_NONCE__">');
  await writeFile(join(directory, "dist", "assets", "app.js"), "1");
  host = new FakeHost();
  served = await serveUi({ host, directory: join(directory, "dist"), port: 0 });
});

afterEach(async () => {
  await served.close();
  await rm(directory, { recursive: true });
});

interface Answer {
  readonly status: number;
  readonly headers: IncomingHttpHeaders;
  readonly body: string;
}

function get(path: string, headers: Record<string, string> = {}, method = "GET"): Promise<Answer> {
  return new Promise((resolve, reject) => {
    const sent = request({ host: "127.0.0.1", port: served.port, path, method, headers }, (response) => {
      let body = "";
      response.setEncoding("utf8");
      response.on("data", (part: string) => (body += part));
      response.on("end", () => resolve({ status: response.statusCode ?? 0, headers: response.headers, body }));
    });
    sent.on("error", reject);
    sent.end();
  });
}

interface Opened {
  readonly socket: WebSocket;
  next(): Promise<BackendFrame>;
  closed: Promise<number>;
}

function open(options: { token?: string; origin?: string | null; host?: string; path?: string } = {}): Opened {
  const origin = options.origin === undefined ? `http://127.0.0.1:${served.port}` : options.origin;
  const socket = new WebSocket(
    `ws://127.0.0.1:${served.port}${options.path ?? "/contract"}`,
    ["quorum-lab", `token.${options.token ?? served.token}`],
    {
      ...(origin === null ? {} : { origin }),
      ...(options.host === undefined ? {} : { headers: { Host: options.host } }),
    },
  );
  const frames: BackendFrame[] = [];
  const waiting: ((frame: BackendFrame) => void)[] = [];
  socket.on("message", (data) => {
    const frame = JSON.parse(String(data)) as BackendFrame;
    const waiter = waiting.shift();
    if (waiter === undefined) frames.push(frame);
    else waiter(frame);
  });
  const closed = new Promise<number>((resolve) => {
    socket.on("close", (code) => resolve(code));
    socket.on("unexpected-response", (_request, response) => {
      resolve(response.statusCode ?? 0);
      socket.terminate();
    });
    socket.on("error", () => undefined);
  });
  return {
    socket,
    closed,
    next: () => {
      const frame = frames.shift();
      return frame === undefined ? new Promise((resolve) => waiting.push(resolve)) : Promise.resolve(frame);
    },
  };
}

describe("the page", () => {
  test("is served with a strict Content Security Policy and a fresh nonce that is in the page", async () => {
    const first = await get("/");
    const second = await get("/index.html");
    const policy = String(first.headers["content-security-policy"]);
    const nonce = /'nonce-([^']+)'/.exec(policy)?.[1] ?? "";
    expect(first.status).toBe(200);
    expect(nonce).toMatch(/^[\w-]{22}$/);
    expect(first.body).toContain(`nonce="${nonce}"`);
    expect(second.body).not.toContain(nonce);
    expect(policy).toContain("default-src 'none'");
    expect(policy).toContain("script-src 'self';");
    expect(policy).toContain("frame-ancestors 'none'");
    expect(first.headers).toMatchObject({
      "x-content-type-options": "nosniff",
      "referrer-policy": "no-referrer",
      "cross-origin-opener-policy": "same-origin",
      "cache-control": "no-store",
    });
  });

  test("HEAD answers as GET does, without a body; other methods are refused", async () => {
    const head = await get("/", {}, "HEAD");
    expect([head.status, head.body]).toEqual([200, ""]);
    for (const method of ["POST", "PUT", "DELETE", "OPTIONS"]) expect((await get("/", {}, method)).status).toBe(405);
  });

  test("no path escapes the directory", async () => {
    const paths = [
      "/../secret.txt",
      "/..%2fsecret.txt",
      "/%2e%2e/secret.txt",
      "/assets/../../secret.txt",
      "/assets/..\\..\\secret.txt",
      "//secret.txt",
      "/assets",
      "/assets/",
      "/secret.txt\0.js",
      `${directory}/secret.txt`,
    ];
    for (const path of paths) {
      const status = await rawStatus(path);
      expect([path, status >= 400]).toEqual([path, true]);
    }
    expect((await get("/assets/app.js?v=1")).body).toBe("1");
  });

  test("rejects a Host header other than the loopback name with our port", async () => {
    for (const name of [
      "evil.example",
      `evil.example:${served.port}`,
      "127.0.0.1",
      `127.0.0.1:${served.port + 1}`,
      `127.0.0.1.evil.example:${served.port}`,
    ]) {
      expect([name, (await get("/", { Host: name })).status]).toEqual([name, 421]);
    }
    expect((await get("/", { Host: `localhost:${served.port}` })).status).toBe(200);
  });

  test("rejects a cross-origin request", async () => {
    for (const origin of [
      "http://evil.example",
      "null",
      `https://127.0.0.1:${served.port}`,
      `http://127.0.0.1:${served.port + 1}`,
    ]) {
      expect([origin, (await get("/", { Origin: origin })).status]).toEqual([origin, 403]);
    }
  });
});

describe("an HTTPS proxy", () => {
  const NAME = "lab.example.com";
  const ORIGIN = `https://${NAME}`;

  test("is refused unless it is named, whatever its headers claim", async () => {
    const forwarded = { "X-Forwarded-Host": NAME, "X-Forwarded-Proto": "https" };
    expect((await get("/", { ...forwarded, Host: NAME })).status).toBe(421);
    expect((await get("/", { ...forwarded, Origin: ORIGIN })).status).toBe(403);
    expect(await open({ origin: ORIGIN }).closed).toBe(403);
    expect(await open({ origin: `https://localhost:${served.port}` }).closed).toBe(403);
  });

  test("has its mistakes explained once, and other pages cannot fill the terminal", async () => {
    const notices: string[] = [];
    const origin = `${ORIGIN}:8443`;
    await served.close();
    served = await serveUi({
      host,
      directory: join(directory, "dist"),
      port: 0,
      origin,
      onNotice: (text) => notices.push(text),
    });

    expect((await get("/assets/app.js", { Host: NAME, Origin: origin })).status).toBe(200);
    await get("/contract", { Host: NAME });
    await get("/", { Origin: "https://a.example --lab /" });
    expect(notices).toEqual([]);

    for (const _ of [1, 2]) {
      expect((await get("/assets/app.js", { Host: NAME, Origin: ORIGIN })).status).toBe(403);
      await get("/contract", { Host: NAME, Origin: origin, "Sec-WebSocket-Key": "a" });
    }
    expect(notices).toEqual([
      expect.stringMatching(/--origin https:\/\/lab.example.com$/),
      expect.stringContaining("WebSockets"),
    ]);

    for (let site = 0; site < 20; site++) await get("/", { Origin: `https://${site}.example` });
    expect(notices).toHaveLength(5);
  });

  describe("that is named", () => {
    beforeEach(async () => {
      await served.close();
      served = await serveUi({ host, directory: join(directory, "dist"), port: 0, origin: ORIGIN });
    });

    test("is in the URL and in the Content Security Policy", async () => {
      expect(served.url).toBe(`${ORIGIN}/#${served.token}`);
      const { headers } = await get("/", { Host: NAME });
      expect(headers["content-security-policy"]).toContain(` wss://${NAME};`);
    });

    test("may keep the Host and Origin headers, or replace them with localhost", async () => {
      const local = `localhost:${served.port}`;
      for (const name of [NAME, local])
        for (const origin of [ORIGIN, `http://${local}`, `https://${local}`]) {
          expect((await get("/", { Host: name, Origin: origin })).status).toBe(200);
          expect(await open({ host: name, origin }).next()).toMatchObject({ type: "snapshot" });
        }
    });

    test("admits no other host", async () => {
      for (const name of ["example.com", `a.${NAME}`, `${NAME}.evil.example`, `${NAME}:8443`, "localhost"]) {
        expect([name, (await get("/", { Host: name, "X-Forwarded-Host": NAME })).status]).toEqual([name, 421]);
        expect([name, await open({ host: name, origin: ORIGIN }).closed]).toEqual([name, 421]);
      }
    });

    test("admits no other origin, even with the token", async () => {
      for (const origin of [
        `http://${NAME}`,
        `${ORIGIN}:8443`,
        `${ORIGIN}.evil.example`,
        `https://a.${NAME}`,
        "https://other.example.com",
        "https://localhost",
        `https://localhost:${served.port + 1}`,
        "null",
      ]) {
        expect([origin, (await get("/", { Host: NAME, Origin: origin })).status]).toEqual([origin, 403]);
        expect([origin, await open({ host: NAME, origin }).closed]).toEqual([origin, 403]);
      }
      expect(await open({ host: NAME, origin: null }).closed).toBe(403);
    });

    test("does not replace the token", async () => {
      expect(await open({ host: NAME, origin: ORIGIN, token: "" }).closed).toBe(SocketWindow.WRONG_TOKEN);
      expect(host.listeners.size).toBe(0);
    });
  });
});

/** Requests the path as given, without client-side normalization. */
function rawStatus(path: string): Promise<number> {
  return new Promise((resolve, reject) => {
    const socket = connect(served.port, "127.0.0.1", () => {
      socket.write(`GET ${path} HTTP/1.1\r\nHost: 127.0.0.1:${served.port}\r\nConnection: close\r\n\r\n`);
    });
    let text = "";
    socket.on("data", (data) => (text += data.toString("latin1")));
    socket.on("end", () => resolve(Number(text.split(" ")[1])));
    socket.on("error", reject);
  });
}

describe("the contract's socket", () => {
  test("sends a snapshot, then each later change once and in order", async () => {
    const window = open();
    expect(await window.next()).toMatchObject({ type: "snapshot", seq: 5, state: { lab: { name: "test" } } });
    host.emit({ type: "services", services: [] });
    host.emit({ type: "terminal.closed", id: "t1", code: 0 });
    expect(await window.next()).toMatchObject({ type: "changes", seq: 6 });
    expect(await window.next()).toMatchObject({ type: "changes", seq: 7, changes: [{ type: "terminal.closed" }] });
    window.socket.close();
    await window.closed;
  });

  test("a window's subscriptions end with its connection, but those of its next connection do not", async () => {
    const look = (on: boolean): string =>
      JSON.stringify({
        type: "command",
        id: 1,
        name: "view.look",
        args: { viewer: "w1", topic: "watching", host: "", on },
      });
    const [first, second] = [open(), open()];
    for (const window of [first, second]) {
      await window.next();
      window.socket.send(look(true));
      await window.next();
    }
    const viewers = host.executed.map(([, args]) => (args as { readonly viewer: string }).viewer);
    expect(new Set(viewers).size).toBe(2);
    first.socket.terminate();
    await expect.poll(() => host.executed.length).toBe(3);
    expect(host.executed[2]).toEqual(["view.look", { viewer: viewers[0], topic: "watching", host: "", on: false }]);
    second.socket.close();
    await second.closed;
  });

  test("answers commands by their id, and the lab's errors with code and message", async () => {
    const window = open();
    await window.next();
    window.socket.send(
      JSON.stringify({ type: "command", id: 1, name: "keys.put", args: { key: "YQ==", value: "", extra: 1 } }),
    );
    window.socket.send(JSON.stringify({ type: "command", id: 2, name: "member.kill", args: { host: "m9" } }));
    window.socket.send(JSON.stringify({ type: "command", id: 3, name: "fault.heal", args: {} }));
    expect(await window.next()).toEqual({ type: "reply", id: 1, ok: true, value: { revision: 7 } });
    expect(await window.next()).toEqual({
      type: "reply",
      id: 2,
      ok: false,
      error: { code: "unknown-host", message: "there is no m9" },
    });
    expect(await window.next()).toEqual({ type: "reply", id: 3, ok: true, value: null });
    expect(host.executed[0]).toEqual(["keys.put", { key: "YQ==", value: "" }]);
    window.socket.close();
    await window.closed;
  });

  test("rejects bad arguments and unknown commands by name, and stays open", async () => {
    const window = open();
    await window.next();
    const bad = [
      { type: "command", id: 1, name: "member.kill", args: { host: "../m1" } },
      { type: "command", id: 2, name: "constructor", args: {} },
      { type: "command", id: 3, name: "keys.list", args: null },
      { type: "nonsense", id: 4 },
    ];
    for (const frame of bad) {
      window.socket.send(JSON.stringify(frame));
      const reply = await window.next();
      expect(reply).toMatchObject({ type: "reply", id: frame.id, ok: false });
    }
    expect(host.executed).toEqual([]);
    window.socket.send(JSON.stringify({ type: "resync" }));
    expect(await window.next()).toMatchObject({ type: "snapshot" });
    window.socket.close();
    await window.closed;
  });

  test("a wrong token gets its close code and no data", async () => {
    for (const token of ["", "x", `${served.token}x`, served.token.slice(1)]) {
      const window = open({ token });
      expect(await window.closed).toBe(SocketWindow.WRONG_TOKEN);
    }
    expect(host.listeners.size).toBe(0);
  });

  test("rejects the upgrade for a wrong or missing Origin, a wrong Host and a wrong path", async () => {
    expect(await open({ origin: "http://evil.example" }).closed).toBe(403);
    expect(await open({ origin: null }).closed).toBe(403);
    expect(await open({ host: "evil.example" }).closed).toBe(421);
    expect(await open({ path: "/" }).closed).toBe(404);
  });

  test("a frame over the limit, or one that is not JSON, closes the socket and leaves nothing behind", async () => {
    const big = open();
    await big.next();
    big.socket.send("x".repeat(UI_FRAME_BYTES_MAX + 1));
    expect(await big.closed).toBe(1009);
    const broken = open();
    await broken.next();
    broken.socket.send("{");
    expect(await broken.closed).toBe(SocketWindow.BAD_FRAME);
    const binary = open();
    await binary.next();
    binary.socket.send(Buffer.from("{}"));
    expect(await binary.closed).toBe(SocketWindow.BAD_FRAME);
    await expect.poll(() => host.listeners.size).toBe(0);
  });

  test("a window that does not read is disconnected, and gets a snapshot when it reconnects", async () => {
    const window = open();
    await window.next();
    (window.socket as unknown as { _socket: { pause(): void } })._socket.pause();
    const data = "x".repeat(1024 * 1024);
    for (let sent = 0; sent < 200 && host.listeners.size > 0; sent += 1) {
      host.emit({ type: "terminal.output", id: "t1", data });
      await new Promise((resolve) => setImmediate(resolve));
    }
    expect(host.listeners.size).toBe(0);
    window.socket.terminate();
    const again = open();
    expect(await again.next()).toMatchObject({ type: "snapshot", seq: host.seq });
    again.socket.close();
    await again.closed;
  });

  test("a directory without a build is rejected with instructions", async () => {
    await expect(serveUi({ host, directory, port: 0 })).rejects.toThrow("npm run build");
  });
});
