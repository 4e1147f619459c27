/** Tests the API server's store on a member that has no other writers. */
import { expect, it } from "vitest";
import { Client, connect, Watches } from "../../core/etcd/client/index.ts";
import { EtcdStore } from "../../core/kubernetes/server/storage/etcd-store.ts";
import type { EventLeases } from "../../core/kubernetes/server/storage/event-leases.ts";
import { ClusterProcesses } from "../peers/harness/cluster-processes.ts";

it("a watch reports progress while another waits for a future revision", async () => {
  const cluster = await ClusterProcesses.create();
  await cluster.startNew([false]);
  const client = new Client(connect(cluster.endpoints[0]!));
  const watches = new Watches(client.channel);
  try {
    const store = new EtcdStore(client, watches, {} as EventLeases);
    const { revision } = (await client.put({ key: Buffer.from("/registry/secrets/a") })).header!;
    let reported = 0;
    const deaf = { events: () => undefined, progress: () => undefined, failed: () => undefined };
    store.watch("/registry/jobs/", revision + 1, deaf);
    store.watch("/registry/pods/", revision, { ...deaf, progress: (at) => (reported = at) });
    await expect.poll(() => (store.askProgress("/registry/pods/"), reported), { timeout: 10_000 }).toBe(revision);
  } finally {
    watches.close();
    client.close();
    await cluster.end();
  }
});
