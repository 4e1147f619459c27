/**
 * A host's listening and connected sockets. The connections are those that your computer's kernel reports for etcd and
 * the API server.
 */
import { readFileSync } from "node:fs";
import type { Address } from "../../base/platform/address-book.ts";
import type { ProcessRow, ShellHost, ShellWorld } from "../world.ts";
import { descriptorsOf, ifKnown } from "./usage.ts";

export interface Socket {
  readonly process: ProcessRow;
  readonly fd: number;
  readonly local: Address;
  /** undefined for a listening socket */
  readonly peer: Address | undefined;
  /** bytes in the receive queue and in the send queue */
  readonly received: number;
  readonly sent: number;
}

/** The first listening file descriptor of a typical Go program. */
const FIRST_FD = 7;
const ESTABLISHED = "01";
/** These programs usually listen on the wildcard address. */
const ON_ALL_ADDRESSES = /^(\S*\/)?(haproxy|kube-apiserver|kubelet)( |$)/;

export function listenersOf(host: ShellHost): Socket[] {
  return host.processes().flatMap((process) => {
    const [, address, port] = /--listen-metrics-urls[= ]https?:\/\/([\d.]+):(\d+)/.exec(process.command) ?? [];
    const secondary = ON_ALL_ADDRESSES.test(process.command) ? (host.network?.addresses ?? []) : [];
    const places = [host, ...secondary].flatMap((own) =>
      (process.ports ?? []).map((one) => ({ host: own.address, port: one })),
    );
    if (address !== undefined) places.push({ host: address, port: Number(port) });
    return places.map((local, at) => ({ process, fd: FIRST_FD + at, local, peer: undefined, received: 0, sent: 0 }));
  });
}

/** `0100007F:094B`, as a little-endian machine writes 127.0.0.1:2379 */
function addressOf(text: string): Address {
  const [host = "", port = ""] = text.split(":");
  return { host: Buffer.from(host, "hex").reverse().join("."), port: Number.parseInt(port, 16) };
}

/** @returns undefined if the operating system does not report connections */
export function connectionsOf(host: ShellHost, world: ShellWorld): Socket[] | undefined {
  const table = ifKnown(() => readFileSync("/proc/net/tcp", "latin1"));
  if (table === undefined) return undefined;
  const owners = new Map(
    world
      .hostNames()
      .map((name) => world.host(name)!)
      .flatMap((on) =>
        on
          .processes()
          .flatMap((process) => descriptorsOf(process).map(({ fd, target }) => [target, { on, process, fd }] as const)),
      ),
  );
  const ends = new Map(
    table.split("\n").flatMap((line) => {
      const [, local = "", peer = "", state, queues = "", , , , , inode] = line.trim().split(/\s+/);
      const owner = owners.get(`socket:[${inode}]`);
      return state === ESTABLISHED && owner !== undefined
        ? [[`${local} ${peer}`, { ...owner, local, peer, queues }] as const]
        : [];
    }),
  );
  return [...ends.values()]
    .filter(({ on }) => on.name === host.name)
    .map(({ process, fd, local, peer, queues }) => {
      const [sent = 0, received = 0] = queues.split(":").map((one) => Number.parseInt(one, 16));
      // all clients connect from 127.0.0.1, so identify the host by the owner of the client socket
      const other = addressOf(peer);
      const from = ends.get(`${peer} ${local}`)?.on.address ?? other.host;
      return {
        process,
        fd,
        local: { ...addressOf(local), host: host.address },
        peer: { ...other, host: from },
        received,
        sent,
      };
    });
}
