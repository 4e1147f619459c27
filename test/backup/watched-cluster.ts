/** A real control plane that forgets its past as a production cluster does, only sooner, while a watch records it. */
import { once } from "node:events";
import { readdirSync, rmSync } from "node:fs";
import type { IncomingMessage } from "node:http";
import { Agent, request } from "node:https";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { vi } from "vitest";
import { MaintenanceService } from "../../core/base/proto/gen/etcdserverpb.ts";
import { Client, connect } from "../../core/etcd/client/index.ts";
import { ifUnchanged, putOp } from "../../core/recovery/salvage/testing/directories.ts";
import { run } from "../peers/harness/run.ts";
import { PATIENCE, RealCluster } from "./real-cluster.ts";
import { Truth } from "./truth.ts";

export class WatchedCluster extends RealCluster {
  truth!: Truth;
  private client: Client | undefined;
  private readonly agent = new Agent({
    ...this.servers.issue("admin", ["system:masters"], [], "client"),
    ca: this.servers.ca,
    keepAlive: true,
  });

  /** Much cheaper than kubectl. @returns the HTTP status */
  async send(method: "POST" | "PATCH" | "DELETE", path: string, body: object = {}): Promise<number> {
    const json = JSON.stringify(body);
    const headers = {
      "content-type": method === "PATCH" ? "application/merge-patch+json" : "application/json",
      "content-length": Buffer.byteLength(json),
      "user-agent": "workload",
    };
    const sent = request(`${this.url}${path}`, { agent: this.agent, method, headers }).end(json);
    const [response] = (await once(sent, "response")) as [IncomingMessage];
    await text(response);
    return response.statusCode!;
  }

  /**
   * Makes etcd begin its second WAL file, with large transactions that fail and so leave the database small.
   * @returns a revision from just before that file
   */
  async fillFirstWalFile(): Promise<number> {
    const key = Buffer.from("/filler");
    const filler = ifUnchanged(key, 1, putOp({ key, value: Buffer.alloc(1_400_000, "x") }));
    let [before, latest] = [0, 0];
    while (this.walFiles().length < 2) [before, latest] = [latest, (await this.client!.txn(filler)).header!.revision];
    return before;
  }

  /** etcd looks for WAL files to purge every 30 seconds. */
  async firstWalFilePurged(): Promise<void> {
    await vi.waitUntil(() => !this.walFiles().some((name) => name.startsWith("0000000000000000-")), PATIENCE);
  }

  /** Waits until the API server has had etcd compact beyond the revision. */
  async compacted(revision: number): Promise<void> {
    const isCompacted = (): Promise<boolean> =>
      this.client!.range({ key: Buffer.from("any"), revision }).then(
        () => false,
        (error: unknown) => String(error).includes("has been compacted"),
      );
    await vi.waitUntil(isCompacted, PATIENCE);
  }

  /** A compacted value can stay in a free page by chance, and the history would then know it. */
  async eraseCompactedValues(): Promise<void> {
    // etcd reports a compaction before it has deleted the records. The next compaction is seconds later.
    await this.compacted(await this.truth.settle());
    await this.client!.call(MaintenanceService.Defragment, {});
  }

  /** Copies the data directory while etcd runs. @returns the copy's path */
  async copyDataDirectory(name: string): Promise<string> {
    const copy = join(this.directory, name);
    // cp fails if etcd purges a file that it has listed.
    await vi.waitFor(() => {
      rmSync(copy, { recursive: true, force: true });
      return run("cp", ["-R", this.member.dataDir, copy]);
    }, PATIENCE);
    return copy;
  }

  override async close(): Promise<void> {
    this.client?.close();
    this.agent.destroy();
    await super.close();
  }

  protected override etcdFlags(): string[] {
    return ["--max-wals=1", "--snapshot-count=50"];
  }

  /** It is called when etcd is ready and still empty, so the recording begins here. */
  protected override async apiserverFlags(): Promise<string[]> {
    this.client = new Client(connect(this.member.clientUrl));
    this.truth = new Truth(this.client);
    return [
      ...(await super.apiserverFlags()),
      "--etcd-compaction-interval=3s",
      "--event-ttl=8s",
      // These two leave leases without keys. If such a lease from before the WAL expires together with a lease of events,
      // nothing shows which of them made a revision. The history then begins later, at a point that depends on timing.
      "--endpoint-reconciler-type=none",
      "--feature-gates=UnknownVersionInteroperabilityProxy=false",
    ];
  }

  /** It renews its Lease every two seconds, as always, but does not give up on a busy machine. */
  protected override controllerFlags(): string[] {
    return ["--leader-elect-lease-duration=10m", "--leader-elect-renew-deadline=9m"];
  }

  private walFiles(): string[] {
    return readdirSync(join(this.member.dataDir, "member/wal")).filter((name) => name.endsWith(".wal"));
  }
}
