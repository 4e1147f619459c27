/**
 * Allocates loopback addresses for a lab's hosts. If the OS can bind all of 127/8, each host gets its own address
 * (127.0.1.1, 127.0.1.2, ...) with etcd's usual ports, and a second lab takes the next block (127.0.2.x).
 * If only 127.0.0.1 can be bound, hosts keep these addresses, but the address book maps ("folds") them onto ports of
 * 127.0.0.1. For programs that do not use an address book there is a third mode: all hosts share 127.0.0.1, and their
 * files specify distinct ports.
 */
import { createServer, type Server } from "node:net";
import { mapToLoopback, MAPPED_PORTS } from "../base/platform/port-mapping.ts";
import type { HostAddresses } from "../base/probe/channel.ts";

const CLIENT_PORT = 2379;
const PEER_PORT = 2380;
const METRICS_PORT = 2381;
/** kube-apiserver's --secure-port */
export const APISERVER_PORT = 6443;
/** etcd's client port before 2.0, which old tutorials still use. */
const OLD_CLIENT_PORT = 4001;
/** Held open while a lab owns its address block, so that no other lab takes the block. */
const CLAIM_PORT = 2378;
const BLOCKS = 40;
const HEALTH_PORTS = [10_248, 10_257, 10_259];

export interface HostAddress {
  readonly host: string;
  readonly address: string;
  readonly clientPort: number;
  readonly peerPort: number;
  /** kube-apiserver's port: 6443 if the host has its own address and the port is free. */
  readonly apiserverPort: number;
}

export interface AddressPlan {
  readonly hosts: readonly HostAddress[];
  /** The addresses exist only in the hosts' address books. */
  readonly folded: boolean;
  /** Releases the claim on the addresses. */
  release(): void;
}

/** @returns undefined if the port cannot be bound */
function listen(address: string, port: number): Promise<Server | undefined> {
  return new Promise((resolve) => {
    const server = createServer((socket) => socket.destroy());
    server.once("error", () => resolve(undefined));
    server.listen({ host: address, port, exclusive: true }, () => {
      server.unref();
      resolve(server);
    });
  });
}

function close(server: Server): Promise<void> {
  return new Promise((resolve) => server.close(() => resolve()));
}

async function portFree(address: string, port: number): Promise<boolean> {
  const server = await listen(address, port);
  if (server === undefined) return false;
  await close(server);
  return true;
}

/**
 * @param preferred the lab's previous addresses, reused if they are free
 * @param others blocks of other labs, which may not be running now; used last
 * @param mayFold false if the addresses must work without an address book
 */
export async function planAddresses(
  hosts: readonly string[],
  preferred: readonly HostAddress[] = [],
  others: ReadonlySet<number> = new Set(),
  mayFold = true,
): Promise<AddressPlan> {
  const before = preferred.length === hosts.length ? blockOf(preferred) : undefined;
  const blocks = Array.from({ length: BLOCKS }, (_, at) => at + 1);
  const rank = (block: number): number => (block === before ? 0 : others.has(block) ? 2 : 1);
  blocks.sort((a, b) => rank(a) - rank(b) || a - b);
  return (
    (await planOwn(hosts, preferred, blocks)) ??
    (mayFold ? await planFolded(hosts, blocks) : undefined) ??
    planPorts(hosts, preferred)
  );
}

export function hostsIn(block: number, hosts: readonly string[]): HostAddress[] {
  return hosts.map((host, at) => ({
    host,
    address: `127.0.${block}.${at + 1}`,
    clientPort: CLIENT_PORT,
    peerPort: PEER_PORT,
    apiserverPort: APISERVER_PORT,
  }));
}

async function planOwn(
  hosts: readonly string[],
  preferred: readonly HostAddress[],
  blocks: readonly number[],
): Promise<AddressPlan | undefined> {
  for (const block of blocks) {
    const claim = await listen(`127.0.${block}.1`, CLAIM_PORT);
    if (claim === undefined) continue;
    const plan = hostsIn(block, hosts);
    const free = await Promise.all(
      plan.flatMap((one) => [portFree(one.address, one.clientPort), portFree(one.address, one.peerPort)]),
    );
    if (free.every(Boolean)) {
      const apiservers = await Promise.all(
        plan.map((one) =>
          apiserverPort(one.address, preferred.find((other) => other.host === one.host)?.apiserverPort),
        ),
      );
      return {
        hosts: plan.map((one, at) => ({ ...one, apiserverPort: apiservers[at]! })),
        folded: false,
        release: () => claim.close(),
      };
    }
    await close(claim);
  }
  return undefined;
}

async function planFolded(hosts: readonly string[], blocks: readonly number[]): Promise<AddressPlan | undefined> {
  for (const block of blocks) {
    // No host has the number 0.
    const claimed = mapToLoopback({ host: `127.0.${block}.0`, port: CLIENT_PORT });
    const claim = await listen(claimed.host, claimed.port);
    if (claim === undefined) continue;
    const plan = hostsIn(block, hosts);
    const places = plan.flatMap(({ address }) => MAPPED_PORTS.map((port) => mapToLoopback({ host: address, port })));
    const free = await Promise.all(places.map(({ host, port }) => portFree(host, port)));
    if (free.every(Boolean)) return { hosts: plan, folded: true, release: () => claim.close() };
    await close(claim);
  }
  return undefined;
}

/**
 * etcd's metrics port on a kubeadm host. If hosts share an address, it is derived from the client port and stays below
 * the OS's ephemeral range.
 */
export function metricsPort({ clientPort }: HostAddress): number {
  return clientPort === CLIENT_PORT ? METRICS_PORT : 11_000 + (clientPort % 13_000);
}

/** Like `metricsPort`, for the health ports of the kubelet, the controller manager and the scheduler. */
export function sidePort(host: HostAddress, usual: number): number {
  return host.clientPort === CLIENT_PORT ? usual : 1024 + (host.clientPort % 2500) * 3 + HEALTH_PORTS.indexOf(usual);
}

/**
 * Another API server on this computer may hold 6443 on all addresses. The lab then picks another port but keeps its
 * addresses.
 */
async function apiserverPort(address: string, before: number = APISERVER_PORT): Promise<number> {
  const server =
    (await listen(address, before)) ?? (await listen(address, APISERVER_PORT)) ?? (await listen(address, 0));
  const bound = server?.address();
  if (server === undefined || bound === null || typeof bound !== "object")
    throw new Error(`no free port on ${address}`);
  await close(server);
  return bound.port;
}

/** The L in 127.0.L.x, or undefined if the hosts share an address. */
export function blockOf(hosts: readonly Pick<HostAddress, "address">[]): number | undefined {
  const block = /^127\.0\.(\d+)\.1$/.exec(hosts[0]?.address ?? "")?.[1];
  return block === undefined || block === "0" ? undefined : Number(block);
}

/** Allocates ports on 127.0.0.1 for each host. @param preferred reused if they are free */
export async function planPorts(hosts: readonly string[], preferred: readonly HostAddress[]): Promise<AddressPlan> {
  const held: Server[] = [];
  const take = async (wanted: number | undefined): Promise<number> => {
    const server =
      (wanted === undefined ? undefined : await listen("127.0.0.1", wanted)) ?? (await listen("127.0.0.1", 0));
    const address = server?.address();
    if (server === undefined || address === null || typeof address !== "object")
      throw new Error("no free port on 127.0.0.1");
    held.push(server);
    return address.port;
  };
  const plan: HostAddress[] = [];
  for (const host of hosts) {
    const before = preferred.find((one) => one.host === host && one.address === "127.0.0.1");
    plan.push({
      host,
      address: "127.0.0.1",
      clientPort: await take(before?.clientPort),
      peerPort: await take(before?.peerPort),
      apiserverPort: await take(before?.apiserverPort),
    });
  }
  await Promise.all(held.map(close));
  return { hosts: plan, folded: false, release: () => undefined };
}

/** The names that resolve to a host: m1, host1, etcd-m1. */
export function namesOf(host: string): string[] {
  const number = /^m(\d+)$/.exec(host)?.[1];
  return [host, `etcd-${host}`, ...(number === undefined ? [] : [`host${number}`, `etcd${number}`])];
}

/**
 * The address table that programs on host `self` receive.
 * @param past earlier addresses of the lab, which members may have stored; they map to the current ones
 */
export function hostAddresses(self: string, plan: readonly HostAddress[], past: readonly HostAddress[]): HostAddresses {
  const hosts: Record<string, string> = {};
  const ports: Record<string, number> = {};
  const taken = new Set(plan.flatMap((one) => [one.clientPort, one.peerPort, one.apiserverPort]));
  for (const one of plan) {
    const names = [...namesOf(one.host), ...(one.host === self ? ["localhost", "127.0.0.1"] : [])];
    const before = past.filter((other) => other.host === one.host);
    for (const old of before) if (old.address !== one.address && old.address !== "127.0.0.1") names.push(old.address);
    for (const name of names) {
      hosts[name] = one.address;
      ports[`${name}:${OLD_CLIENT_PORT}`] = one.clientPort;
      if (one.clientPort !== CLIENT_PORT) ports[`${name}:${CLIENT_PORT}`] = one.clientPort;
      if (one.clientPort !== CLIENT_PORT) ports[`${name}:${METRICS_PORT}`] = metricsPort(one);
      if (one.clientPort !== CLIENT_PORT)
        for (const port of HEALTH_PORTS) ports[`${name}:${port}`] = sidePort(one, port);
      if (one.peerPort !== PEER_PORT) ports[`${name}:${PEER_PORT}`] = one.peerPort;
      if (one.apiserverPort !== APISERVER_PORT) ports[`${name}:${APISERVER_PORT}`] = one.apiserverPort;
    }
    for (const old of before) {
      if (old.address !== "127.0.0.1" || one.address !== "127.0.0.1") continue;
      // A port that another host now uses must keep mapping to that host.
      if (!taken.has(old.clientPort)) ports[`127.0.0.1:${old.clientPort}`] = one.clientPort;
      if (!taken.has(old.peerPort)) ports[`127.0.0.1:${old.peerPort}`] = one.peerPort;
      if (!taken.has(old.apiserverPort)) ports[`127.0.0.1:${old.apiserverPort}`] = one.apiserverPort;
    }
  }
  return { self, hosts, ports };
}
