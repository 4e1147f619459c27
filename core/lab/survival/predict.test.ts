import { describe, expect, it } from "vitest";
import type { Apiserver, Backend, Cluster, Layout, Member, Place } from "./layout.ts";
import { predict, predictLoss } from "./predict.ts";

const etcdAt = (host: string, port = 2379): Place => ({ host, port });
const apiAt = (host: string): Place => ({ host, port: 6443 });
const member = (host: string, rest: Partial<Member> = {}): Member => ({
  host,
  ports: [2379, 2380],
  isLearner: false,
  state: "up",
  ...rest,
});
const cluster = (...members: (string | Member)[]): Cluster => ({
  members: members.map((one) => (typeof one === "string" ? member(one) : one)),
  alarms: [],
});
const apiserver = (host: string, members = [host], rest: Partial<Apiserver> = {}): Apiserver => ({
  ...apiAt(host),
  isServing: true,
  etcd: members.map((one) => etcdAt(one)),
  overrides: [],
  ...rest,
});
const client = (host: string, server = host): Layout["clients"][number] => ({
  host,
  target: apiAt(server),
  works: true,
});

const THREE = ["m1", "m2", "m3"];
const plain = (rest: Partial<Layout> = {}): Layout => ({
  hosts: THREE,
  zones: [],
  off: [],
  cuts: [],
  lossy: [],
  etcd: cluster(...THREE),
  otherClusters: [],
  hasKubernetes: false,
  apiservers: [],
  balancers: [],
  virtualIps: [],
  clients: [],
  listening: [],
  ...rest,
});
const stacked = (rest: Partial<Layout> = {}): Layout =>
  plain({
    hosts: [...THREE, "m4"],
    hasKubernetes: true,
    apiservers: THREE.map((host) => apiserver(host)),
    clients: THREE.map((host) => client(host)),
    ...rest,
  });
/** A load balancer on m4 in front of m1 to m3, and a worker on m5. */
const balanced = (backend: Partial<Backend>, rest: Partial<Layout> = {}): Layout =>
  stacked({
    hosts: [...THREE, "m4", "m5"],
    balancers: [
      {
        ...apiAt("m4"),
        usesFirst: false,
        backends: THREE.map((host) => ({ target: apiAt(host), isBackup: false, check: "health", ...backend })),
      },
    ],
    clients: [client("m5", "m4")],
    ...rest,
  });

function effect(column: "writes" | "reads" | "api", layout: Layout, ...lost: string[]): string {
  const { outcome, reason } = predictLoss(layout, lost)[column]!;
  return `${outcome}: ${reason}`;
}

describe("etcd", () => {
  it("writes and reads linearizably while a majority is left", () => {
    expect(effect("writes", plain(), "m1")).toBe("continues: 2 of 3 voters are left; a majority is 2");
    expect(effect("reads", plain(), "m1")).toBe("continues: a majority confirms linearizable reads");
    expect(predictLoss(plain(), ["m1"])).not.toHaveProperty("api");
  });

  it("serves only serializable reads without a majority, and none without a member", () => {
    expect(effect("writes", plain(), "m1", "m2")).toBe("stops: 1 of 3 voters is left; a majority is 2");
    expect(effect("reads", plain(), "m1", "m2")).toMatch(/^partial: m3 can answer, possibly with stale data/);
    expect(effect("reads", plain(), ...THREE)).toBe("stops: no member is left");
    expect(effect("writes", plain({ etcd: cluster("m1", "m2", "m3", "m4") }), "m1", "m2")).toMatch(/^stops.* is 3$/);
  });

  it("counts a learner for serializable reads, but not for the majority", () => {
    const layout = plain({ etcd: cluster("m1", member("m2", { isLearner: true })) });
    expect(effect("writes", layout, "m2")).toBe("continues: 1 of 1 voter is left; a majority is 1");
    expect(effect("writes", layout, "m1")).toMatch(/^stops/);
    expect(effect("reads", layout, "m1")).toMatch(/^partial: m2 /);
  });

  it("counts members that are down and hosts that are off as lost", () => {
    const down = plain({ etcd: cluster("m1", "m2", member("m3", { state: "down" })) });
    expect(predict(down).answer).toBe(
      "Writes stop if m1 or m2 is lost; the cluster survives the loss of any other host.",
    );
    expect(predict(down).notes).toEqual(["Every row counts the member on m3 as down already."]);
    expect(predict(plain({ off: ["m2", "m3"] })).answer).toBe(
      "Writes fail even now: 1 of 3 voters is left; a majority is 2.",
    );
  });

  it("counts cut links, in either direction", () => {
    const layout = plain({ cuts: [["m3", "m1"]] });
    expect(effect("writes", layout, "m2")).toBe("stops: 2 of 3 voters are left, but no 2 of them can reach each other");
    expect(effect("writes", layout, "m3")).toMatch(/^continues/);
  });

  it("stops writes during an alarm", () => {
    const layout = stacked({ etcd: { ...cluster(...THREE), alarms: ["NOSPACE"] } });
    expect(effect("writes", layout, "m1")).toBe("stops: etcd has raised NOSPACE");
    expect(effect("reads", layout, "m1")).toMatch(/^continues/);
    expect(effect("api", layout, "m1")).toBe("partial: etcd has raised NOSPACE, so writes fail");
  });

  it.each<[string, Partial<Layout>]>([
    ["a member follows no leader", { etcd: cluster("m1", "m2", member("m3", { state: "doubtful" })) }],
    ["a member is outside the lab", { etcd: cluster("m1", "m2", member("", { state: "unknown" })) }],
    ["a link loses messages", { lossy: [["m2", "m3"]] }],
    ["no member lists the members", { etcd: "unknown" }],
  ])("is not known to continue if %s", (_, rest) => {
    for (const column of ["writes", "reads", "api"] as const)
      expect(effect(column, stacked({ listening: THREE.map((host) => etcdAt(host)), ...rest }), "m1")).toMatch(
        /^unknown/,
      );
  });
});

describe("the Kubernetes API", () => {
  it("needs an API server and etcd's quorum", () => {
    expect(effect("api", stacked(), "m1")).toBe("continues: the remaining clients use the API servers on m2 and m3");
    expect(effect("api", stacked(), "m1", "m2")).toBe("stops: etcd has no quorum");
    expect(effect("api", stacked({ apiservers: [apiserver("m1")] }), "m1")).toBe("stops: no API server is left");
  });

  it("stops for clients whose address is lost, although other API servers work", () => {
    expect(effect("api", stacked({ clients: THREE.map((host) => client(host, "m1")) }), "m1")).toBe(
      "stops: the address is that of the API server on m1; clients cannot reach the working API servers on m2 and m3",
    );
    expect(effect("api", stacked({ clients: [client("m2"), client("m4", "m1")] }), "m1")).toBe(
      "partial: for clients on m4, the address is that of the API server on m1",
    );
    expect(effect("api", balanced({}), "m4")).toMatch(/^stops: the load balancer is on m4; /);
  });

  it("follows each API server's own etcd endpoints", () => {
    const external = (members: string[]): Layout =>
      stacked({ apiservers: [apiserver("m4", members)], clients: [client("m4")] });
    expect(effect("api", external(["m1"]), "m1")).toBe("stops: the API server on m4 uses only the member on m1");
    expect(effect("api", external(THREE), "m1")).toMatch(/^continues/);
    const cuts = [["m3", "m1"] as const, ["m3", "m2"] as const];
    expect(effect("api", { ...external(THREE), cuts })).toBe("partial: the member on m3 is cut off from the majority");
  });

  it("depends on the load balancer's health checks", () => {
    expect(effect("api", balanced({}), "m1")).toBe("continues: the load balancer on m4 uses m2 and m3");
    expect(effect("api", balanced({ check: "port" }), "m1")).toMatch(/^continues/);
    expect(effect("api", balanced({ check: "none" }), "m1")).toMatch(/^unknown: .* does not check m1/);
    expect(effect("api", balanced({ isBackup: true }), "m1")).toBe("continues: the load balancer on m4 uses m2");
    const apiservers = [apiserver("m1"), apiserver("m2", ["m1"]), apiserver("m3")];
    expect(effect("api", balanced({}, { apiservers }), "m1")).toBe("continues: the load balancer on m4 uses m3");
    expect(effect("api", balanced({ check: "port" }, { apiservers }), "m1")).toMatch(
      /^partial: .* keeps using m2: the API server on m2 uses only the member on m1$/,
    );
    expect(effect("api", balanced({ target: apiAt("m4") }))).toMatch(/^stops: the load balancers form a loop/);
  });

  it("loses the resources of a second etcd cluster with that cluster", () => {
    const overrides = [{ resource: "events", etcd: [etcdAt("m3", 2479)] }];
    const layout = stacked({
      otherClusters: [cluster(member("m3", { ports: [2479, 2480] }))],
      apiservers: THREE.map((host) => apiserver(host, [host], { overrides })),
    });
    expect(effect("api", layout, "m1")).toMatch(/^continues/);
    expect(effect("api", layout, "m3")).toMatch(/^partial: .*requests for events fail.* uses only the member on m3/);
    expect(effect("writes", layout, "m3")).toMatch(/^continues/);
  });

  it.each<[string, Partial<Layout>]>([
    ["a kubeconfig does not work now", { clients: [{ ...client("m2"), works: false }] }],
    ["a kubeconfig names an address outside the lab", { clients: [{ ...client("m2"), target: null }] }],
    ["no kubeconfig is left", { clients: [client("m1")] }],
    ["an API server is starting", { apiservers: [apiserver("m2", ["m2"], { isServing: false })] }],
    ["an unknown program is in the way", { clients: [client("m2", "m4")], listening: [apiAt("m4")] }],
    [
      "the load balancer's configuration is not known",
      { clients: [client("m2", "m4")], balancers: [{ ...apiAt("m4"), backends: "is paused", usesFirst: false }] },
    ],
  ])("is not known to continue if %s", (_, rest) => {
    expect(effect("api", stacked(rest), "m1")).toMatch(/^unknown/);
  });
});

describe("the table", () => {
  const zones = [
    { name: "dc1", hosts: ["m1", "m2"] },
    { name: "dc2", hosts: ["m3"] },
  ];

  it("has a row for each zone and each host", () => {
    expect(predict(plain({ zones })).rows.map(({ name }) => name)).toEqual(["dc1", "dc2", ...THREE]);
  });

  it.each<[Layout, string]>([
    [plain(), "The cluster survives the loss of any one host."],
    [plain({ hosts: ["m1"], etcd: cluster("m1") }), "Writes stop if any one host is lost."],
    [plain({ zones }), "Writes stop if zone dc1 is lost; the cluster survives the loss of any other host or zone."],
    [
      balanced({}),
      "Clients lose all or part of the Kubernetes API if m4 is lost; what happens if m5 is lost is not known; the cluster survives the loss of any other host.",
    ],
    [plain({ etcd: "unknown" }), "What happens if any one host is lost is not known."],
  ])("answers in one sentence (%#)", (layout, answer) => {
    expect(predict(layout).answer).toBe(answer);
  });

  it("has the same basis with a host off, and another after a change of the membership", () => {
    const { basis } = predict(plain());
    expect(predict(plain({ off: ["m3"], etcd: cluster("m1", "m2", member("m3", { state: "down" })) })).basis).toBe(
      basis,
    );
    expect(predict(plain({ etcd: cluster("m1", "m2") })).basis).not.toBe(basis);
  });
});
