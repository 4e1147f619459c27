/** kubeadm's interface to its host: files, commands, name, address and timers. */
import { goErrnoText } from "../../base/platform/errno-text.ts";
import { posix } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { VERSION_VARIABLE } from "../../base/platform/etcd-versions.ts";
import { kubernetesMinor, releaseIn } from "../../base/platform/kubernetes-versions.ts";
import {
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "../../base/platform/permissions/fs.ts";
import type { ProgramIo } from "../program.ts";
import type { Plan } from "./configuration.ts";
import { hostTime } from "../host-time.ts";
import { decodeYaml } from "../../base/platform/decode-yaml.ts";

/** A fatal error, with kubeadm's message. */
export class KubeadmError extends Error {
  override readonly name = "KubeadmError";
  readonly code = "kubeadm.failed";
}

const POLL_MS = 250;
/** kubeadm waits silently for minutes. After this time, the lab prints once what it is waiting for. */
const HINT_MS = 15_000;

export class KubeadmHost {
  /** this kubeadm's version */
  readonly version: string;
  /** the part of every plan that comes from the host's packages */
  readonly releases: Pick<Plan, "kubeadm" | "etcd">;
  readonly hostname: string;
  readonly address: string;
  /** in a dry run, the directory that replaces /etc/kubernetes and /var/lib/kubelet */
  dryDirectory: string | undefined;

  constructor(readonly io: ProgramIo) {
    this.version = releaseIn(io.env);
    this.releases = { kubeadm: this.version, etcd: io.env[VERSION_VARIABLE] || undefined };
    const named = ["/proc/sys/kernel/hostname", "/etc/hostname"].find((file) => this.has(file));
    this.hostname = (named === undefined ? "localhost" : this.read(named).trim()).toLowerCase();
    this.address = io.addressBook.resolve({ host: "127.0.0.1", port: 0 }).host;
  }

  /** The host's wall-clock time, in ms since 1970. */
  readonly now = (): number => hostTime(this.io);

  get isDry(): boolean {
    return this.dryDirectory !== undefined;
  }

  beginDryRun(command: string): void {
    this.dryDirectory = `/etc/kubernetes/tmp/kubeadm-${command}-dryrun${String(Math.random()).slice(2, 11)}`;
  }

  /** Where a file of the cluster is written in this run. */
  placed(path: string): string {
    if (this.dryDirectory === undefined) return path;
    const usual = /^\/(etc\/kubernetes(\/pki|\/manifests)?|var\/lib\/kubelet)(?=\/|$)/;
    return usual.test(path)
      ? path.replace(usual, this.dryDirectory)
      : posix.join(this.dryDirectory, posix.resolve(this.io.cwd, path));
  }

  /** The real path from which a file is read: in a dry run, what this run has written comes first. */
  located(path: string): string {
    const placed = this.io.path(this.placed(path));
    return existsSync(placed) ? placed : this.io.path(path);
  }

  say(line: string): void {
    this.io.stdout.write(`${line}\n`);
  }

  warn(line: string): void {
    this.io.stderr.write(`${line}\n`);
  }

  /** Reports a form that this release has removed, and that the lab still accepts. */
  noteRemoved(form: string, advice: string): void {
    this.warn(`lab: real kubeadm 1.${kubernetesMinor(this.version)} refuses ${form}; ${advice}`);
  }

  has(path: string): boolean {
    return existsSync(this.located(path));
  }

  /** @throws the system's error */
  read(path: string): string {
    return decodeYaml(this.readBytes(path));
  }

  /** @throws the system's error */
  readBytes(path: string): Buffer {
    return readFileSync(this.located(path));
  }

  write(path: string, text: string, mode = 0o644): void {
    this.makeDirectory(posix.dirname(path));
    writeFileSync(this.io.path(this.placed(path)), text, { mode });
  }

  makeDirectory(path: string, mode = 0o755): void {
    mkdirSync(this.io.path(this.placed(path)), { recursive: true, mode });
  }

  /** Empty if the directory does not exist. */
  entries(directory: string): string[] {
    return existsSync(this.io.path(directory)) ? readdirSync(this.io.path(directory)) : [];
  }

  remove(path: string): void {
    if (!this.isDry) rmSync(this.io.path(path), { recursive: true, force: true });
  }

  /** @returns the command's output; undefined if it failed */
  async run(...argv: readonly string[]): Promise<string | undefined> {
    let out = "";
    const streams = {
      stdout: { isTerminal: false, write: (data: Buffer | string) => void (out += data.toString()) },
      stderr: { isTerminal: false, write: () => undefined },
    };
    return (await this.io.spawn?.(argv, {}, streams)) === 0 ? out : undefined;
  }

  /** Prompts the user. @throws KubeadmError unless the answer is yes */
  async confirm(question: string, refusal: string): Promise<void> {
    this.io.stdout.write(`${question} [y/N]: `);
    let answer = "";
    for await (const chunk of this.io.stdin) if ((answer += chunk.toString()).includes("\n")) break;
    if (!/^y(es)?$/i.test(answer.split("\n")[0]!.trim())) throw new KubeadmError(refusal);
  }

  /** Retries until the attempt succeeds. @throws the last error on timeout */
  async until<T>(timeoutMs: number, attempt: () => Promise<T>): Promise<T> {
    const began = performance.now();
    let hinted = false;
    for (;;) {
      try {
        return await attempt();
      } catch (error) {
        const waited = performance.now() - began;
        if (waited >= timeoutMs) throw error;
        if (waited > HINT_MS && !hinted)
          this.warn(
            `lab: kubeadm retries for up to ${Math.round(timeoutMs / 1000)} s; press Ctrl-C to cancel. Last error: ${(error as Error).message}`,
          );
        hinted ||= waited > HINT_MS;
      }
      await pause(POLL_MS, undefined, { signal: this.io.signal });
    }
  }
}

/** Prefixes an error's message, like Go's errors.Wrap. */
export async function wrapped<T>(words: string, work: Promise<T>): Promise<T> {
  try {
    return await work;
  } catch (error) {
    if (!isFailure(error)) throw error;
    throw new KubeadmError(`${words}: ${failureText(error)}`, { cause: error });
  }
}

/** Whether this is an expected error to show to the user, and not a bug. */
export const isFailure = (error: unknown): error is Error =>
  error instanceof Error && "code" in error && error.name !== "AbortError";

export function failureText(error: NodeJS.ErrnoException): string {
  const words = error.path === undefined ? undefined : goErrnoText(error);
  return words === undefined ? error.message : `open ${error.path}: ${words}`;
}
