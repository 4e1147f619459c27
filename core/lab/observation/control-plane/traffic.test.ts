import { EventEmitter } from "node:events";
import type { Socket } from "node:net";
import { expect, it } from "vitest";
import { ManualClock } from "../../../base/platform/testing/manual-clock.ts";
import { socketKey } from "../../../base/probe/traffic-facts.ts";
import type { Endpoint } from "../../../contract/control-plane/endpoint.ts";
import { SocketOwners } from "../../../hosts/control-plane/socket-owners.ts";
import { Connections, endpointKey } from "./connections.ts";
import { Senders } from "./senders.ts";
import { MARKS_MAX, type SeenTraffic, TrafficMarks } from "./traffic-marks.ts";

const SERVER = { host: "127.0.1.1", port: 6443 };
const server: Endpoint = { host: "m1", name: "kube-apiserver" };
const kubelet: Endpoint = { host: "m2", name: "kubelet" };
const client: Endpoint = { host: "m1", name: "client" };

function twoHosts() {
  const clock = new ManualClock();
  const hosts = [1, 2].map((number) => ({
    name: `m${number}`,
    apiserverAddress: { ...SERVER, host: `127.0.1.${number}` },
    links: { sockets: new SocketOwners(clock, () => undefined) },
  }));
  const senders = new Senders(hosts);
  const senderAt = (port: number): string[] =>
    senders
      .pathTo("m1", { socket: socketKey(port, SERVER.host, SERVER.port), since: clock.now() })
      .slice(0, -1)
      .map(endpointKey);
  return { clock, senders, senderAt, owners: hosts.map(({ links }) => links.sockets) };
}

it("does not attribute a port to a program that closed it long ago", () => {
  const { clock, owners, senderAt } = twoHosts();
  const socket = Object.assign(new EventEmitter(), {
    localPort: 40_000,
    remoteAddress: SERVER.host,
    remotePort: SERVER.port,
  });
  owners[1]!.observerFor("kubelet").opened(socket as unknown as Socket);
  socket.emit("connect");
  socket.emit("close");
  expect(senderAt(40_000)).toEqual(["m2/kubelet"]);
  clock.advanceSync(60_000);
  expect(senderAt(40_000)).toEqual(["/client"]);
});

it("leaves out the sender while installed kubectls of two hosts call the same server", () => {
  const { clock, owners, senderAt } = twoHosts();
  const exited = owners[0]!.observerFor("client").delegated(SERVER);
  expect(senderAt(1)).toEqual(["m1/client"]);
  owners[1]!.observerFor("client").delegated(SERVER);
  expect(senderAt(2)).toEqual([]);
  exited();
  clock.advanceSync(1);
  expect(senderAt(3)).toEqual(["m2/client"]);
});

it("knows no program at a port on which none listens", () => {
  const { senders } = twoHosts();
  expect([senders.listenerAt(SERVER), senders.listenerAt({ ...SERVER, port: 1 })]).toEqual([server, undefined]);
});

it("lists a connection while it has a watch, or was used recently", () => {
  const connections = new Connections();
  connections.watched("m1", [
    [kubelet, server],
    [kubelet, server],
  ]);
  connections.used([client, server], 0);
  expect(connections.list(1000).map(({ watches }) => watches)).toEqual([0, 2]);
  expect(connections.list(60_000)).toEqual([{ from: kubelet, to: server, watches: 2 }]);
  connections.closed(server);
  // A client comes and goes, but a kubelet needs its connection.
  expect(connections.list(60_000)).toEqual([{ from: kubelet, to: server, watches: 0, lost: true }]);
});

const seen = (part: Partial<SeenTraffic>): SeenTraffic => ({
  at: 0,
  kind: "request",
  path: [client, server],
  verb: "patch",
  resource: "nodes",
  name: "m2",
  outcome: "done",
  revision: 0,
  ...part,
});

it("distinguishes a node's heartbeat from a user's change of the node", () => {
  const marks = new TrafficMarks();
  for (const revision of [1, 2])
    marks.add(seen({ kind: "event", verb: "MODIFIED", path: [server, kubelet], revision }));
  marks.add(seen({ path: [kubelet, server], resource: "nodes/status", revision: 1 }));
  marks.add(seen({ revision: 2 }));
  expect(marks.take().map(({ kind, heartbeat }) => `${kind} ${heartbeat}`)).toEqual([
    "request true",
    "request false",
    "event true",
    "event false",
  ]);
});

it("merges a flood into a bounded batch that still counts every request of a route", () => {
  const marks = new TrafficMarks();
  for (let count = 0; count < 1000; count++) marks.add(seen({}));
  expect(marks.take().map(({ like }) => like)).toEqual([undefined, undefined, undefined, 997]);
  for (let count = 0; count < 1000; count++) marks.add(seen({ verb: `v${count}` }));
  expect(marks.take()).toHaveLength(MARKS_MAX);
});

it("keeps a load balancer's connection to a server that it has used, until the load balancer stops", () => {
  const [connections, balancer] = [new Connections(), { host: "m4", name: "haproxy" } as const];
  connections.used([client, balancer, server], 0);
  connections.list(0);
  connections.closed(server);
  expect(connections.list(60_000)).toEqual([{ from: balancer, to: server, watches: 0 }]);
  connections.closed(balancer);
  expect(connections.list(60_000)).toEqual([]);
});

it("reports a failed discovery only for kubectl", () => {
  const reported: unknown[] = [];
  const observer = new SocketOwners(new ManualClock(), (request) => reported.push(request)).observerFor("client");
  const kubectl = { command: "kubectl get", session: "1" };
  observer.unanswered(SERVER, "GET", "/api");
  observer.unanswered(SERVER, "GET", "/api", kubectl);
  expect(reported).toEqual([{ from: "client", to: SERVER, verb: "get", resource: "", name: "", kubectl }]);
});
