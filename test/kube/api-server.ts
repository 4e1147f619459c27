/** Starts our API server on one of our members, for tests with a real kubectl. */
import { execFileSync, spawn } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { Readable } from "node:stream";
import { setTimeout as pause } from "node:timers/promises";
import { kubectl as ownKubectl } from "../../core/programs/kubectl/index.ts";
import type { ProgramOutput } from "../../core/programs/program.ts";
import { plainAddressBook } from "../../core/base/platform/address-book.ts";
import { freePorts } from "../peers/harness/ports.ts";
import type { RealKubectl } from "./real-kubectl.ts";
import { ownProgram, Servers } from "./servers.ts";
import { outcomeOf, run } from "../peers/harness/run.ts";

export interface KubectlResult {
  readonly stdout: string;
  readonly stderr: string;
  readonly code: number;
}

export class ApiServer {
  private readonly servers = new Servers();
  readonly directory = this.servers.directory;
  private etcdPort = 0;

  /** @param kubectl if absent, only `own` can be used */
  constructor(private readonly kubectl: Pick<RealKubectl, "program"> = { program: "" }) {}

  /** Starts with the lab's own controllers, and waits until the node is ready. */
  async start(): Promise<void> {
    await this.serve("--quorum-lab-node", "m1");
    while (!(await this.run("get", "node", "m1").catch(String)).includes(" Ready ")) await pause(300);
  }

  /** Starts the server, and waits until it responds. */
  async serve(...flags: string[]): Promise<void> {
    const [etcd, peer, api] = (await freePorts(3)) as [number, number, number];
    this.etcdPort = etcd;
    const { directory, servers } = this;
    const data = (text: string): string => Buffer.from(text).toString("base64");
    const user = (name: string, group: string): object => {
      const { cert, key } = servers.issue(name, [group], [], "client");
      return { name, user: { "client-certificate-data": data(cert), "client-key-data": data(key) } };
    };
    writeFileSync(
      join(directory, "config"),
      JSON.stringify({
        apiVersion: "v1",
        kind: "Config",
        clusters: [
          {
            name: "lab",
            cluster: { server: `https://127.0.0.1:${api}`, "certificate-authority-data": data(servers.ca) },
          },
        ],
        users: [user("admin", "system:masters"), user("jane", "devs")],
        contexts: ["admin", "jane"].map((name) => ({ name, context: { cluster: "lab", user: name } })),
        "current-context": "admin",
      }),
    );
    const url = servers.member(etcd, peer);
    servers.run(ownProgram("kube-apiserver"), [
      "--etcd-servers",
      url,
      ...servers.secure(api),
      "--authorization-mode",
      "Node,RBAC",
      "--service-cluster-ip-range",
      "10.96.0.0/16",
      ...flags,
    ]);
    while ((await this.own(["get", "--raw", "/readyz"])).stdout !== "ok") await pause(300);
  }

  /**
   * Starts the server without its own controllers. The upstream scheduler waits until it can list the kinds of dynamic
   * resource allocation. The lab does not have those kinds, so they are defined as custom resources.
   */
  async serveUpstreamControllers(): Promise<void> {
    await this.serve("--quorum-lab-controllers=false");
    const { stderr, code } = await this.own(["create", "-f", join(import.meta.dirname, "device-kinds.yaml")]);
    if (code !== 0) throw new Error(stderr);
  }

  /** Runs a control-plane component against this cluster, with the administrator's kubeconfig. */
  employ(program: string, ...args: string[]): void {
    this.servers.run(program, [
      "--kubeconfig",
      "config",
      "--authentication-kubeconfig",
      "config",
      "--authorization-kubeconfig",
      "config",
      "--bind-address",
      "127.0.0.1",
      ...args,
    ]);
  }

  /** Keeps their files. */
  stopServers(): Promise<void> {
    return this.servers.stop();
  }

  close(): Promise<void> {
    return this.servers.close();
  }

  readonly run = async (...args: string[]): Promise<string> => {
    // an editor that needs no terminal
    const { stdout } = await run(this.kubectl.program, args, {
      env: {
        ...process.env,
        KUBECONFIG: join(this.directory, "config"),
        HOME: this.directory,
        KUBE_EDITOR: "sed -i s/blue/green/",
      },
    });
    return stdout;
  };

  /** Runs a command that must fail, and returns its error output. */
  readonly refused = (...args: string[]): Promise<string> =>
    this.run(...args).then(
      (text) => Promise.reject(new Error(`was not refused: ${text}`)),
      (error: { stderr?: string }) => error.stderr ?? "",
    );

  /** Runs a command that does not exit by itself. @returns a function that returns the output so far */
  readonly follow = (...args: string[]): (() => string) => {
    const child = spawn(this.kubectl.program, args, {
      env: { ...process.env, KUBECONFIG: join(this.directory, "config"), HOME: this.directory },
      stdio: ["ignore", "pipe", "inherit"],
    });
    this.servers.keep(child);
    let text = "";
    child.stdout.setEncoding("utf8").on("data", (part: string) => (text += part));
    return () => text;
  };

  readonly etcdctl = (...args: string[]): Buffer =>
    execFileSync(ownProgram("etcdctl"), ["--endpoints", `127.0.0.1:${this.etcdPort}`, ...args]);

  /** The revision of etcd, which every write increases. */
  async revision(): Promise<string> {
    const reply = await fetch(`http://127.0.0.1:${this.etcdPort}/v3/kv/range`, {
      method: "POST",
      body: '{"key":"AA=="}',
    });
    return ((await reply.json()) as { header: { revision: string } }).header.revision;
  }

  /** The real kubectl's output, whether it succeeds or fails. */
  readonly real = async (argv: readonly string[]): Promise<KubectlResult> => {
    const { directory } = this;
    const ended = await outcomeOf(this.kubectl.program, argv, {
      cwd: directory,
      env: { ...process.env, KUBECONFIG: join(directory, "config"), HOME: directory },
    });
    // some kubectl builds run behind a dispatcher, which parses the command line first and words two errors differently
    const stderr = ended.stderr
      .replace(/^Error: unknown (command|flag)/, "error: unknown $1")
      .replace(/^E.*"command failed" err=(.*)/, (_, why: string) => `error: ${JSON.parse(why) as string}`);
    return { stdout: ended.stdout, stderr, code: ended.code ?? -1 };
  };

  /** @param until interrupts the command once its output matches */
  readonly own = async (argv: readonly string[], until?: RegExp, env: object = {}): Promise<KubectlResult> => {
    const { directory } = this;
    const interrupt = new AbortController();
    const output = { stdout: "", stderr: "" };
    const into = (name: "stdout" | "stderr"): ProgramOutput => ({
      isTerminal: false,
      write: (data) => {
        output[name] += data.toString();
        if (until?.test(output.stdout) === true) interrupt.abort();
      },
    });
    const code = await ownKubectl({
      argv,
      env: { KUBECONFIG: join(directory, "config"), HOME: directory, ...env },
      cwd: directory,
      stdin: Readable.from([]),
      stdinIsTerminal: false,
      stdout: into("stdout"),
      stderr: into("stderr"),
      path: (name) => resolve(directory, name),
      addressBook: plainAddressBook,
      signal: interrupt.signal,
    });
    return { ...output, code };
  };

  /** The output of the real kubectl and of ours, without ages and other volatile values. */
  readonly both = async (argv: string[]): Promise<[real: string, own: string]> => [
    withoutTimes(await this.real(argv)),
    withoutTimes(await this.own(argv)),
  ];
}

export function withoutTimes({ stdout, stderr }: KubectlResult): string {
  const steady = stdout
    .replace(/ +\d+(s|m\d*s?)( +|(?=\n))/g, " AGE ")
    .replace(/^\d+(s|m\d*s?) /gm, "AGE ")
    .replace(/AGE +/g, "AGE ")
    // The header of a description's events is as wide as the longest age.
    .replace(/( Age| -{4}) +(?=From |-{4} )/g, "$1 ")
    .replace(/"?(renewTime|lastHeartbeatTime|resourceVersion|time|Renew ?Time|Resource Version)"?: .*/g, "$1");
  return steady + stderr;
}
