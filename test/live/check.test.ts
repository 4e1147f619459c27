/** `quorum-lab check` as it is built, against real etcd and our members. A cluster's state is always polled for. */
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { type AddressInfo, createServer, type Socket } from "node:net";
import { join } from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import { AlarmRequest_AlarmAction, AlarmType, AuthService } from "../../core/base/proto/gen/etcdserverpb.ts";
import { CertificateAuthority, newPrivateKey, validity } from "../../core/base/tls/certificate-authority.ts";
import { describeWithEach } from "../peers/harness/real-etcds.ts";
import type { RunOptions } from "../peers/harness/run.ts";
import { isBuilt, needsRelease, newestOf } from "../peers/real-etcd/releases.ts";
import { check, clientOf, containing, enableAuth, eventually, newCluster, PASSWORD, run } from "./harness.ts";

/** A server that is not etcd, and counts its connections. */
async function mock(onConnection: (socket: Socket) => void) {
  const sockets: Socket[] = [];
  const server = createServer((socket) => {
    sockets.push(socket.on("error", () => undefined));
    onConnection(socket);
  }).listen(0, "127.0.0.1");
  onTestFinished(() => {
    for (const socket of sockets) socket.destroy();
    server.close();
  });
  await once(server, "listening");
  return { url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, sockets };
}

/** @param etcd false: our member */
function oneMember(etcd: string | false, statusNeedsLogin: boolean): void {
  it("is checked without a write, except for a login that it demands", async () => {
    const cluster = await newCluster();
    await cluster.startNew([etcd], ["--quota-backend-bytes=104857600", "--bcrypt-cost=4"]);
    await cluster.decided();
    const { endpoints } = cluster;
    const client = clientOf(endpoints[0]!);
    let metadata = {};
    // Polled, because a new member still writes entries of its own. A check that wrote would never leave no difference.
    const written = async (args: readonly string[], options?: RunOptions) => {
      const before = await client.status({ metadata });
      const report = await check(endpoints, args, options);
      const after = await client.status({ metadata });
      return {
        ...report,
        entries: after.raftIndex - before.raftIndex,
        revisions: after.header!.revision - before.header!.revision,
      };
    };
    const healthy = { code: 0, available: true, quorum: "passed", leader: "passed", alarms: "passed", revisions: 0 };
    await eventually(() => written(["--cluster"])).toMatchObject({
      ...healthy,
      entries: 0,
      text: containing("of the quota of 100 MiB"),
    });

    await cluster.members[0]!.puts(Array.from({ length: 120 }, () => ["a", "b"]));
    const { header } = await client.status();
    const alarm = { memberID: header!.memberId, alarm: AlarmType.NOSPACE };
    await client.alarm({ ...alarm, action: AlarmRequest_AlarmAction.ACTIVATE });
    const alarmed = await check(endpoints);
    expect(alarmed).toMatchObject({ code: 1, alarms: "error", text: containing("NOSPACE on m1") });
    expect(alarmed.text).toContain("WAL fsync: 99th percentile of");
    await client.alarm({ ...alarm, action: AlarmRequest_AlarmAction.DEACTIVATE });

    await enableAuth(client);
    metadata = { token: (await client.call(AuthService.Authenticate, { name: "root", password: PASSWORD })).token };
    await eventually(() => written(["--user=root"], { input: `${PASSWORD}\n` })).toMatchObject({
      ...healthy,
      entries: statusNeedsLogin ? 1 : 0,
    });
    if (!statusNeedsLogin) return;
    expect(await check(endpoints)).toMatchObject({ code: 1, text: containing("Authentication is enabled") });
    expect(await check(endpoints, [], { env: { ETCDCTL_USER: `root:not-${PASSWORD}` } })).toMatchObject({
      code: 1,
      verdict: containing("authentication failed"),
    });
  });
}

const release = newestOf("3.6");
describeWithEach("one member of etcd", ["installed", release.version, newestOf("3.7").version], (real) =>
  oneMember(real.etcd, Number(real.minor.slice(2)) >= 6),
);
describe("our member", () => oneMember(false, true));

it("contacts nothing without --endpoints, and gives up on a server that never answers", async () => {
  const silent = await mock(() => undefined);
  const refused = await run([], { env: { ETCDCTL_ENDPOINTS: silent.url } });
  expect([refused.code, refused.stderr, silent.sockets.length]).toEqual([2, containing("check needs --endpoints"), 0]);
  const { code, stdout } = await run(["--endpoints", silent.url, "--dial-timeout=100ms", "--ignore=endpoints"]);
  expect(code).toBe(1);
  expect(stdout).toMatch(/^Not checked\. .*(deadline exceeded|timeout)\n/);
});

describe.skipIf(!isBuilt(release))(`a real cluster (${needsRelease(release)})`, () => {
  const { etcd } = release;

  it("with all members, with a killed one, and without a quorum", async () => {
    const cluster = await newCluster();
    await cluster.startNew([etcd, etcd, etcd]);
    const all = cluster.endpoints;
    const first = all.slice(0, 1);
    const agreed = { leader: "passed", lag: "passed", "member-lists": "passed", "version-skew": "passed" };
    await eventually(() => check(first, ["--cluster"])).toMatchObject({
      code: 0,
      ...agreed,
      verdict: containing("tolerates 1 more failure"),
    });
    await eventually(() => check(first)).toMatchObject({ code: 0, quorum: "info", verdict: containing("only 1 of 3") });

    await cluster.members[2]!.stop();
    await eventually(() => check(all)).toMatchObject({
      code: 1,
      available: true,
      ...agreed,
      verdict: containing("tolerates no further failure"),
      text: containing("connection refused"),
    });
    await eventually(() => check(all, ["--ignore=endpoints"])).toMatchObject({ code: 0, quorum: "warning" });
    expect((await check(all, ["--ignore=endpoints", "--fail-on=warning"])).code).toBe(1);

    await cluster.members[1]!.stop();
    await eventually(() => check(all, ["--command-timeout=1s"])).toMatchObject({
      code: 1,
      available: false,
      verdict: containing("Unavailable. No quorum"),
    });
  });

  it("contacts an advertised address only with --cluster", async () => {
    const advertised = await mock((socket) => socket.destroy());
    const cluster = await newCluster();
    const [m1, m2] = [await cluster.add("m1", { real: etcd }), await cluster.add("m2", { real: etcd })];
    await m1.start(cluster.initialCluster, "new");
    await m2.start(cluster.initialCluster, "new", [`--advertise-client-urls=${advertised.url}`]);
    await eventually(() => check([m1.clientUrl])).toMatchObject({
      code: 0,
      text: containing(`not checked (${advertised.url})`),
    });
    expect(advertised.sockets).toHaveLength(0);
    expect(await check([m1.clientUrl], ["--cluster"])).toMatchObject({ code: 1, endpoints: "error" });
    expect(advertised.sockets).not.toHaveLength(0);
  });

  it("checks a learner with the token of another member", async () => {
    const cluster = await newCluster();
    await cluster.startNew([etcd], ["--bcrypt-cost=4"]);
    await cluster.decided();
    const [voter] = cluster.endpoints as [string];
    const client = clientOf(voter);
    const learner = await cluster.add("m2", { real: etcd });
    await cluster.members[0]!.call("cluster/member/add", { peerURLs: [learner.peerUrl], isLearner: true });
    expect(await check([voter])).toMatchObject({ members: "warning", text: containing("has not started") });
    await learner.start(cluster.initialCluster, "existing");
    await learner.ready();
    await enableAuth(client);
    await eventually(() => check([learner.clientUrl, voter], ["--user=root", `--password=${PASSWORD}`])).toMatchObject({
      code: 0,
      endpoints: "passed",
      quorum: "passed",
      lag: "passed",
      members: "info",
    });
  });

  it("with mutual TLS, names the cause of each failure and sees the certificates", async () => {
    const cluster = await newCluster();
    const file = (name: string, text: string): string => {
      writeFileSync(join(cluster.directory, name), text);
      return join(cluster.directory, name);
    };
    const ca = CertificateAuthority.make("ca", new Date(), 365);
    const pair = (name: string, daysLeft: number): [cert: string, key: string] => {
      const { publicKey, pem } = newPrivateKey();
      const dates = validity(new Date(Date.now() - 100 * 86_400_000), 100 + daysLeft);
      const cert = ca.issue({ name, publicKey, hosts: ["127.0.0.1"], usages: ["server", "client"], ...dates });
      return [file(`${name}.crt`, cert), file(`${name}.key`, pem)];
    };
    const cacert = file("ca.crt", ca.certificate);
    const [[serverCert, serverKey], [cert, key], [oldCert, oldKey]] = [
      pair("server", 10),
      pair("client", 200),
      pair("old", -1),
    ];
    const member = await cluster.add("m1", { real: etcd });
    const url = member.clientUrl.replace("http:", "https:");
    await member.start(cluster.initialCluster, "new", [
      `--listen-client-urls=${url}`,
      `--advertise-client-urls=${url}`,
      `--cert-file=${serverCert}`,
      `--key-file=${serverKey}`,
      `--trusted-ca-file=${cacert}`,
      "--client-cert-auth",
    ]);
    const env = { ETCDCTL_CACERT: cacert, ETCDCTL_CERT: cert, ETCDCTL_KEY: key };
    await eventually(() => check([url], [], { env })).toMatchObject({
      code: 0,
      certificates: "warning",
      text: containing(`${url} (CN=server)`),
    });
    expect(await check([url], [`--metrics-urls=${url}`], { env })).toMatchObject({ metrics: "passed" });
    expect(await check([url], [], { env })).toMatchObject({ metrics: "passed" });
    expect(await check([url], ["--cert", cert, "--key", key])).toMatchObject({
      code: 1,
      verdict: containing("unknown authority"),
      text: containing("Pass --cacert"),
    });
    // With TLS 1.3 the member rejects a client after the handshake, and a reset can overtake its alert.
    await eventually(() => check([url], ["--cacert", cacert])).toMatchObject({
      code: 1,
      verdict: containing("remote error: tls:"),
      text: containing("Pass --cert and --key"),
    });
    expect(await check([url], ["--cacert", cacert, "--cert", oldCert, "--key", oldKey])).toMatchObject({
      code: 1,
      certificates: "error",
    });
    expect(await check([member.clientUrl])).toMatchObject({ code: 1, text: containing("write https://") });
    const mismatched = await run(["--endpoints", url, "--cert", cert, "--key", oldKey]);
    expect([mismatched.code, mismatched.stderr]).toEqual([2, containing("private key does not match public key")]);
  });
});
