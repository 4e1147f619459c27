/** Runs the installed kubectl once, in an empty temporary directory and with the host's standard streams. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { feed, pass } from "../../child-streams.ts";
import type { ProgramIo } from "../../program.ts";
import type { Target } from "../connection/target.ts";
import type { DelegatedCommand } from "./command-line.ts";

/** Of the user's own variables: these would lead it to their clusters, or change what a line means. */
const NOT_INHERITED = /^(?:KUBE|(?:https?|all)_proxy$)/i;

export async function runInstalled(
  program: string,
  { words, target, typed, readsInput }: DelegatedCommand,
  io: ProgramIo,
): Promise<number> {
  const folder = mkdtempSync(join(tmpdir(), "quorum-lab-kubectl-"));
  try {
    const { config, dialled, written } = kubeconfigOf(target, io);
    writeFileSync(join(folder, "config"), JSON.stringify(config), { mode: 0o600 });
    const inherited = Object.entries(process.env).filter(([name]) => !NOT_INHERITED.test(name));
    const env = {
      ...Object.fromEntries(inherited),
      KUBECONFIG: join(folder, "config"),
      KUBECACHEDIR: join(folder, "cache"),
      KUBERC: "off",
    };
    const child = spawn(program, words, { cwd: folder, env, windowsHide: true });
    const end = (): void => void child.kill("SIGKILL");
    io.signal.addEventListener("abort", end, { once: true });
    if (io.signal.aborted) end();
    void feed(child.stdin, readsInput ? io.stdin : []);
    // what it says of a failure is to name what was typed
    const names = [...typed, [dialled, written] as const].sort(([a], [b]) => b.length - a.length);
    const shown = (data: Buffer): string =>
      names.reduce((text, [real, name]) => text.replaceAll(real, () => name), data.toString("utf8"));
    try {
      const [[code]] = await Promise.all([
        once(child, "close"),
        pass(child.stdout, io.stdout, (data) => data),
        pass(child.stderr, io.stderr, shown),
      ]);
      return (code as number | null) ?? 1;
    } catch (error) {
      io.stderr.write(
        `kubectl: ${program} cannot be started: ${(error as NodeJS.ErrnoException).code ?? String(error)}\n`,
      );
      return 126;
    } finally {
      io.signal.removeEventListener("abort", end);
    }
  } finally {
    rmSync(folder, { recursive: true, force: true, maxRetries: 3 });
  }
}

/**
 * With the address at which the machine finds the server, and the name by which the host knows it for its certificate.
 */
function kubeconfigOf(
  target: Target,
  { addressBook }: ProgramIo,
): { readonly config: object; readonly dialled: string; readonly written: string } {
  const url = new URL(target.server);
  const isSecure = url.protocol === "https:";
  const host = url.hostname.replace(/^\[|\]$/g, "");
  const place = addressBook.resolve({ host, port: Number(url.port) || (isSecure ? 443 : 80) });
  const dialled = `${place.host.includes(":") ? `[${place.host}]` : place.host}:${place.port}`;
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
  return { config, dialled, written: url.host };
}
