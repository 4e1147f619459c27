/**
 * Runs the upstream kube-apiserver and ours side by side, each with its own key prefix on our members: one member for
 * most resources, and another for the rest.
 */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import type { IncomingMessage } from "node:http";
import { Agent, request } from "node:https";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { setTimeout as pause } from "node:timers/promises";
import type { ApiserverMessage, RequestFact } from "../../core/base/probe/apiserver-channel.ts";
import { Client, connect } from "../../core/etcd/client/index.ts";
import { newPrivateKey } from "../../core/base/tls/certificate-authority.ts";
import { freePorts } from "../peers/harness/ports.ts";
import type { ApiRequest } from "./requests/api-request.ts";
import { ownProgram, Servers } from "./servers.ts";

export interface Answer {
  readonly status: number;
  readonly warnings: readonly string[];
  readonly body: unknown;
}

/** For --etcd-servers-overrides: a resource, a whole group, and three that the flag does not move. */
const OVERRIDDEN = [
  "/events",
  "batch/*",
  "apiextensions.k8s.io/customresourcedefinitions",
  "apiregistration.k8s.io/apiservices",
  "stable.example.com/crontabs",
];

/** Only the requests of the tests of stages, so that the logs stay short. */
const AUDIT_POLICY = {
  apiVersion: "audit.k8s.io/v1",
  kind: "Policy",
  omitStages: ["RequestReceived"],
  rules: [
    { level: "Metadata", namespaces: ["staged", "staged-ending", "staged-missing"] },
    { level: "Metadata", verbs: ["delete"], resources: [{ group: "", resources: ["namespaces"] }] },
  ],
};

interface AuditEvent {
  readonly stage: string;
  readonly user: { readonly username?: string };
  readonly objectRef: { readonly name?: string };
  readonly annotations?: Readonly<Record<string, string>>;
}

export type Audited = Readonly<Record<"stage" | "user" | "name" | "decision" | "reason", string | undefined>>;

/** "own" is Kubernetes' own server. */
type Which = "own" | "ours";

export class BothApiServers {
  readonly servers = new Servers();
  private ports: readonly [own: number, ours: number] = [0, 0];
  private aside = "";
  private agent: Agent | undefined;
  /** for each request that waits for its trace, by its Kubectl-Session header */
  private readonly tracers = new Map<string, (trace: RequestFact) => void>();

  constructor(private readonly kubernetesOwn: string) {}

  async start(): Promise<void> {
    const { servers } = this;
    const [etcd, peer, otherEtcd, otherPeer, own, ours] = (await freePorts(6)) as [
      number,
      number,
      number,
      number,
      number,
      number,
    ];
    this.ports = [own, ours];
    this.agent = new Agent({
      keepAlive: true,
      ca: servers.ca,
      ...servers.issue("kubernetes-admin", ["system:masters"], [], "client"),
    });
    writeFileSync(join(servers.directory, "sa.key"), newPrivateKey().pem);
    writeFileSync(join(servers.directory, "audit.json"), JSON.stringify(AUDIT_POLICY));
    const url = servers.member(etcd, peer);
    this.aside = servers.member(otherEtcd, otherPeer);
    const flags = (name: string, port: number): string[] => [
      ...["--etcd-servers", url, "--etcd-prefix", `/${name}`, ...servers.secure(port)],
      ...["--audit-policy-file", "audit.json", "--audit-log-path", `${name}.log`],
      `--etcd-servers-overrides=${OVERRIDDEN.map((resource) => `${resource}#${this.aside};${this.aside}`).join(",")}`,
      ...[
        "--service-account-issuer",
        "https://kubernetes.default.svc",
        "--service-account-key-file",
        "sa.key",
        "--service-account-signing-key-file",
        "sa.key",
        "--service-cluster-ip-range",
        "10.96.0.0/16",
        "--service-node-port-range",
        "30000-31999",
        "--authorization-mode",
        "Node,RBAC",
        "--allow-privileged",
      ],
    ];
    servers.run(this.kubernetesOwn, [
      ...flags("own", own),
      // without an address, it fails to start on a computer that has no default route
      "--advertise-address=127.0.0.1",
      "--endpoint-reconciler-type=none",
    ]);
    // with the channel on which a lab receives the traces
    const child = spawn(ownProgram("kube-apiserver"), [...flags("ours", ours), "--quorum-lab-controllers=false"], {
      cwd: servers.directory,
      stdio: ["ignore", "ignore", "ignore", "ipc"],
    });
    servers.keep(child);
    child.on("message", (message: ApiserverMessage) => {
      for (const record of message.type === "records" ? message.records : [])
        if (record.kind === "request") this.tracers.get(record.session)?.(record);
    });
    for (const which of ["own", "ours"] as const)
      while ((await this.ask(which, { method: "GET", path: "/readyz" }).catch(() => undefined))?.status !== 200)
        await pause(200);
  }

  async close(): Promise<void> {
    this.agent?.destroy();
    await this.servers.close();
  }

  async both(question: ApiRequest): Promise<[own: Answer, ours: Answer]> {
    const answer = async (which: Which): Promise<Answer> => {
      const { auditId: _, ...rest } = await this.ask(which, question);
      return rest;
    };
    return Promise.all([answer("own"), answer("ours")]);
  }

  /** Our server's trace of a request, with the body and the audit ID of its response. */
  async traced(question: ApiRequest): Promise<RequestFact & { readonly body: unknown; readonly auditId: string }> {
    const session = `traced-${this.tracers.size}`;
    const trace = new Promise<RequestFact>((resolve) => this.tracers.set(session, resolve));
    const headers = { ...question.headers, "kubectl-session": session };
    const { body, auditId } = await this.ask("ours", { ...question, headers });
    return { ...(await trace), body, auditId };
  }

  /** The main fields of a request in a server's audit log; undefined until the request is logged. */
  audited(which: Which, auditId: string): Audited | undefined {
    const lines = readFileSync(join(this.servers.directory, `${which}.log`), "utf8").split("\n");
    const line = lines.slice(0, -1).find((event) => event.includes(auditId));
    if (line === undefined) return undefined;
    const { stage, user, objectRef, annotations = {} } = JSON.parse(line) as AuditEvent;
    const [decision, reason] = ["decision", "reason"].map((name) => annotations[`authorization.k8s.io/${name}`]);
    return { stage, user: user.username, name: objectRef.name, decision, reason };
  }

  /** The resources that each server has stored in the second member. */
  async keptAside(): Promise<[own: string[], ours: string[]]> {
    const channel = connect(this.aside);
    const { kvs } = await new Client(channel)
      .range({ key: Buffer.from("/"), rangeEnd: Buffer.from("0"), keysOnly: true })
      .finally(() => channel.close());
    const paths = kvs.map(({ key }) => key.toString().split("/"));
    const of = (prefix: string): string[] => [
      ...new Set(paths.filter((path) => path[1] === prefix).map((path) => path[2]!)),
    ];
    return [of("own"), of("ours")];
  }

  /** The raw responses for a client with this User-Agent. */
  texts(path: string, program: string): Promise<string[]> {
    const headers = { "user-agent": program };
    return Promise.all(
      this.ports.map(async (port) => {
        const [response] = (await once(
          request({ host: "127.0.0.1", port, path, headers, agent: this.agent }).end(),
          "response",
        )) as [IncomingMessage];
        return text(response);
      }),
    );
  }

  async ask(which: Which, question: ApiRequest): Promise<Answer & { readonly auditId: string }> {
    const { method, path, body, type, accept, anonymous = false } = question;
    const port = this.ports[which === "own" ? 0 : 1];
    const sent = body === undefined ? undefined : typeof body === "string" ? body : JSON.stringify(body);
    const headers = {
      ...question.headers,
      accept: accept ?? "application/json",
      ...(sent !== undefined && {
        "content-type": type ?? "application/json",
        "content-length": Buffer.byteLength(sent),
      }),
    };
    const agent = anonymous ? new Agent({ ca: this.servers.ca }) : this.agent;
    const asked = request({ host: "127.0.0.1", port, path, method, headers, agent });
    asked.end(sent);
    const [response] = (await once(asked, "response")) as [IncomingMessage];
    const answer = await text(response);
    const warning = response.headers["warning"];
    return {
      status: response.statusCode ?? 0,
      auditId: String(response.headers["audit-id"]),
      // Only our server says which kinds and fields it does not act on; lab-notices.test.ts has those warnings.
      warnings: [warning ?? []].flat().flatMap(withoutLabNotices),
      body: response.headers["content-type"]?.startsWith("application/json") === true ? read(answer) : answer,
    };
  }
}

/** Node joins the values of a repeated header. */
function withoutLabNotices(header: string): string[] {
  const kept = header.split(/, (?=299 - ")/).filter((warning) => !warning.startsWith('299 - "lab: '));
  return kept.length === 0 ? [] : [kept.join(", ")];
}

/** One document, or the events of a watch, each on its line. */
function read(answer: string): unknown {
  if (answer === "") return [];
  return answer.includes("}\n{")
    ? answer
        .trimEnd()
        .split("\n")
        .map((line) => JSON.parse(line) as unknown)
    : (JSON.parse(answer) as unknown);
}
