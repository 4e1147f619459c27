/** Runs a test file on three real kubeadm hosts. */
import { type ChildProcessWithoutNullStreams, execFile, execFileSync, spawn } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { afterAll, beforeAll, describe, vi } from "vitest";
import { leaveToNightly } from "../nightly.ts";

const SCRIPT = fileURLToPath(new URL("hosts/real-hosts", import.meta.url));
/** The kubelet waits up to five minutes before it restarts a container that keeps failing. */
const PATIENCE = { timeout: 600_000, interval: 2000 };
const START_LIMIT_MS = 1_800_000;

export const HOSTS: readonly string[] = ["cp1", "cp2", "cp3"];

export interface Result {
  readonly status: number;
  readonly stdout: string;
  readonly stderr: string;
}

function script(...args: string[]): Promise<Result> {
  return new Promise((resolve) => {
    const child = execFile(SCRIPT, args, { maxBuffer: Infinity }, (error, stdout, stderr) =>
      resolve({ status: error === null ? 0 : typeof error.code === "number" ? error.code : 1, stdout, stderr }),
    );
    child.stdin?.end();
  });
}

function outputOf({ status, stdout, stderr }: Result, what: string): string {
  if (status !== 0) throw new Error(`${what} exited with ${status}:\n${stdout}${stderr}`);
  return stdout;
}

/** A host is one of `HOSTS`, or "workstation". */
export class RealHosts {
  /** Known when the tests run, but not yet when they are collected. */
  directory = "";

  get workstationHome(): string {
    return join(this.directory, "workstation");
  }

  address(host: string): string {
    return `10.77.0.1${HOSTS.indexOf(host) + 1}`;
  }

  /** The command line that runs a command on the host. The command follows it, as one word or several. */
  commandPrefix(host: string): string[] {
    return [SCRIPT, "on", this.directory, host];
  }

  attempt(host: string, command: string): Promise<Result> {
    return script("on", this.directory, host, command);
  }

  /** @returns the standard output @throws unless the command succeeds */
  async run(host: string, command: string): Promise<string> {
    return outputOf(await this.attempt(host, command), `On ${host}, ${command}`);
  }

  /** Repeats the command until it succeeds. */
  until(host: string, command: string): Promise<string> {
    return vi.waitFor(() => this.run(host, command), PATIENCE);
  }

  spawnShell(host: string): ChildProcessWithoutNullStreams {
    return spawn(SCRIPT, ["on", this.directory, host, "bash --norc"]);
  }

  async reboot(host: string): Promise<void> {
    const BOOT_ID = "/proc/sys/kernel/random/boot_id";
    const before = (await this.run(host, `cat ${BOOT_ID}`)).trim();
    // The connection may end before the command does.
    await this.attempt(host, "systemctl reboot");
    await this.until(host, `! grep -q ${before} ${BOOT_ID}`);
  }

  /** An API server is ready only if its own member answers with a quorum. */
  async waitUntilHealthy(): Promise<void> {
    for (const host of HOSTS) await this.until(host, `kubectl -s https://${this.address(host)}:6443 get --raw /readyz`);
    await this.until("workstation", `kubectl wait --for=condition=Ready node ${HOSTS.join(" ")}`);
  }
}

/** REAL_HOSTS=new makes a cluster for these tests, and REAL_HOSTS=DIR uses a running cluster. */
export function describeOnRealHosts(title: string, defineTests: (hosts: RealHosts) => void): void {
  const choice = process.env["REAL_HOSTS"];
  if (choice === undefined) return leaveToNightly("real-hosts", title);
  const lacking = execFileSync(SCRIPT, ["requirements"], { encoding: "utf8" }).trim();
  if (lacking !== "") return leaveToNightly("real-hosts", `${title} (${lacking})`);

  describe(title, () => {
    const hosts = new RealHosts();
    beforeAll(async () => {
      // Not in TMPDIR, which can be in memory: the hosts' images take 3 GB.
      hosts.directory = choice === "new" ? mkdtempSync("/var/tmp/real-hosts-") : choice;
      if (choice === "new") outputOf(await script("up", hosts.directory, String(process.pid)), "real-hosts up");
    }, START_LIMIT_MS);
    afterAll(async () => {
      if (choice !== "new") return;
      outputOf(await script("down", hosts.directory), "real-hosts down");
      rmSync(hosts.directory, { recursive: true });
    });
    defineTests(hosts);
  });
}
