/** Runs the installed kubectl once, in a private directory with copies of its files, and with the host's streams. */
import { spawn } from "node:child_process";
import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import { type AddressInfo, createServer } from "node:net";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import type { Address } from "../../../base/platform/address-book.ts";
import { feed, pass } from "../../child-streams.ts";
import type { ProgramIo } from "../../program.ts";
import { sendsCommandHeaders } from "../connection/api-client.ts";
import type { Target } from "../connection/target.ts";
import { type DelegatedCommand, serverPlace } from "./command-line.ts";
import { COPIES, type CopiedFiles } from "./files.ts";
import { ReportedListeners } from "./listening.ts";

/** The lab cannot see the sockets of this process, so it learns of a failed connection from the error message. */
const NO_CONNECTION =
  /^(The connection to the server .* was refused|Unable to connect to the server)|: connection refused/m;

/** None of the user's variables: they lead to the user's clusters and programs, and --from-env-file can read them. */
function environmentIn(directory: string): NodeJS.ProcessEnv {
  return {
    ...Object.fromEntries(["HOME", "USERPROFILE", "TMPDIR", "TMP", "TEMP"].map((name) => [name, directory])),
    // It does not exist, so neither git, Helm nor a plugin is found. Without PATH, a default might be searched.
    PATH: join(directory, "no-programs"),
    KUBECONFIG: join(directory, "config"),
    KUBECACHEDIR: join(directory, "cache"),
    KUBERC: "off",
    // Otherwise kubectl takes any argument that contains "--kuberc=", even as a value, for that flag.
    KUBECTL_KUBERC: "false",
    // Windows needs it to load its socket library.
    SystemRoot: process.env["SystemRoot"],
    TZ: process.env["TZ"],
  };
}

function writeCopies({ contents }: CopiedFiles, directory: string): void {
  for (const [path, content] of contents) {
    const copy = join(directory, path);
    mkdirSync(content === null ? copy : dirname(copy), { recursive: true });
    // Where names ignore case, one copy must not replace another.
    if (content !== null) writeFileSync(copy, content, { flag: "wx" });
  }
}

export async function runInstalled(
  program: string,
  { words, target, files, readsInput }: DelegatedCommand,
  io: ProgramIo,
): Promise<number> {
  const directory = realpathSync.native(mkdtempSync(join(tmpdir(), "quorum-lab-kubectl-")));
  try {
    const server = target && (await kubeconfigOf(target, io));
    try {
      writeFileSync(join(directory, "config"), JSON.stringify(server?.config ?? {}), { mode: 0o600 });
      writeCopies(files, directory);
    } catch (error) {
      io.stderr.write(`kubectl: cannot copy the command's files: ${(error as Error).message}\n`);
      return 1;
    }
    const child = spawn(program, words, { cwd: directory, env: environmentIn(directory), windowsHide: true });
    const exited = server && io.addressBook.observer?.delegated(server.place);
    const listeners = new ReportedListeners(words, child.pid, io.addressBook);
    const end = (): void => void child.kill("SIGKILL");
    io.signal.addEventListener("abort", end, { once: true });
    if (io.signal.aborted) end();
    void feed(child.stdin, readsInput ? io.stdin : []);
    // Its errors must name the host's files and addresses.
    const names = [
      [join(directory, COPIES), ""] as const,
      ...[...files.typed].sort(([a], [b]) => b.length - a.length),
      ...(server === undefined ? [] : [[server.dialled, server.written] as const]),
    ];
    const shown = (data: Buffer): string =>
      names.reduce((text, [real, name]) => text.replaceAll(real, () => name), data.toString("utf8"));
    let isUnanswered = false;
    try {
      const [[code]] = await Promise.all([
        once(child, "close"),
        pass(child.stdout, io.stdout, (data) => (listeners.read(data), data)),
        pass(child.stderr, io.stderr, (data) => ((isUnanswered ||= NO_CONNECTION.test(String(data))), shown(data))),
      ]);
      if (code !== 0 && isUnanswered && server !== undefined && sendsCommandHeaders(io))
        io.addressBook.observer?.unanswered(server.place, "GET", "/api", { command: "kubectl", session: randomUUID() });
      return (code as number | null) ?? 1;
    } catch (error) {
      io.stderr.write(
        `kubectl: ${program} cannot be started: ${(error as NodeJS.ErrnoException).code ?? String(error)}\n`,
      );
      return 126;
    } finally {
      io.signal.removeEventListener("abort", end);
      listeners.close();
      exited?.();
    }
  } finally {
    rmSync(directory, { recursive: true, force: true, maxRetries: 3 });
  }
}

async function closedPort(): Promise<Address> {
  const host = "127.0.0.1";
  const server = createServer().listen(0, host);
  await once(server, "listening");
  const { port } = server.address() as AddressInfo;
  await once(server.close(), "close");
  return { host, port };
}

/** Has the server's address on the local computer, and the host's name for it to verify its certificate. */
async function kubeconfigOf(
  target: Target,
  { addressBook }: ProgramIo,
): Promise<{ readonly config: object; readonly place: Address; readonly dialled: string; readonly written: string }> {
  const url = new URL(target.server);
  const isSecure = url.protocol === "https:";
  const host = url.hostname.replace(/^\[|\]$/g, "");
  const place = serverPlace(target, addressBook);
  // Many commands need no server, so kubectl still runs. It finds a closed port, whatever listens on the real port.
  const given = addressBook.network?.refusal(place) === undefined ? place : await closedPort();
  const dialled = `${given.host.includes(":") ? `[${given.host}]` : given.host}:${given.port}`;
  const [, username, password] = /^([^:]*):(.*)$/s.exec(Buffer.from(target.basic, "base64").toString("utf8")) ?? [];
  const cluster = {
    server: `${url.protocol}//${dialled}${url.pathname.replace(/\/$/, "")}`,
    "tls-server-name": isSecure ? target.serverName || host : undefined,
    "insecure-skip-tls-verify": target.insecure,
    "certificate-authority-data": target.ca?.toString("base64"),
  };
  const user = {
    "client-certificate-data": target.cert?.toString("base64"),
    "client-key-data": target.key?.toString("base64"),
    token: target.token,
    as: target.asUser,
    username,
    password,
  };
  const name = "host";
  const config = {
    apiVersion: "v1",
    kind: "Config",
    clusters: [{ name, cluster }],
    users: [{ name, user }],
    contexts: [{ name, context: { cluster: name, user: name, namespace: target.namespace } }],
    "current-context": name,
  };
  return { config, place, dialled, written: url.host };
}
