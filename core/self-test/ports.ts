/** Checks that a lab gets addresses and ports, and that connections on loopback work. */
import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Server } from "node:net";
import type { SelfTestOutcome } from "../contract/self-test/report.ts";
import { blockOf, planAddresses } from "../hosts/addresses.ts";
import { FREE_PORTS } from "./causes.ts";
import { failed, passed } from "./outcome.ts";

/** etcd's client, peer and metrics ports, the API server's, and the kubelet's. */
const USUAL_PORTS = [2379, 2380, 2381, 6443, 10_250];
/** No lab has this address, so a port is taken here only if a program listens on all addresses. */
const UNUSED_ADDRESS = "127.0.255.1";
const CONNECT_MS = 10_000;

async function listen(host: string, port: number): Promise<Server> {
  const server = createServer((socket) => socket.destroy()).listen({ host, port, exclusive: true });
  await once(server, "listening");
  return server;
}

const isInUse = (error: unknown): boolean => (error as NodeJS.ErrnoException).code === "EADDRINUSE";

async function takenPorts(): Promise<number[]> {
  const taken: number[] = [];
  for (const port of USUAL_PORTS)
    await listen(UNUSED_ADDRESS, port).then(
      (server) => once(server.close(), "close"),
      (error: unknown) => isInUse(error) && taken.push(port),
    );
  return taken;
}

/** Connects to a listener of its own. @throws a system error */
async function tryLoopback(host: string, signal: AbortSignal): Promise<void> {
  const server = await listen(host, 0);
  const socket = connect({ host, port: (server.address() as AddressInfo).port, timeout: CONNECT_MS });
  socket.on("timeout", () => socket.destroy(new Error(`connect ETIMEDOUT ${host}`)));
  try {
    await once(socket, "connect", { signal });
  } finally {
    socket.destroy();
    server.close();
  }
}

/** Taken ports are a failure only if a lab finds no others. @throws a system error if loopback does not work */
export async function checkPorts(otherBlocks: ReadonlySet<number>, signal: AbortSignal): Promise<SelfTestOutcome> {
  const taken = await takenPorts();
  const held = `Another program has taken port${taken.length === 1 ? "" : "s"} ${taken.join(", ")}.`;
  const prefix = taken.length === 0 ? "" : `${held} `;
  try {
    await tryLoopback("127.0.0.1", signal);
  } catch (error) {
    if (isInUse(error)) return failed(`${prefix}All ports that the system assigns on 127.0.0.1 are taken.`, FREE_PORTS);
    throw error;
  }
  const plan = await planAddresses(["m1", "m2", "m3"], [], otherBlocks);
  plan.release();
  if (plan.folded || blockOf(plan.hosts) === undefined) return passed(`${prefix}Labs use other ports of 127.0.0.1.`);
  await tryLoopback(plan.hosts[0]!.address, signal);
  return passed(`${prefix}Each host gets its own loopback address.`);
}
