/**
 * Applies random faults and workloads to a lab, and compares what the picture draws with probes: each link with a
 * connection between its ends, and each pod with crictl and the API. PICTURE_SEEDS and PICTURE_FROM choose other seeds,
 * and PICTURE_TEMPLATE=kubeadm-workers chooses the lab with one load balancer.
 */
import { connect } from "node:net";
import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { seededRandom } from "../../core/base/platform/random.ts";
import type { ComponentName } from "../../core/contract/control-plane/components.ts";
import type { Endpoint } from "../../core/contract/control-plane/endpoint.ts";
import { LAB_TEMPLATES } from "../../core/contract/labs/state.ts";
import { clusterStatusOf } from "../../renderer/derive/cluster-status.ts";
import { virtualIpsOf } from "../../renderer/derive/virtual-ips.ts";
import { type DrawnPod, podsOf } from "../../renderer/views/control-plane/pods.ts";
import { linkKey, linksOf, peerLinksOf } from "../../renderer/views/control-plane/topology.ts";
import { EmptyHosts, isBuilt } from "./empty-hosts.ts";

const FROM = Number(process.env["PICTURE_FROM"] ?? 1);
const SEEDS = Number(process.env["PICTURE_SEEDS"] ?? 3);
const { shape } = LAB_TEMPLATES.find(({ id }) => id === (process.env["PICTURE_TEMPLATE"] ?? "kubeadm-vip"))!;
const WAIT = { timeout: 120_000, interval: 500 };
const PLANES = ["m1", "m2", "m3"];
const HOSTS = [...PLANES, "m4", "m5"];
const PORTS: Partial<Record<Endpoint["name"], number>> = {
  etcd: 2379,
  "kube-apiserver": 6443,
  haproxy: shape.virtualIp ? 8443 : 6443,
};

/** A pod that was deleted before it started is terminating too, but has no sandbox. */
const isDrawnWithSandbox = ({ state, stored }: DrawnPod): boolean =>
  state === "stopping" ? stored!.runs : state === "running" || state === "unstored";

describe.skipIf(!isBuilt)("the picture of the control plane (npm run build)", { timeout: 600_000 }, () => {
  const hosts = new EmptyHosts();
  const { typed } = hosts;
  const state = () => hosts.lab.seen.feed.snapshot().state;
  const pods = () => podsOf({ stored: state().controlPlane!.stored!, running: state().controlPlane!.running! });
  const calledInSetup = new Set<string>();
  let setupCalls: readonly string[];
  const isOn = (host: string): boolean => !hosts.lab.machine(host).off;
  const must = async (script: string): Promise<void> =>
    expect(await typed(script, HOSTS.find(isOn))).not.toContain("(status");

  /** Opens a TCP connection as that program would. A lab refuses a cut connection by closing it at once. */
  function connects(from: Endpoint, host: string, port: number): Promise<boolean> {
    const machine = hosts.lab.machine(from.host);
    const book = from.name === "client" ? machine.addressBook : machine.bookOf(from.name as ComponentName);
    const address = book.resolve({ host: hosts.lab.machine(host).address, port });
    return new Promise((resolve) => {
      const socket = connect(address.port, address.host);
      socket.on("error", () => undefined).once("close", () => resolve(false));
      socket.once("connect", () => setImmediate(() => (resolve(!socket.destroyed), socket.destroy())));
      book.dialled?.(socket, address);
    });
  }

  /** Asks the member itself whether its stream to the other member is up. */
  async function hasPeer(host: string, other: string): Promise<boolean> {
    const { id } = hosts.lab.machine(other).view();
    const metrics = isOn(host)
      ? await typed("curl -s --max-time 3 127.0.0.1:2381/metrics | grep active_peers", host)
      : "";
    return metrics.includes(`Remote="${id}"} 1`);
  }

  /** @returns the pods that this API server has in etcd; undefined if it cannot read them */
  async function podsAt(host: string): Promise<string[] | undefined> {
    if (!isOn(host)) return undefined;
    const path =
      "{range .items[*]}{.metadata.name} {.spec.nodeName} {.status.phase} {.metadata.deletionTimestamp},{end}";
    const output = await typed(
      `kubectl --server https://${host}:6443 --request-timeout=3s get pods -o jsonpath='${path}'`,
      host,
    );
    return output.includes("(status")
      ? undefined
      : output
          .split(",")
          .filter((line) => line !== "")
          .map((line) => line.replace(/\S+Z$/, "terminating"))
          .sort();
  }

  /** @returns the differences between the picture and the probes */
  async function differences(): Promise<string[]> {
    const found: string[] = [];
    const compare = (what: string, drawn: unknown, probed: unknown): void => {
      if (JSON.stringify(drawn) !== JSON.stringify(probed))
        found.push(`${what}: drawn ${String(drawn)}, probed ${String(probed)}`);
    };
    const served = new Map(await Promise.all(PLANES.map(async (host) => [host, await podsAt(host)] as const)));
    const now = state();
    for (const { from, to, kind } of linksOf(now, clusterStatusOf(now))) {
      if (from.host === "") continue;
      const server = [from, to].find(({ name }) => name === "kube-apiserver");
      const isCut = !(await connects(from, to.host, PORTS[to.name]!));
      const works =
        server === undefined
          ? [...served.values()].some((answer) => answer !== undefined)
          : served.get(server.host) !== undefined;
      // A load balancer's client can be served by some API servers and not by others.
      if (server === undefined && !isCut)
        compare(linkKey(from, to), kind === "cut" || (kind === "open" && !works), false);
      else compare(linkKey(from, to), kind, isCut ? "cut" : works ? "open" : "failing");
    }
    for (const {
      hosts: [a, b],
      kind,
    } of peerLinksOf(now)) {
      const both = await Promise.all([hasPeer(a, b), hasPeer(b, a)]);
      compare(`etcd ${a} ${b}`, kind === "open", both.every(Boolean));
    }
    for (const host of HOSTS) {
      const addresses = isOn(host) ? (await typed("hostname -I", host)).trim().split(" ").slice(1) : [];
      const labels = virtualIpsOf(now).flatMap(({ address, owners }) => (owners.includes(host) ? address : []));
      compare(`addresses of ${host}`, labels, addresses);
      const listed = isOn(host)
        ? await typed(
            "crictl pods --namespace default | awk 'NR > 1' | grep -oE '(web|db|big)-[a-z0-9-]+' || true",
            host,
          )
        : "";
      const drawn = pods().filter((pod) => pod.host === host && isDrawnWithSandbox(pod));
      compare(
        `pods on ${host}`,
        drawn.map(({ name }) => name).sort(),
        listed
          .split("\n")
          .filter((name) => name !== "")
          .sort(),
      );
    }
    const stored = pods().flatMap(({ stored: pod }) =>
      pod === undefined ? [] : [`${pod.name} ${pod.node} ${pod.phase} ${pod.terminating ? "terminating" : ""}`],
    );
    for (const [host, answer] of served)
      if (answer !== undefined) compare(`stored pods, asked on ${host}`, stored.sort(), answer);
    return found;
  }

  async function heal(): Promise<void> {
    await must("fault heal");
    for (const host of PLANES) {
      await hosts.lab.machine(host).turnPart("kube-apiserver", true);
      if (shape.virtualIp) await must(`ssh ${host} systemctl start haproxy keepalived`);
      await expect.poll(() => podsAt(host), WAIT).toBeDefined();
    }
    await expect.poll(() => typed("kubectl --request-timeout=3s get nodes | grep -c ' Ready'"), WAIT).toBe("5\n");
  }

  const change = (command: string): Promise<void> =>
    expect.poll(() => typed(`${command} --request-timeout=5s`), WAIT).not.toContain("(status");

  beforeAll(async () => {
    await hosts.start(shape);
    // The lab observes only while a window is subscribed.
    hosts.lab.subscribe(() => {
      for (const { from, to } of state().controlPlane?.connections ?? [])
        if (from.name === "client") calledInSetup.add(to.name);
    });
    expect(await hosts.lab.whenFounded(240_000)).toBe(true);
    await vi.waitUntil(() => state().controlPlane?.stored?.nodes.length === HOSTS.length, WAIT);
    setupCalls = [...calledInSetup];
  }, 400_000);
  afterAll(() => hosts.close(), 60_000);

  it("draws no client's line for the lab's own setup", () => {
    expect(setupCalls).toEqual([]);
  });

  it("tells that kubectl cannot connect", async () => {
    await heal();
    await typed("kubectl --server https://m5:6443 get nodes");
    await expect
      .poll(() => state().controlPlane!.story?.steps, WAIT)
      .toMatchObject([{ path: [{ name: "client" }, { host: "m5" }], outcome: "failed" }]);
  });

  it("tells who creates, places and starts the pods of a Deployment", async () => {
    await heal();
    await change("kubectl create deployment web --image=nginx --replicas=2");
    const steps = () =>
      state().controlPlane!.story?.steps.map(
        ({ path, action, kind, count }) => `${path[0]!.name} ${action} ${count} ${kind}`,
      );
    await expect
      .poll(steps, WAIT)
      .toEqual([
        "client create 1 Deployment",
        "kube-controller-manager create 1 ReplicaSet",
        "kube-controller-manager create 2 Pod",
        "kube-scheduler bind 2 Pod",
        "kubelet start 1 Pod",
        "kubelet start 1 Pod",
      ]);
    const causes = () => steps()?.filter((_, at) => state().controlPlane!.story!.steps[at]!.beginsChain);
    expect(causes()).toEqual(["client create 1 Deployment"]);
    await change(`kubectl delete pod ${pods()[0]!.name} --wait=false`);
    await expect.poll(steps, WAIT).toEqual(expect.arrayContaining(["kubelet remove 1 Pod", "kubelet start 1 Pod"]));
    expect(causes()).toEqual(["client delete 1 Pod"]);
    await change("kubectl run bad --image=ngnix:nope");
    await expect.poll(steps, WAIT).toContain("kubelet fail 1 Pod");
    await change("kubectl delete pod bad --wait=false");
    await change("kubectl create deployment db --image=nginx");
    await change("kubectl create deployment big --image=nginx --replicas=0");
    await change("kubectl set resources deployment big --requests=cpu=1500m");
  });

  it.each(Array.from({ length: SEEDS }, (_, at) => FROM + at))("agrees with the probes: seed %i", async (seed) => {
    const random = seededRandom(seed);
    const pick = <T>(all: readonly T[]): T => all[random.below(all.length)]!;
    await heal();
    for (const name of ["web", "db", "big"])
      await change(`kubectl scale deployment ${name} --replicas=${random.below(5)}`);
    const faults: (() => string)[] = [
      () => `fault isolate ${pick(HOSTS)}`,
      () => `fault cut ${pick(["m1 m2", "m1 m3", "m2 m3", "m4 m5", "m4 m2"])}`,
      () => `fault power-off ${pick(HOSTS)}`,
      () => `fault isolate ${pick(HOSTS)} kubelet`,
      () => `fault isolate ${pick(PLANES)} kube-scheduler`,
      () => `ssh ${pick(PLANES)} mv /etc/kubernetes/manifests/kube-apiserver.yaml /etc/kubernetes/`,
      ...(shape.virtualIp
        ? [
            () => `ssh ${pick(PLANES)} systemctl stop ${pick(["haproxy", "keepalived"])}`,
            () => `ssh ${pick(PLANES)} iptables -A INPUT -p vrrp -j DROP`,
          ]
        : []),
    ];
    const applied: string[] = [];
    for (let round = 0; round < 3; round++) {
      // A fault can be impossible after an earlier fault, and then changes nothing.
      applied.push(pick(faults)());
      await typed(applied.at(-1)!, HOSTS.find(isOn));
      await expect.poll(differences, { ...WAIT, message: `PICTURE_FROM=${seed}: ${applied.join("; ")}` }).toEqual([]);
    }
  });

  it("shows a pod as terminating if it is deleted before its unreachable kubelet has started it", async () => {
    await heal();
    await must("fault isolate m5 kubelet");
    await change(`kubectl run web-late --image=nginx --overrides='{"spec":{"nodeName":"m5"}}'`);
    await change("kubectl delete pod web-late --wait=false");
    await expect
      .poll(() => pods().find(({ name }) => name === "web-late"), WAIT)
      .toMatchObject({ host: "m5", state: "stopping", stored: { runs: false } });
    await expect.poll(differences, WAIT).toEqual([]);
  });

  it("shows that pods outlive a lost quorum, and that a dead node's pods are still Running in the API", async () => {
    await heal();
    for (const [name, replicas] of Object.entries({ web: 4, db: 0, big: 0 }))
      await change(`kubectl scale deployment ${name} --replicas=${replicas}`);
    await expect.poll(() => pods().map((pod) => pod.state), WAIT).toEqual(Array(4).fill("running"));
    const { host: dead } = pods()[0]!;
    await must("fault power-off m2; fault power-off m3");
    await expect.poll(() => clusterStatusOf(state()).leader, WAIT).toBeNull();
    await expect.poll(differences, WAIT).toEqual([]);
    expect(pods().map((pod) => pod.state)).toEqual(Array(4).fill("running"));
    await must(`fault power-off ${dead}`);
    await expect
      .poll(() => pods().filter(({ host }) => host === dead)[0], WAIT)
      .toMatchObject({ state: "missing", stored: { phase: "Running" } });
  });
});
