/** Tests each part of the shared health check against a stub. test/drills runs them against real labs. */
import { describe, expect, it } from "vitest";
import { ApiError } from "../../../kubernetes/server/api-error.ts";
import type { UnitStatus } from "../../../userland/world.ts";
import type { ClusterInspector, MemberStatus } from "../../checks/cluster-inspector.ts";
import { HEALTH_PARTS, type HealthPart } from "../../format/health-spec.ts";
import { checkHealth } from "./check-health.ts";
import type { ProbedLab } from "./probe.ts";
import { findTraps } from "./traps.ts";

const HOSTS = ["m1", "m2"];
type Answer = (host: string, method: string, path: string, token?: string) => unknown;

function labOf(seen: Partial<ClusterInspector>, answer: Answer = () => ({}), rest: Partial<ProbedLab> = {}) {
  const requests: string[] = [];
  const inspector: Partial<ClusterInspector> = {
    hosts: HOSTS,
    members: () => Promise.resolve(HOSTS.map((id) => ({ id, name: id, learner: false, peerUrls: [] }))),
    status: (id) => Promise.resolve({ id, cluster: "c", revision: 9, learner: false } as MemberStatus),
    serves: () => Promise.resolve(true),
    hash: () => Promise.resolve(1),
    alarms: () => Promise.resolve([]),
    settings: () => new Map(),
    starts: () => [{ pid: 1, initial: true, member: "a", data: "old", apiservers: [] }],
    resolvePath: (_host, path) => path,
    ...seen,
  };
  const api = (host: string): ReturnType<ProbedLab["api"]> => {
    const call = async (method: string, path: string, { as }: { as?: { token: string } } = {}): Promise<never> => {
      requests.push(`${method} ${path}`);
      return (await answer(host, method, path, as?.token)) as never;
    };
    return { call, find: call };
  };
  const lab: ProbedLab = {
    inspector: inspector as ClusterInspector,
    controlPlanes: HOSTS,
    isKubeadm: true,
    enabledUnits: [{ host: "m2", name: "etcd.service" }],
    seenRevision: 300,
    api,
    turnApiserver: (host, on) => Promise.resolve(void requests.push(`${on ? "start" : "stop"} ${host}`)),
    dataDirectory: () => "/var/lib/etcd",
    until: (observe) => observe(),
    ...rest,
  };
  return { ...lab, requests };
}

/** Skips all other parts. @returns "passed", or the reason of the failure */
async function only(part: HealthPart, lab: ProbedLab): Promise<string> {
  const skipped = Object.fromEntries(HEALTH_PARTS.filter((one) => one !== part).map((one) => [one, "a test"]));
  const { passed, reason } = await checkHealth(lab, { skipped });
  return passed ? "passed" : reason;
}

const unit = (activity: string, fileState: string) => () => ({ activity, fileState }) as UnitStatus;
const haproxy = (configOn: (host: string) => string): Partial<ClusterInspector> => ({
  processes: (host) => [
    { pid: 7, user: "root", state: "S", startedAt: 5, command: "haproxy -f /a.cfg", configuration: configOn(host) },
  ],
  file: (host) => Buffer.from(configOn(host)),
});
const restored: Partial<ClusterInspector> = {
  starts: () => [{ pid: 2, initial: false, member: "a", data: "new", apiservers: [] }],
};

describe("the health check", () => {
  it("needs every member to serve the same data, without an alarm", async () => {
    const members = (seen: Partial<ClusterInspector>): Promise<string> => only("members", labOf(seen));
    expect(await members({})).toBe("passed");
    expect(await members({ hosts: ["m1"] })).toBe("these members do not respond: m2");
    expect(await members({ serves: (host) => Promise.resolve(host === "m1") })).toMatch(/reads fail on m2/);
    expect(await members({ hash: (host) => Promise.resolve(HOSTS.indexOf(host)) })).toMatch(/^different data/);
    expect(await members({ alarms: () => Promise.resolve([{ alarm: "NOSPACE", member: "a" }]) })).toMatch(/NOSPACE/);
  });

  it("refuses a wiped member until it is removed", async () => {
    const wiped = (member: string): ProbedLab =>
      labOf({ dangers: () => [{ name: "wiped-member-kept-id", at: 0, host: "m2", text: "wiped", member }] });
    expect(await only("member-ids", wiped("m2"))).toMatch(/^wiped; remove that member/);
    expect(await only("member-ids", wiped("removed"))).toBe("passed");
  });

  it("refuses a unit that was disabled but is still in use", async () => {
    expect(await only("units", labOf({ unit: unit("active", "disabled") }))).toMatch(/etcd.service on m2$/);
    expect(await only("units", labOf({ unit: unit("inactive", "disabled") }))).toBe("passed");
  });

  it("names a component that one of several control-plane nodes lacks", async () => {
    const run: ClusterInspector["run"] = (host, line) =>
      Promise.resolve({ status: 0, err: "", out: host === "m2" && line.includes("scheduler") ? "" : "{}" });
    expect(await only("control-plane", labOf({ unit: unit("active", "enabled"), run }))).toBe(
      "not running: kube-scheduler on m2",
    );
  });

  it("tries each API server's token on the others, and deletes its service account", async () => {
    const lab = labOf({}, (host, _method, _path, token) => {
      if (token !== undefined && token !== host) throw new ApiError(401, "Unauthorized", "Unauthorized");
      return { status: { token: host } };
    });
    expect(await only("api-servers", lab)).toMatch(/^the API server on m2 refuses a service account token from m1/);
    expect(lab.requests.at(-1)).toMatch(/^DELETE .*serviceaccounts\/health-check-/);
  });

  it("needs a write to succeed through each API server", async () => {
    const lab = labOf({}, (host, method) => {
      if (host === "m2" && method === "POST") throw new ApiError(500, "", "no space");
      return {};
    });
    expect(await only("api-servers", lab)).toBe("a write through the API server on m2 fails: no space");
  });

  it.each([
    [[], /gets no pod/],
    [[{ status: { phase: "Pending" } }], /not scheduled: see the log of kube-scheduler/],
    [[{ spec: { nodeName: "m2" }, status: { phase: "Pending" } }], /stays Pending on m2/],
    [[{ spec: { nodeName: "m2" }, status: { phase: "Running" } }], /^passed$/],
  ])("checks a new Deployment with the pods %j, and deletes it", async (items, expected) => {
    const lab = labOf({}, () => ({ items }));
    expect(await only("deployment", lab)).toMatch(expected);
    expect(lab.requests.at(-1)).toMatch(/^DELETE .*deployments\/health-check-/);
  });

  it("needs 410 for an old watch, but only after a restore", async () => {
    const goneOnM1: Answer = (host) => (host === "m1" ? { type: "ERROR", object: { code: 410 } } : "");
    expect(await only("old-watch", labOf(restored, goneOnM1))).toMatch(/on m2 accepts a watch from revision 300/);
    expect(await only("old-watch", labOf(restored, goneOnM1, { controlPlanes: ["m1"] }))).toBe("passed");
    expect(await only("old-watch", labOf({}, goneOnM1))).toBe("passed");
  });

  it.each([
    [7, ["m1", "m2"], /^passed$/, 4],
    [6, ["m1", "m2"], /keeps the API server on m1 in rotation/, 2],
    [7, ["m2"], /keeps the API server on m1 in rotation/, 2],
    [7, ["m1"], /keeps the API server on m2 in rotation/, 4],
  ])("stops each API server in turn, when process %i logs %j as DOWN", async (pid, noticed, expected, steps) => {
    const logged = (): string =>
      noticed
        .filter((host) => lab.requests.at(-1) === `stop ${host}`)
        .map((host) => `haproxy[${pid}]: Server api/${host} is DOWN`)
        .join("\n");
    const lab = labOf({
      ...haproxy(() => "listen api\nbind :6443\nserver m1 m1:6443 check\nserver m2 m2:6443 check\n"),
      hostAt: (_from, name) => name,
      apiserverProblem: () => Promise.resolve(undefined),
      run: () => Promise.resolve({ status: 0, err: "", out: logged() }),
    });
    expect(await only("load-balancer", lab)).toMatch(expected);
    expect(lab.requests).toEqual(["stop m1", "start m1", "stop m2", "start m2"].slice(0, steps));
  });

  it.each([
    [["m1", "m2", "m3"], /^passed$/, 6],
    [["m1", "m3"], /keeps the API server on m2 in rotation/, 4],
    [["m1", "m2"], /keeps the API server on m3 in rotation/, 6],
  ])("tests three API servers in two rounds, when haproxy notices %j", async (noticed, expected, steps) => {
    const isStopped = (host: string): boolean => lab.requests.findLast((one) => one.endsWith(host)) === `stop ${host}`;
    const logged = (): string[] => noticed.filter(isStopped).map((host) => `haproxy[7]: Server api/${host} is DOWN`);
    const controlPlanes = ["m1", "m2", "m3"];
    const servers = controlPlanes.map((host) => `server ${host} ${host}:6443 check\n`);
    const inspector: Partial<ClusterInspector> = {
      ...haproxy(() => `listen api\nbind :6443\n${servers.join("")}`),
      hostAt: (_from, name) => name,
      apiserverProblem: () => Promise.resolve(undefined),
      run: () => Promise.resolve({ status: 0, err: "", out: logged().join("\n") }),
    };
    const lab = labOf(inspector, undefined, { controlPlanes });
    expect(await only("load-balancer", lab)).toMatch(expected);
    expect(lab.requests).toEqual(["stop m1", "stop m2", "start m1", "start m2", "stop m3", "start m3"].slice(0, steps));
  });

  it.each([
    ["check", /^passed$/, 4],
    ["", /^haproxy on m2 keeps the API server on m1 in rotation/, 2],
  ])(
    "tests all balancers together, on any port, when the second has the option %j",
    async (option, expected, steps) => {
      const optionOn = (host: string): string => (host === "m1" ? "check" : option);
      const logged = (host: string): string =>
        optionOn(host) && `haproxy[7]: Server api/${lab.requests.at(-1)?.replace("stop ", "")} is DOWN`;
      const lab = labOf({
        ...haproxy(
          (host) =>
            `listen web\nbind :80\nserver m1 m1:30080\nlisten api\nbind :8443\ndefault-server ${optionOn(host)}\nserver m1 m1:6443\nserver m2 m2:6443\n`,
        ),
        hostAt: (_from, name) => name,
        apiserverProblem: () => Promise.resolve(undefined),
        run: (host) => Promise.resolve({ status: 0, err: "", out: logged(host) }),
      });
      expect(await only("load-balancer", lab)).toMatch(expected);
      expect(lab.requests).toEqual(["stop m1", "start m1", "stop m2", "start m2"].slice(0, steps));
    },
  );
});

describe("traps", () => {
  const config: Answer = () => ({ data: { ClusterConfiguration: "etcd: {local: {dataDir: /var/lib/etcd}}" } });

  it("are named only if they are observed", async () => {
    expect(await findTraps(labOf({}, config))).toEqual([]);
    expect(await findTraps(labOf(restored, config, { dataDirectory: () => "/var/lib/new" }))).toEqual([
      expect.stringMatching(/`\/var\/lib\/new`, but .* `kubeadm-config` is still `\/var\/lib\/etcd`/),
      expect.stringContaining("accepts a watch from revision 300"),
    ]);
  });

  it.each([
    ["/tmp/etcd-new", [expect.stringMatching(/^etcd on m2 keeps its data in `.tmp.etcd-new`.* empty `.tmp` at boot/)]],
    ["/var/lib/link", [expect.stringContaining("empty `/run` at boot")]],
    ["/tmp-disk/etcd", []],
  ])("include a temporary data directory, which %s may be", async (directory, expected) => {
    const resolvePath = (_host: string, path: string): string => path.replace("/var/lib/link", "/run/etcd");
    const dataDirectory = (host: string): string => (host === "m2" ? directory : "/var/lib/etcd");
    expect(await findTraps(labOf({ resolvePath }, config, { isKubeadm: false, dataDirectory }))).toEqual(expected);
  });
});
