/**
 * One member with a tool-generated configuration file and boundary values for its limits. The same expectations apply
 * to our programs and the real ones.
 */
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { Client, connect } from "../../../core/etcd/client/index.ts";
import * as pb from "../../../core/base/proto/gen/etcdserverpb.ts";
import { etcdctl } from "../../../core/programs/etcdctl/index.ts";
import { freePorts } from "../harness/ports.ts";
import { ourEtcd } from "../harness/programs.ts";
import { type ProgramOutcome, runProgram } from "../program-run.ts";
import { isBuilt, needsRelease, newestOf, type Release } from "./releases.ts";
import {
  ETCD_MINORS,
  ETCD_RELEASES,
  type EtcdMinor,
  VERSION_VARIABLE,
} from "../../../core/base/platform/etcd-versions.ts";
import { outcomeOf } from "../harness/run.ts";

const key = Buffer.from("a");

const config = (client: string, peer: string): string => `---
common: &common
  max-request-bytes: 2.0e+7
<<: *common
name: m0
name: m1
Data-Dir: d
listen-client-urls: &client ${client}
advertise-client-urls: *client
listen-peer-urls: ${peer}
initial-advertise-peer-urls: ${peer}
initial-cluster: m1=${peer}
initial-cluster-state: ''
cors: ''
listen-metrics-urls: ""
auto-compaction-retention: ''
wal-dir:
proxy: off
heartbeat-interval: 20
election-timeout: 0144
pre-vote: No
enable-pprof: on
enable-grpc-gateway: yes
snapshot-count: 12_345
bcrypt-cost: 4
quota-backend-bytes: -1
watch-progress-notify-interval: 1_000
experimental-initial-corrupt-check: y
socket-options:
  reuse-address: yes
---
name: m2
`;

/** @param release the real release; ours by default */
function oddMember(minor: EtcdMinor, release?: Release): void {
  let directory: string;
  let member: ChildProcess;
  let client: Client;
  let url: string;
  let log = "";
  const logged = (message: string): unknown =>
    JSON.parse(log.split("\n").find((line) => line.includes(`"msg":"${message}`)) ?? "{}");

  async function metric(start: string): Promise<number> {
    const lines = (await (await fetch(`${url}/metrics`)).text()).split("\n");
    return Number(lines.find((line) => line.startsWith(start))?.split(" ")[1]);
  }

  function ctl(line: string, endpoints = url): Promise<ProgramOutcome> {
    const argv = [`--endpoints=${endpoints}`, "--dial-timeout=30s", "--command-timeout=30s", ...line.split(" ")];
    if (release === undefined) return runProgram(etcdctl, argv, "", { [VERSION_VARIABLE]: ETCD_RELEASES[minor] });
    return outcomeOf(release.etcdctl, argv, { env: {} });
  }

  beforeAll(async () => {
    directory = mkdtempSync(join(tmpdir(), "quorum-lab-odd-"));
    const urls = (await freePorts(2)).map((port) => `http://127.0.0.1:${port}`);
    url = urls[0]!;
    writeFileSync(
      join(directory, "etcd.yml"),
      release === undefined
        ? config(url, urls[1]!).replace("wal-dir:", `compatible-with: "${minor}"\nwal-dir:`)
        : config(url, urls[1]!),
    );
    const [program, ...args] = release === undefined ? [process.execPath, await ourEtcd()] : [release.etcd];
    member = spawn(program, [...args, "--config-file=etcd.yml"], {
      cwd: directory,
      stdio: ["ignore", "ignore", "pipe"],
    });
    client = new Client(connect(url));
    await new Promise<void>((resolve, reject) => {
      member.stderr!.on(
        "data",
        (chunk: Buffer) => (log += chunk.toString()).includes("serving client traffic") && resolve(),
      );
      member.once("close", () => reject(new Error(log)));
    });
    await client.put({ key, value: Buffer.from("1") });
  });
  afterAll(async () => {
    client.close();
    if (member.kill("SIGKILL")) await once(member, "exit");
    rmSync(directory, { recursive: true, force: true });
  });

  it("reads YAML 1.1", async () => {
    expect(logged("starting an etcd server")).toMatchObject({
      name: "m1",
      "data-dir": expect.stringMatching(/\bd$/) as string,
      "election-timeout": "100ms",
      "pre-vote": false,
      "snapshot-count": 12_345,
      "initial-cluster-state": "new",
    });
    expect((await fetch(`${url}/debug/pprof/cmdline`)).status).toBe(200);
    expect(log).not.toContain("socket-options");
  });

  it("warns about an excessive request limit and a too short progress notify interval", () => {
    expect(logged("exceeded recommended request limit")).toMatchObject({
      level: "warn",
      "max-request-size": "20 MB",
      "recommended-request-size": "10 MB",
    });
    expect(logged("adjusting watch progress notify interval")).toMatchObject({
      level: "warn",
      "min-watch-progress-notify-interval": "100ms",
    });
    expect(logged("disabled backend quota")).toMatchObject({ "quota-size-bytes": -1 });
  });

  if (release === undefined)
    it("reports a flag's new name in 3.7", () => {
      expect(logged("these flags were removed in etcd 3.7")).toMatchObject({
        "--experimental-initial-corrupt-check": "--feature-gates=InitialCorruptCheck=true",
      });
    });

  it("reports that it has no quota", async () => {
    expect((await client.status()).dbSizeQuota).toBe(-1);
    expect(await metric("etcd_server_quota_backend_bytes")).toBe(-1);
    expect((await ctl("endpoint status")).stdout).toContain(", 18 EB, ");
  });

  it("accepts headers of nearly one megabyte", async () => {
    const large = { "x-large": "~".repeat(1_000_000) };
    expect((await client.range({ key }, { metadata: large })).count).toBe(1);
    expect((await fetch(`${url}/version`, { headers: large })).status).toBe(200);
    expect((await fetch(`${url}/version`, { headers: { ...large, "x-more": "~".repeat(60_000) } })).status).toBe(431);
  });

  it("counts a failed call as a sent message, and keeps the gauge of a disarmed alarm at 0", async () => {
    await expect(client.compact({ revision: 1000 })).rejects.toThrow("future revision");
    expect(await metric('grpc_server_msg_sent_total{grpc_method="Compact"')).toBe(1);
    const { ACTIVATE, DEACTIVATE } = pb.AlarmRequest_AlarmAction;
    for (const action of [ACTIVATE, DEACTIVATE]) {
      await client.alarm({ action, memberID: 7n, alarm: pb.AlarmType.NOSPACE });
      expect(await metric('etcd_debugging_server_alarms{alarm_type="NOSPACE",server_id="7"}')).toBe(
        action === ACTIVATE ? 1 : 0,
      );
    }
  });

  it.each(['"http://AT"', "http://AT/v3?x", "HTTP://me@AT", "https:AT,AT"])("etcdctl is served at %s", async (form) => {
    expect(await ctl("get a", form.replaceAll("AT", new URL(url).host))).toMatchObject({ code: 0, stdout: "a\n1\n" });
  });

  const ended = minor === "3.6" ? "Unavailable" : "Canceled";
  it(`counts a keep-alive stream that the client closes as ${ended}`, async () => {
    const stream = client.leaseKeepAlive();
    await stream.write({ ID: 1n });
    await stream.responses[Symbol.asyncIterator]().next();
    stream.cancel();
    await expect
      .poll(() => metric(`grpc_server_handled_total{grpc_code="${ended}",grpc_method="LeaseKeepAlive"`))
      .toBe(1);
  });

  if (minor === "3.6") {
    it.each([
      ["https:AT", "address https:AT: too many colons in address"],
      ["tcp://AT", "address tcp://AT: too many colons in address"],
      ["[http://AT]", "address [http://AT]: missing port in address"],
      ["127.0.0.1:99999", "address 99999: invalid port"],
    ])("etcdctl reports why it cannot dial %s", async (...texts) => {
      const [endpoint, reason] = texts.map((text) => text.replace("AT", new URL(url).host));
      // on a busy machine the timeout may expire before the first dial
      await expect
        .poll(async () => (await ctl("get a --command-timeout=50ms", endpoint)).stderr)
        .toContain(`dial tcp: ${reason}\\""}\nError: context deadline exceeded\n`);
    });
  }

  if (minor === "3.7") {
    it("enables FastLeaseKeepAlive by default", async () => {
      expect(await metric('etcd_server_feature_enabled{name="FastLeaseKeepAlive"')).toBe(1);
    });

    it("exports metrics for requests and watch responses", async () => {
      const counts = (): Promise<number[]> =>
        Promise.all(
          [
            'success="true",type="DeleteRange"',
            'success="true",type="ReadonlyTxn"',
            'success="false",type="Range"',
          ].map(
            // A counter appears with its first request.
            async (labels) => (await metric(`etcd_server_request_duration_seconds_count{${labels}}`)) || 0,
          ),
        );
      const before = await counts();
      await client.deleteRange({ key: Buffer.from("none") });
      await client.txn({});
      await expect(client.range({ key, revision: 1000 })).rejects.toThrow("future revision");
      expect(await counts()).toEqual(before.map((count) => count + 1));
      const stream = client.watch();
      await stream.write(pb.WatchRequest.create({ createRequest: pb.WatchCreateRequest.create({ key }) }));
      await stream.responses[Symbol.asyncIterator]().next();
      await client.put({ key, value: Buffer.from("1") });
      for (const part of [
        "watch_stream_duration",
        "watch_stream_duration_per_event",
        "control_stream_duration",
        "progress_duration",
      ])
        await expect
          .poll(() => metric(`etcd_debugging_server_watch_send_loop_${part}_seconds_count`))
          .toBeGreaterThan(0);
      stream.cancel();
    });

    it("etcdctl get --stream prints what get does", async () => {
      await Promise.all(Array.from({ length: 40 }, (_, at) => client.put({ key: Buffer.from(`k${at}`) })));
      for (const line of [
        "get k --prefix",
        "get k --prefix --limit=15 -w json",
        "get k --prefix --count-only -w fields",
      ])
        expect(await ctl(`${line} --stream`)).toEqual({ ...(await ctl(line)), code: 0 });
      expect((await ctl("get k --prefix --stream --order=DESCEND")).stderr).toContain(
        "Error: rpc error: code = Unimplemented desc = RangeStream does not support custom sort orders\n",
      );
    });

    it("etcdctl --auth-jwt-token authenticates calls and streams, and overrides --user", async () => {
      for (const line of ["user add root:r", "user grant-role root root", "auth enable"])
        expect((await ctl(line)).code).toBe(0);
      onTestFinished(async () => expect((await ctl("auth disable --user root:r")).code).toBe(0));
      const { token } = await client.call(pb.AuthService.Authenticate, { name: "root", password: "r" });
      for (const line of ["get a", "get a --stream", "get a --user=nobody"])
        expect((await ctl(`${line} --auth-jwt-token=${token}`)).stdout).toBe("a\n1\n");
      expect((await ctl("get a --auth-jwt-token=wrong")).stderr).toContain("Error: etcdserver: invalid auth token\n");
      expect((await ctl("auth status")).stdout).toContain("Authentication Status: true\n");
    });
  }
}

for (const minor of ETCD_MINORS) {
  const release = newestOf(minor);
  describe(`our member with unusual settings, as ${minor}`, () => oddMember(minor));
  describe.skipIf(!isBuilt(release))(`a real one (${needsRelease(release)})`, () => oddMember(minor, release));
}
