/**
 * Creates the V8 code caches of the programs in dist/lib by running a typical workload: a lab with a UI connection and
 * a terminal, its members, an API server and the tools. Functions that ran are cached; the others are compiled on first
 * call. Each run starts from the previous run's cache, so the caches accumulate.
 *
 * The caches only speed up startup. If this fails (no loopback, no signals, no temporary directory), the programs run
 * without them.
 */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { chmodSync, mkdirSync, mkdtempSync, rmSync, statSync, symlinkSync, writeFileSync } from "node:fs";
import { get } from "node:https";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { WebSocket } from "ws";
import { launcherText } from "./launcher.mjs";

const TRIAL_MS = 120_000;

/** A minimal UI client. */
class Window {
  #next = 1;
  #waiting = new Map();
  #listeners = new Set();

  static async open(url, signal) {
    const { host, hash, origin } = new URL(url);
    const window = new Window();
    window.socket = new WebSocket(`ws://${host}/contract`, ["quorum-lab", `token.${hash.slice(1)}`], { origin });
    signal.addEventListener("abort", () => window.socket.terminate(), { once: true });
    window.socket.on("message", (data) => window.#receive(JSON.parse(String(data))));
    await once(window.socket, "open", { signal });
    return window;
  }

  #receive(frame) {
    if (frame.type === "reply") {
      this.#waiting.get(frame.id)?.(frame.value);
      this.#waiting.delete(frame.id);
    } else for (const listener of this.#listeners) listener(frame);
  }

  call(name, args) {
    const id = this.#next++;
    this.socket.send(JSON.stringify({ type: "command", id, name, args }));
    return new Promise((resolve) => this.#waiting.set(id, resolve));
  }

  /** The first frame that matches `wanted`. */
  next(wanted, signal) {
    return new Promise((resolve, reject) => {
      signal.addEventListener("abort", () => reject(signal.reason), { once: true });
      const listener = (frame) => {
        if (!wanted(frame)) return;
        this.#listeners.delete(listener);
        resolve(frame);
      };
      this.#listeners.add(listener);
    });
  }

  /** Waits until all members serve, and returns their views. */
  async running(signal) {
    for (;;) {
      const snapshot = this.next((frame) => frame.type === "snapshot", signal);
      this.socket.send('{"type":"resync"}');
      const { members } = (await snapshot).state;
      if (members.every((member) => member.process === "running" && member.id !== "")) return members;
      await pause(20, undefined, { signal });
    }
  }
}

/** Runs a tool until it exits. Its output and exit code do not matter. */
async function run(program, args, signal) {
  const child = spawn(process.execPath, [program, ...args], {
    stdio: ["ignore", "pipe", "pipe"],
    signal,
    killSignal: "SIGKILL",
  });
  child.stdout.resume();
  child.stderr.resume();
  await once(child, "close", { signal });
}

/** Asks a process for its caches and waits until they have been written. */
async function keep(pid, cache, signal) {
  const madeAt = () => statSync(cache, { throwIfNoEntry: false })?.mtimeMs;
  const before = madeAt();
  process.kill(pid, "SIGUSR2");
  while (madeAt() === before) await pause(10, undefined, { signal });
}

function freePort() {
  return new Promise((resolve, reject) => {
    const server = createServer().once("error", reject);
    server.listen(0, "127.0.0.1", () => {
      const { port } = server.address();
      server.close(() => resolve(port));
    });
  });
}

/** Runs an API server until its controllers have started, and sends it one request. */
async function tryApiserver(program, endpoint, cache, directory, signal) {
  const port = await freePort();
  const args = [
    "--etcd-servers",
    endpoint,
    "--bind-address",
    "127.0.0.1",
    "--secure-port",
    String(port),
    "--cert-dir",
    directory,
  ];
  const server = spawn(process.execPath, [program, ...args], {
    stdio: ["ignore", "pipe", "pipe"],
    signal,
    killSignal: "SIGKILL",
  });
  server.once("error", () => undefined);
  let output = "";
  for (const stream of [server.stdout, server.stderr]) stream.on("data", (chunk) => (output += chunk));
  while (!/scheduler: became leader/.test(output)) {
    if (server.exitCode !== null) throw new Error("kube-apiserver exited early");
    await pause(10, undefined, { signal });
  }
  // Its certificate is self-signed.
  const [answer] = await once(
    get({ host: "127.0.0.1", port, path: "/api/v1/nodes", rejectUnauthorized: false, signal }),
    "response",
  );
  answer.resume();
  await keep(server.pid, cache, signal);
  server.kill("SIGKILL");
}

async function trial(bin, lib, directory, signal) {
  const program = (name) => join(bin, name);
  const lab = spawn(process.execPath, [program("quorum-lab"), "start", "--no-open", "--lab", join(directory, "lab")], {
    stdio: ["ignore", "pipe", "ignore"],
  });
  const ended = once(lab, "exit");
  // Members exit when their lab is gone.
  signal.addEventListener("abort", () => lab.kill("SIGKILL"), { once: true });
  let output = "";
  lab.stdout.on("data", (chunk) => (output += chunk));
  while (!/^m3\t/m.test(output)) await pause(10, undefined, { signal });
  const page = /Quorum Lab: (\S+)/.exec(output)[1];
  const endpoints = [...output.matchAll(/^m\d\t(\S+)$/gm)].map((found) => found[1]);
  await fetch(page, { signal });
  const window = await Window.open(page, signal);
  const members = await window.running(signal);
  const all = ["--endpoints", endpoints.join(",")];
  await run(program("etcdctl"), [...all, "put", "a", "1"], signal);
  await run(program("etcdctl"), [...all, "endpoint", "status", "-w", "table"], signal);
  // so that the first leader has been a follower too
  await run(program("etcdctl"), [...all, "move-leader", members[1].id], signal);
  await run(program("etcdctl"), ["--endpoints", endpoints[0], "snapshot", "save", join(directory, "copy.db")], signal);
  await run(program("etcdutl"), ["snapshot", "status", join(directory, "copy.db"), "-w", "table"], signal);
  await run(
    program("etcdutl"),
    ["snapshot", "restore", join(directory, "copy.db"), "--data-dir", join(directory, "restored")],
    signal,
  );
  const { id } = await window.call("terminal.open", { host: "m1", columns: 80, rows: 24 });
  const shown = window.next((frame) => JSON.stringify(frame).includes("trial-3"), signal);
  // The last member's cache is the one that is kept.
  const ctl = `ETCDCTL_ENDPOINTS=${endpoints.at(-1)} etcdctl`;
  const line = [
    String.raw`printf 'mod("b") = "0"\n\nput b 1\nget b\ndel c\n\n\n' | ${ctl} txn`,
    ...["put c 1", "get a --from-key --limit 1", "del c", "lease grant 60", "get a | sed s/1/2/"].map(
      (words) => `${ctl} ${words}`,
    ),
    "ls /etc; echo trial-$((1 + 2))",
  ];
  await window.call("terminal.input", { id, data: `${line.join("; ")}\r` });
  await shown;
  for (const { pid } of members) await keep(pid, join(lib, "etcd.cache"), signal);
  await keep(lab.pid, join(lib, "quorum-lab.cache"), signal);
  // Last, so that a failure here leaves the other programs their caches.
  await tryApiserver(
    program("kube-apiserver"),
    endpoints[0],
    join(lib, "kube-apiserver.cache"),
    join(directory, "kubernetes"),
    signal,
  );
  lab.kill("SIGTERM");
  await ended;
}

/**
 * @param {string} dist with bin and lib built @param {Readonly<Record<string, object>>} programs their launchers'
 *   options by name
 */
export async function makeCaches(dist, programs) {
  if (process.platform === "win32") return;
  const directory = mkdtempSync(join(tmpdir(), "quorum-lab-build-"));
  const bin = join(directory, "bin");
  const stop = new AbortController();
  const late = setTimeout(() => stop.abort(new Error(`not done after ${TRIAL_MS / 1000} s`)), TRIAL_MS);
  try {
    for (const part of [bin, join(directory, "window")]) mkdirSync(part);
    symlinkSync(join(dist, "lib"), join(directory, "lib"));
    writeFileSync(join(directory, "window", "index.html"), "");
    for (const [name, options] of Object.entries(programs)) {
      writeFileSync(join(bin, name), launcherText(name, { ...options, keeps: true }));
      chmodSync(join(bin, name), 0o755);
    }
    await trial(bin, join(dist, "lib"), directory, stop.signal);
  } catch (error) {
    console.log(`Programs will start without code caches: ${error.message}`);
  } finally {
    clearTimeout(late);
    stop.abort(new Error("over"));
    rmSync(directory, { recursive: true, force: true, maxRetries: 5 });
  }
}
