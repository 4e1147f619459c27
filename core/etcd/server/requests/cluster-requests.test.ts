/** Tests a promotion that a follower forwards. As in etcd's PromoteMember, it ends with the client's request. */
import { once } from "node:events";
import { createServer, type IncomingMessage } from "node:http";
import type { AddressInfo } from "node:net";
import { describe, expect, it, onTestFinished } from "vitest";
import { nodeClock } from "../../../base/platform/node/clock.ts";
import type { MemberParts } from "../member-parts.ts";
import { PeerCalls } from "../peers/peer-calls.ts";
import { RemoteClient, type RemoteParts } from "../peers/remote-client.ts";
import { ClusterRequests } from "./cluster-requests.ts";

describe("a promotion at a follower", () => {
  const log = { debug: () => undefined };
  const promote = (
    signal: AbortSignal,
    { url = "", calls = {}, isCut = (): boolean => false, pause = (): void => undefined },
  ): Promise<unknown> =>
    new ClusterRequests({
      // Only the client can end the request within the test's time.
      options: { electionMs: 3_600_000 },
      clock: nodeClock,
      log,
      meters: { server: {} },
      gate: { requireAdmin: async () => undefined },
      applying: { reaches: async () => true },
      loop: { status: () => ({ progress: [] }) },
      state: { cluster: { member: () => ({ id: 1n, peerUrls: [url] }), members: () => [] } },
      status: { stopping: new AbortController().signal, pause: async () => pause() },
      transport: { isCut },
      calls,
    } as unknown as MemberParts).promote({ ID: 7n }, { signal, token: undefined });

  it.each([
    ["is forwarded after a cut link is healed", false],
    ["is not forwarded if the client has given up by then", true],
  ])("%s", async (_, givesUp) => {
    const client = new AbortController();
    let [isCut, isForwarded] = [true, false];
    const pause = (): void => {
      if (givesUp) client.abort();
      isCut = false;
    };
    const calls = { promote: async () => void (isForwarded = true) };
    const outcome = await promote(client.signal, { calls, isCut: () => isCut, pause }).then(() => "promoted", String);
    expect(outcome).toContain(givesUp ? "request canceled" : "promoted");
    expect(isForwarded).toBe(!givesUp);
  });

  it("is canceled at the leader when the client gives up", async () => {
    const leader = createServer().listen(0, "127.0.0.1");
    onTestFinished(() => void leader.close());
    await once(leader, "listening");
    const remote = new RemoteClient({
      clock: nodeClock,
      addressBook: { resolve: (address: unknown) => address },
    } as unknown as RemoteParts);
    const client = new AbortController();
    const outcome = promote(client.signal, {
      url: `http://127.0.0.1:${(leader.address() as AddressInfo).port}`,
      calls: new PeerCalls(remote, 1n, log as unknown as MemberParts["log"], () => false),
    });
    const [request] = (await once(leader, "request")) as [IncomingMessage];
    client.abort();
    await Promise.all([expect(outcome).rejects.toThrow("request canceled"), once(request.socket, "close")]);
  });
});
