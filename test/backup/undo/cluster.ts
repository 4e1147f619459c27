/** A real control plane for the tests of `backup undo`, with a cheap client and with copies of its data directory. */
import { once } from "node:events";
import type { IncomingMessage, ServerResponse } from "node:http";
import { Agent, request } from "node:https";
import { dirname } from "node:path";
import { text } from "node:stream/consumers";
import { quote } from "../../../core/base/text/shell-quote.ts";
import { type RunResult, runUntilExit } from "../../peers/harness/run.ts";
import { QUORUM_LAB } from "../../shell/quorum-lab.ts";
import { RealCluster } from "../real-cluster.ts";

const TYPES = {
  merge: "application/merge-patch+json",
  strategic: "application/strategic-merge-patch+json",
  json: "application/json-patch+json",
  apply: "application/apply-patch+yaml",
};

export type PatchType = keyof typeof TYPES;

export class UndoCluster extends RealCluster {
  private readonly agent = new Agent({
    ...this.servers.issue("admin", ["system:masters"], [], "client"),
    ca: this.servers.ca,
    keepAlive: true,
  });

  /** @param method or the type of a patch */
  async send(method: "GET" | "POST" | "DELETE" | PatchType, path: string, body?: unknown) {
    const json = body === undefined ? "" : JSON.stringify(body);
    const type = TYPES[method as PatchType] as string | undefined;
    const headers = {
      "content-type": type ?? "application/json",
      "content-length": Buffer.byteLength(json),
      "user-agent": "person",
    };
    const sent = request(`${this.url}${path}`, { agent: this.agent, method: type ? "PATCH" : method, headers }).end(
      json,
    );
    const [response] = (await once(sent, "response")) as [IncomingMessage];
    const answer = await text(response);
    return { ok: response.statusCode! < 300, body: answer.startsWith("{") ? JSON.parse(answer) : { message: answer } };
  }

  /** Answers a request as a proxy does, with the administrator's certificate. */
  forward(incoming: IncomingMessage, path: string, response: ServerResponse): void {
    const { method, headers } = incoming;
    const options = { agent: this.agent, method, headers: { ...headers, host: new URL(this.url).host } };
    incoming.pipe(
      request(`${this.url}${path}`, options, (answer) =>
        answer.pipe(response.writeHead(answer.statusCode!, answer.headers)),
      ),
    );
  }

  /** etcd's revision. */
  async revision(): Promise<number> {
    return Number(
      (await this.send("GET", "/api/v1/namespaces/default/limitranges?limit=1")).body.metadata.resourceVersion,
    );
  }

  /** As the guide does it, while etcd runs. */
  async copy(name = "etcd-copy"): Promise<void> {
    await this.shell(`rm -rf ${name} && cp -a ${quote(this.member.dataDir)} ${name}`);
  }

  /** Runs a script with sh, whatever its exit code. `quorum-lab` is the built program. */
  sh(script: string): Promise<RunResult> {
    const { environment: env } = this;
    const PATH = `${env["PATH"]}:${dirname(QUORUM_LAB)}`;
    return runUntilExit("sh", ["-c", script], { cwd: this.directory, env: { ...env, PATH } });
  }

  /** @param args of `backup COMMAND etcd-copy`, for a shell */
  backup(command: string, args: string): Promise<RunResult> {
    return this.sh(`quorum-lab backup ${command} etcd-copy --encryption-config encryption.json ${args}`);
  }

  override async close(): Promise<void> {
    this.agent.destroy();
    await super.close();
  }

  protected override controllerFlags(): string[] {
    return [...super.controllerFlags(), "--pvclaimbinder-sync-period=2s"];
  }
}

/** The commands under a heading of a plan or an export. */
export function commandsUnder(heading: string, { stderr }: RunResult): string {
  const [, after = ""] = stderr.split(new RegExp(`^${heading}.*\\n`, "m"));
  return /^(?: {2}.*\n)*/.exec(after)![0];
}
