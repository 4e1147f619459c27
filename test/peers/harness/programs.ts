/** Programs that these tests start: ours, and real ones where they are installed. */
import { execFileSync } from "node:child_process";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { run, runUntilExit } from "./run.ts";

const project = fileURLToPath(new URL("../../..", import.meta.url));

let built: Promise<string> | undefined;

/** The path of our built `etcd`, which is rebuilt first if a source has changed. `OUR_ETCD` overrides it. */
export function ourEtcd(): Promise<string> {
  if (process.env.OUR_ETCD !== undefined) return Promise.resolve(process.env.OUR_ETCD);
  built ??= run(process.execPath, [join(project, "tools/build.mjs"), "--if-stale"]).then(() =>
    join(project, "dist/bin/etcd"),
  );
  return built;
}

function installed(name: string): string | undefined {
  return (process.env.PATH ?? "")
    .split(":")
    .map((directory) => join(directory, name))
    .find(existsSync);
}

/** The real programs, or undefined if not installed. `PEER_ETCD` and `PEER_ETCDCTL` select a later version. */
export const realEtcd = process.env.PEER_ETCD ?? installed("etcd");
export const realEtcdctl = process.env.PEER_ETCDCTL ?? installed("etcdctl");
export const needsPeers = "needs etcd and etcdctl: apt-get install etcd-server etcd-client";
export const havePeers = realEtcd !== undefined && realEtcdctl !== undefined;

/** The real etcd's minor version, such as "3.4"; "" if it is not installed. */
export const realMinor =
  realEtcd === undefined
    ? ""
    : (/etcd Version: (\d+\.\d+)/.exec(execFileSync(realEtcd, ["--version"], { encoding: "utf8" }))?.[1] ?? "");

export interface Outcome {
  readonly code: number;
  readonly stdout: string;
  readonly stderr: string;
}

/** Runs the real etcdctl with API 3. */
export function etcdctl(endpoints: readonly string[], ...args: readonly string[]): Promise<Outcome> {
  return etcdctlWith("", endpoints, ...args);
}

/** Like `etcdctl`, with standard input, such as a transaction. */
export async function etcdctlWith(
  input: string,
  endpoints: readonly string[],
  ...args: readonly string[]
): Promise<Outcome> {
  const argv = ["--endpoints", endpoints.join(","), "--command-timeout=10s", "--dial-timeout=10s", ...args];
  const { code, stdout, stderr } = await runUntilExit(realEtcdctl!, argv, {
    env: { ...process.env, ETCDCTL_API: "3" },
    input,
  });
  return { code: code ?? 1, stdout, stderr };
}
