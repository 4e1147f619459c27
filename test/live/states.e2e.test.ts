/** States of real etcd that `quorum-lab check` must recognize, each followed by the fix that it prints. */
import { once } from "node:events";
import { connect, createServer } from "node:net";
import { describe, expect, it, onTestFinished } from "vitest";
import { DowngradeRequest_DowngradeAction, MaintenanceService } from "../../core/base/proto/gen/etcdserverpb.ts";
import type { MemberProcess } from "../peers/harness/member-process.ts";
import { freePorts } from "../peers/harness/ports.ts";
import { isBuilt, needsRelease, newestOf } from "../peers/real-etcd/releases.ts";
import { check, clientOf, commandsOf, containing, eventually, newCluster, paste } from "./harness.ts";

const release = newestOf("3.6");
const { etcd } = release;

/** Listens on a member's peer URL, and drops the connections of the peer that `blocked` returns. @returns a flag */
async function firewall(member: MemberProcess, blocked: () => MemberProcess | undefined): Promise<string> {
  const [port] = await freePorts(1);
  const server = createServer((socket) => {
    const upstream = connect(port!, "127.0.0.1");
    const close = (): void => void (socket.destroy(), upstream.destroy());
    for (const end of [socket, upstream]) end.on("error", close).on("close", close);
    upstream.pipe(socket);
    socket.on("data", (data) => {
      const peer = blocked();
      // A member sends its own peer URLs in a header.
      if (peer !== undefined && data.includes(`: ${peer.peerUrl}\r\n`)) close();
      else upstream.write(data);
    });
  }).listen(member.plan.peerPort, "127.0.0.1");
  onTestFinished(() => void server.close());
  await once(server, "listening");
  return `--listen-peer-urls=http://127.0.0.1:${port}`;
}

describe.skipIf(!isBuilt(release))(`real etcd (${needsRelease(release)})`, () => {
  it("with two followers that cannot reach each other, and then with frequent elections", async () => {
    const cluster = await newCluster();
    const add = (name: string): Promise<MemberProcess> => cluster.add(name, { real: etcd });
    const [m1, m2, m3] = [await add("m1"), await add("m2"), await add("m3")];
    let isCut = true;
    await m1.start(cluster.initialCluster, "new");
    await m2.start(cluster.initialCluster, "new", [await firewall(m2, () => (isCut ? m3 : undefined))]);
    await m3.start(cluster.initialCluster, "new", [await firewall(m3, () => (isCut ? m2 : undefined))]);
    await m1.ready();
    await cluster.lead(m1);
    await eventually(() => check(cluster.endpoints)).toMatchObject({
      "peer-links": "warning",
      text: containing("m2 and m3 are not connected"),
      verdict: containing(
        "3 of 3 voting members are working; with the links that are missing, the cluster tolerates no",
      ),
    });
    isCut = false;
    await eventually(() => check(cluster.endpoints)).toMatchObject({
      "peer-links": "passed",
      verdict: containing("tolerates 1 more failure"),
    });
    for (const member of [m2, m3, m1, m2]) await cluster.lead(member);
    await eventually(() => check(cluster.endpoints)).toMatchObject({ elections: "warning" });
  });

  it("after a failed join, with a dead learner, and with one that can be promoted", async () => {
    const cluster = await newCluster();
    await cluster.startNew([etcd]);
    await cluster.decided();
    const [m1, m2] = [cluster.members[0]!, await cluster.add("m2", { real: etcd })];
    const first = [m1.clientUrl];
    const follow = async (args: string[] = []): Promise<string> =>
      paste(release, commandsOf((await check(first, args)).fixOf("members"))[0]!);
    await m1.puts([["kept", "1"]]);
    await m1.call("cluster/member/add", { peerURLs: [m2.peerUrl] });
    await eventually(() => check(first, ["--command-timeout=1s"])).toMatchObject({
      available: false,
      text: expect.stringMatching(/^(?!.*member remove).*m1 has the longest log.*--force-new-cluster/s),
    });
    await m1.stop();
    await m1.start("", "new", ["--force-new-cluster"]);
    await m1.ready();
    await eventually(() => check(first)).toMatchObject({ code: 0, members: "passed" });
    expect(await m1.ctl("get", "kept")).toBe("kept\n1\n");

    // Repeated, because within one second a peer URL gets the ID of the member that was just removed.
    const addLearner = ({ peerUrl }: MemberProcess): Promise<string> =>
      paste(release, `etcdctl member add new --learner --peer-urls ${peerUrl} --endpoints ${m1.clientUrl}`);
    const join = async (member: MemberProcess): Promise<void> => {
      await addLearner(member);
      await member.start(`m1=${m1.peerUrl},${member.plan.name}=${member.peerUrl}`, "existing");
      await member.ready();
    };
    await addLearner(m2);
    expect(await follow()).toContain("removed");
    await join(m2);
    await eventually(() => check(first)).toMatchObject({ verdict: containing("Not checked: the learner m2") });
    await m2.stop();
    await eventually(() => check(first)).toMatchObject({
      members: "warning",
      text: expect.stringMatching(/^(?!.*promote).*the learner m2 is down/s),
    });
    expect(await follow()).toContain("removed");
    const m3 = await cluster.add("m3", { real: etcd });
    await join(m3);
    await eventually(() => check(first, ["--cluster"])).toMatchObject({ text: containing("m3 has caught up") });
    expect(await follow(["--cluster"])).toContain("promoted");
  });

  it("with gRPC alone on its client port as in K3s, out of space, and before a downgrade", async () => {
    const cluster = await newCluster();
    const [http, metrics, unused] = (await freePorts(3)).map((port) => `http://127.0.0.1:${port}`);
    const flags = [`--listen-client-http-urls=${http}`, `--listen-metrics-urls=${metrics}`];
    await cluster.startNew([etcd], [...flags, "--quota-backend-bytes=2000000"]);
    const { endpoints } = cluster;
    expect(await check(endpoints)).toMatchObject({
      metrics: "info",
      elections: "not-checked",
      text: containing("it may serve only gRPC"),
    });
    for (const url of [http, `${metrics}/metrics`])
      expect(await check(endpoints, [`--metrics-urls=${url}`])).toMatchObject({
        metrics: "passed",
        elections: "passed",
      });
    expect(await check(endpoints, [`--metrics-urls=${unused}`])).toMatchObject({
      metrics: "warning",
      text: containing(`${unused}: connection refused`),
    });

    const put = (): Promise<string> => cluster.members[0]!.puts([["a", "b".repeat(200_000)]]).then(() => "OK", String);
    await eventually(put).toContain("database space exceeded");
    await eventually(() => check(endpoints)).toMatchObject({ alarms: "error" });
    for (const command of commandsOf((await check(endpoints)).fixOf("alarms"))) await paste(release, command);
    expect(await put()).toBe("OK");

    await cluster.decided();
    const downgrade = { action: DowngradeRequest_DowngradeAction.ENABLE, version: "3.5" };
    await clientOf(endpoints[0]!).call(MaintenanceService.Downgrade, downgrade);
    expect((await check(endpoints)).fixOf("version-skew")).toContain("Finish the downgrade to 3.5");
  });
});
