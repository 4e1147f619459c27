/** Runs the built `quorum-lab check`, and sets up clusters for it. */
import { expect, onTestFinished } from "vitest";
import { AuthService } from "../../core/base/proto/gen/etcdserverpb.ts";
import { Client, connect } from "../../core/etcd/client/index.ts";
import type { LiveReport } from "../../core/recovery/live/report.ts";
import { ClusterProcesses } from "../peers/harness/cluster-processes.ts";
import { outcomeOf, type RunOptions } from "../peers/harness/run.ts";
import type { Release } from "../peers/real-etcd/releases.ts";
import { quorumLab } from "../shell/quorum-lab.ts";

const PATIENT = ["--dial-timeout=60s", "--command-timeout=60s"];
/** These depend on the machine. */
const IGNORED = "--ignore=wal-fsync,backend-commit,peer-latency,elections";
export const PASSWORD = "correct-horse";
export const eventually = <T>(get: () => Promise<T>) => expect.poll(get, { timeout: 120_000, interval: 250 });

export async function run(args: readonly string[], options: RunOptions = {}) {
  const inherited = Object.entries(process.env).filter(([name]) => !name.startsWith("ETCDCTL_"));
  const env = { ...Object.fromEntries(inherited), ...options.env };
  const outcome = await quorumLab(["check", ...args], { ...options, env });
  expect(outcome.stdout + outcome.stderr).not.toContain(PASSWORD);
  return outcome;
}

/** @returns also each rule's status under its ID, and all of the output as `text` */
export async function check(endpoints: readonly string[], args: readonly string[] = [], options: RunOptions = {}) {
  const { code, stdout } = await run(
    [`--endpoints=${endpoints.join(",")}`, "--json", IGNORED, ...PATIENT, ...args],
    options,
  );
  const { findings, ...report } = JSON.parse(stdout) as LiveReport;
  return {
    ...Object.fromEntries(findings.map(({ rule, status }) => [rule, status])),
    code,
    available: report.available,
    verdict: report.verdict,
    text: stdout,
    fixOf: (rule: string): string => findings.find((finding) => finding.rule === rule)?.fix ?? "",
  };
}

export const containing = (text: string): string => expect.stringContaining(text) as string;

export async function newCluster(): Promise<ClusterProcesses> {
  const cluster = await ClusterProcesses.create();
  onTestFinished(() => cluster.end());
  return cluster;
}

export function clientOf(endpoint: string): Client {
  const client = new Client(connect(endpoint));
  onTestFinished(() => client.close());
  return client;
}

export async function enableAuth(client: Client): Promise<void> {
  await client.call(AuthService.UserAdd, { name: "root", password: PASSWORD });
  await client.call(AuthService.RoleAdd, { name: "root" });
  await client.call(AuthService.UserGrantRole, { user: "root", role: "root" });
  await client.call(AuthService.AuthEnable, {});
}

/** The commands of a fix, in order. */
export const commandsOf = (fix: string): string[] => [...fix.matchAll(/`([^`]+)`/g)].map(([, command]) => command!);

/**
 * Runs a printed command in a shell. etcd refuses changes for some seconds after members connect, so it is repeated.
 * @returns its output
 */
export async function paste({ directory }: Release, command: string): Promise<string> {
  let last = { code: 1 as number | null, stdout: "", stderr: "" };
  const env = { PATH: `${directory}:/usr/bin:/bin` };
  await eventually(async () => (last = await outcomeOf("/bin/sh", ["-c", command], { env }))).toMatchObject({
    code: 0,
  });
  return last.stdout;
}
