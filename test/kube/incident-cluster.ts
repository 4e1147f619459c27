/** One API server with two etcd members, the second for Events, whose processes a test stops and replaces. */
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import type { IncomingMessage } from "node:http";
import { request } from "node:https";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { expect, vi } from "vitest";
import { plainAddressBook } from "../../core/base/platform/address-book.ts";
import { newPrivateKey } from "../../core/base/tls/certificate-authority.ts";
import { type Channel, Client, connectWaitForReady } from "../../core/etcd/client/index.ts";
import { listAt, textAt } from "../../core/kubernetes/server/objects/kube-object.ts";
import { freePorts } from "../peers/harness/ports.ts";
import { run } from "../peers/harness/run.ts";
import { Servers } from "./servers.ts";

export const EVENTUALLY = { timeout: 90_000, interval: 200 };
export const ENCRYPTION = JSON.stringify({
  apiVersion: "apiserver.config.k8s.io/v1",
  kind: "EncryptionConfiguration",
  resources: [
    { resources: ["podtemplates"], providers: [{ aescbc: { keys: [{ name: "a", secret: "A".repeat(32) }] } }] },
  ],
});

type Credentials = { readonly cert: string; readonly key: string } | { readonly token: string };
type Member = "main" | "events";

export class IncidentCluster {
  /** the standard error of all processes */
  log = "";
  servers!: Servers;
  private admin!: Credentials;
  private ports!: Readonly<Record<Member, readonly number[]> & { api: number }>;
  private channel!: Channel;
  private readonly running = new Map<Member | "api", ChildProcess>();

  /** @param programs returns the path of kube-apiserver, etcd, etcdctl or etcdutl */
  constructor(private readonly programs: (name: string) => string) {}

  async start(): Promise<void> {
    const servers = (this.servers = new Servers());
    const [api, ...rest] = await freePorts(5);
    this.ports = { api: api!, main: rest.slice(0, 2), events: rest.slice(2) };
    const pair = (this.admin = servers.issue("admin", ["system:masters"], [], "client"));
    const kubeconfig = {
      clusters: [{ name: "lab", cluster: { server: `https://127.0.0.1:${api}`, "certificate-authority": "ca.crt" } }],
      users: [{ name: "admin", user: { "client-certificate": "admin.crt", "client-key": "admin.key" } }],
      contexts: [{ name: "lab", context: { cluster: "lab", user: "admin" } }],
      "current-context": "lab",
    };
    const files = {
      "sa.key": newPrivateKey().pem,
      "admin.crt": pair.cert,
      "admin.key": pair.key,
      "encryption.json": ENCRYPTION,
      config: JSON.stringify(kubeconfig),
    };
    for (const [name, content] of Object.entries(files)) writeFileSync(join(servers.directory, name), content);
    this.startMember("main");
    this.startMember("events");
    this.channel = connectWaitForReady([this.url("main")], { addressBook: plainAddressBook, dialTimeoutMs: 60_000 });
    await this.startApiserver("/readyz", "--encryption-provider-config-automatic-reload");
  }

  async close(): Promise<void> {
    this.channel.close();
    await this.kill("api");
    await this.servers.close();
  }

  spawn(file: string, args: readonly string[]): ChildProcess {
    const child = spawn(file, args, { cwd: this.servers.directory, stdio: ["ignore", "ignore", "pipe"] });
    child.stderr.setEncoding("utf8").on("data", (part: string) => (this.log += part));
    this.servers.keep(child);
    return child;
  }

  async kill(name: Member | "api"): Promise<void> {
    const child = this.running.get(name);
    if (child === undefined || !child.kill("SIGKILL")) return;
    this.running.delete(name);
    await once(child, "exit");
  }

  startMember(member: Member, dataDir: string = member): void {
    const args = [
      `--data-dir=${dataDir}`,
      `--listen-client-urls=${this.url(member)}`,
      `--advertise-client-urls=${this.url(member)}`,
      `--listen-peer-urls=http://127.0.0.1:${this.ports[member][1]!}`,
    ];
    this.running.set(member, this.spawn(this.programs("etcd"), args));
  }

  /** @param until the path that must succeed */
  async startApiserver(until = "/readyz", ...flags: string[]): Promise<void> {
    const args = [
      `--etcd-servers=${this.url("main")}`,
      `--etcd-servers-overrides=/events#${this.url("events")},batch/cronjobs#${this.url("events")}`,
      ...this.servers.secure(this.ports.api),
      // by default, kube-apiserver needs a default route to choose an address
      "--advertise-address=127.0.0.1",
      "--endpoint-reconciler-type=none",
      "--authorization-mode=RBAC",
      "--encryption-provider-config=encryption.json",
      "--event-ttl=90m",
      "--profiling=false",
      "--service-account-issuer=https://kubernetes",
      "--service-account-key-file=sa.key",
      "--service-account-signing-key-file=sa.key",
      ...flags,
    ];
    this.running.set("api", this.spawn(this.programs("kube-apiserver"), args));
    await vi.waitFor(async () => expect(await this.code(until)).toBe(200), EVENTUALLY);
  }

  async saveSnapshot(): Promise<void> {
    await this.tool("etcdctl", `--endpoints=${this.url("main")}`, "snapshot", "save", "backup.db");
  }

  /** Replaces the main member's data, while the API server runs. */
  async restoreSnapshot(dataDir: string, ...flags: string[]): Promise<void> {
    await this.tool("etcdutl", "snapshot", "restore", "backup.db", `--data-dir=${dataDir}`, ...flags);
    await this.kill("main");
    this.startMember("main", dataDir);
  }

  /** Resolves when the response begins. */
  async open(method: string, path: string, body?: object, as = this.admin): Promise<IncomingMessage> {
    const headers = {
      "content-type": method === "PATCH" ? "application/merge-patch+json" : "application/json",
      ...("token" in as && { authorization: `Bearer ${as.token}` }),
    };
    const { ca } = this.servers;
    const sent = request({ host: "127.0.0.1", port: this.ports.api, method, path, headers, ca, agent: false, ...as });
    return ((await once(sent.end(JSON.stringify(body)), "response")) as [IncomingMessage])[0];
  }

  readonly call = async (
    ...args: Parameters<IncidentCluster["open"]>
  ): Promise<{ readonly code: number; readonly text: string }> => {
    const response = await this.open(...args);
    return { code: response.statusCode ?? 0, text: await text(response) };
  };

  readonly json = async (method: string, path: string, body?: object): Promise<unknown> =>
    JSON.parse((await this.call(method, path, body)).text);

  readonly code = async (path: string): Promise<number> => (await this.call("GET", path)).code;

  readonly page = async (path: string): Promise<string> => (await this.call("GET", path)).text;

  readonly create = async (path: string, name: string, more: object = {}): Promise<void> =>
    expect(await this.call("POST", path, { metadata: { name }, ...more })).toMatchObject({ code: 201 });

  /** @param query by default, that of kubectl */
  readonly names = async (path: string, query = "limit=500"): Promise<string[]> =>
    listAt(await this.json("GET", `${path}?${query}`), "items").map((one) => textAt(one, "metadata.name"));

  /** Writes directly to the main member. */
  readonly put = (key: string, value: string): Promise<unknown> =>
    new Client(this.channel).put({ key: Buffer.from(key), value: Buffer.from(value) });

  readonly remove = (key: string): Promise<unknown> => new Client(this.channel).deleteRange({ key: Buffer.from(key) });

  private url(member: Member): string {
    return `http://127.0.0.1:${this.ports[member][0]!}`;
  }

  private tool(name: string, ...args: string[]): Promise<unknown> {
    return run(this.programs(name), args, { cwd: this.servers.directory });
  }
}
