/** The built-in etcd holds elections under the same network conditions as real etcd. It runs in simulated time. */
import { describe, expect, it, onTestFinished } from "vitest";
import { noLinkFault } from "../../../core/base/probe/faults.ts";
import { PutRequest } from "../../../core/base/proto/gen/etcdserverpb.ts";
import { idHex } from "../../../core/base/proto/id-hex.ts";
import { linkFaults } from "../../../core/contract/faults/link/index.ts";
import type { Host } from "../../simulation/world/host.ts";
import { World } from "../../simulation/world/world.ts";
import { type Cluster, CONDITIONS, observe, type Settings, settingsOf } from "./conditions.ts";

async function simulate(settings: Settings): Promise<Cluster> {
  // A world replaces it, and later test files share this process.
  const { setImmediate } = globalThis;
  const world = new World(1);
  onTestFinished(async () => {
    await world.end();
    globalThis.setImmediate = setImmediate;
  });
  world.founders = ["m1", "m2", "m3"];
  for (const name of world.founders) Object.assign(world.addHost(name), { settings }).start();
  const { hosts } = world;
  const host = (name: string): Host => hosts.find((one) => one.name === name)!;
  expect(await world.until(() => hosts.every(({ member }) => member?.clusterVersion() !== undefined), 60_000)).toBe(
    true,
  );
  return {
    hosts: hosts.toSorted((a, b) => Number(b.leads) - Number(a.leads)).map(({ name }) => name) as [
      string,
      string,
      string,
    ],
    term: () => Math.max(...hosts.map(({ raft }) => raft?.basicStatus().hardState.term ?? 0)),
    link(from, to, kind, amount) {
      const link = { [idHex(host(to).member!.memberId)]: linkFaults[kind].apply(noLinkFault, amount) };
      host(from).suffer({ outgoing: { ...host(from).faults.outgoing, ...link } });
    },
    kill: async (name) => host(name).stop("kill"),
    pass: (ms) => world.runFor(ms),
    write(name, bytes, acknowledged) {
      const request = PutRequest.create({ key: Buffer.from("key"), value: Buffer.alloc(bytes) });
      const context = { signal: new AbortController().signal, token: undefined, commonName: "" };
      host(name)
        .member!.kv.put(request, context)
        .then(acknowledged, () => undefined);
    },
  };
}

describe("the built-in etcd on slow links", () => {
  it.each(CONDITIONS.map((one) => [one.name, one.outcome, one] as const))(
    "%s: %s",
    async (_name, outcome, condition) => {
      expect(await observe(await simulate(settingsOf(condition)), condition)).toBe(outcome);
    },
  );
});
