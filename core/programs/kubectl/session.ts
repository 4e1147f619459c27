/**
 * One kubectl invocation: its flags and streams, and its lazily loaded configuration, connection and discovery data.
 */
import { readFileSync } from "../../base/platform/permissions/fs.ts";
import { readErrorText } from "../../base/platform/errno-text.ts";
import { type ChangeName, hasChange } from "../../base/platform/kubernetes-changes/index.ts";
import { releaseIn } from "../../base/platform/kubernetes-versions.ts";
import type { FlagSet } from "../cobra/flags.ts";
import type { ProgramIo } from "../program.ts";
import { ApiClient } from "./connection/api-client.ts";
import { Discovery } from "./connection/discovery.ts";
import { klogLine } from "./connection/klog.ts";
import { type Kubeconfig, readKubeconfig } from "./connection/kubeconfig.ts";
import { type Target, targetOf } from "./connection/target.ts";
import { KubectlError, usageError } from "./failures.ts";
import { decodeYaml } from "../../base/platform/decode-yaml.ts";

export class Session {
  private made:
    | {
        readonly config: Kubeconfig;
        readonly target: Target;
        readonly client: ApiClient;
        readonly discovery: Discovery;
      }
    | undefined;

  constructor(
    readonly io: ProgramIo,
    readonly flags: FlagSet,
    /** "kubectl create namespace" */
    readonly command: string,
  ) {}

  get args(): readonly string[] {
    return this.flags.args;
  }

  /** The release of the host's kubectl package, such as "v1.36.7". */
  get release(): string {
    return releaseIn(this.io.env);
  }

  /** Whether this release of kubectl has that change. */
  has(change: ChangeName): boolean {
    return hasChange(this.release, change);
  }

  /** @param toWrite allows the --kubeconfig file not to exist yet */
  readConfig(toWrite = false): Kubeconfig {
    return readKubeconfig(this.io, this.flags.string("kubeconfig"), toWrite);
  }

  private connect(): NonNullable<typeof this.made> {
    if (this.made !== undefined) return this.made;
    const config = this.readConfig();
    const verbosity = this.flags.int("v");
    if (verbosity >= 6)
      for (const file of config.found ? config.files : [])
        this.io.stderr.write(klogLine("I", "loader.go:402", `Config loaded from file:  ${config.shownPath(file)}`));
    const target = targetOf(this.io, config, this.flags);
    const client = new ApiClient(this.io, target, verbosity, this.command);
    const discovery = new Discovery(client, (text) => this.warn(text), this.has("unknownTypeNamesGroup"));
    this.made = { config, target, client, discovery };
    return this.made;
  }

  get target(): Target {
    return this.connect().target;
  }
  get client(): ApiClient {
    return this.connect().client;
  }
  get discovery(): Discovery {
    return this.connect().discovery;
  }
  get namespace(): string {
    return this.target.namespace;
  }
  /** Whether `-n` was given. */
  get namespaceGiven(): boolean {
    return this.flags.changed("namespace");
  }

  /** How many different warnings the server has sent. */
  get warnings(): number {
    return this.made?.client.warned.size ?? 0;
  }

  /** @throws KubectlError unless the server has the client's version */
  async matchServerVersion(): Promise<void> {
    const { gitVersion } = await this.client.get<{ gitVersion: string }>("/version");
    if (gitVersion !== this.release)
      throw new KubectlError(`server version (${gitVersion}) differs from client version (${this.release})`);
  }

  print(text: string): void {
    this.io.stdout.write(text);
  }
  warn(text: string): void {
    this.io.stderr.write(text);
  }
  usage(message: string): KubectlError {
    return usageError(this.command, message);
  }

  /** Reads a file named on the command line. @param before the caller's prefix for Go's error message */
  read(path: string, before = ""): Buffer {
    try {
      return readFileSync(this.io.path(path));
    } catch (error) {
      throw new KubectlError(before + readErrorText(path, error));
    }
  }

  async readStdin(): Promise<string> {
    const parts: Buffer[] = [];
    for await (const chunk of this.io.stdin) parts.push(chunk);
    return decodeYaml(Buffer.concat(parts));
  }

  close(): void {
    this.made?.client.close();
  }
}
