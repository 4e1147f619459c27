/** Finds the process at the other end of a loopback connection. Linux only: it reads /proc. */
import { readdirSync, readlinkSync } from "node:fs";
import { readFile } from "node:fs/promises";
import type { Socket } from "node:net";
import { setTimeout } from "node:timers/promises";

const BATCH_MS = 50;
let nextTable: Promise<string> | undefined;

/** The kernel takes tens of milliseconds to list its sockets, so connections that arrive together share one list. */
function socketTable(): Promise<string> {
  return (nextTable ??= setTimeout(BATCH_MS).then(() => {
    nextTable = undefined;
    return readFile("/proc/net/tcp", "latin1");
  }));
}

/** @returns undefined if none of the processes has the other end, or if it has been closed */
export async function dialerOf(accepted: Socket, pids: readonly number[]): Promise<number | undefined> {
  const { remoteAddress, remotePort, localAddress, localPort } = accepted;
  if (remoteAddress === undefined || localAddress === undefined) return undefined;
  const ends = ` ${procAddress(remoteAddress, remotePort!)} ${procAddress(localAddress, localPort!)} `;
  // The state, the queues, the timer, the retransmissions, the user and the probes come before the inode.
  const inode = new RegExp(String.raw`${ends}(?:\S+ +){6}(\d+)`).exec(await socketTable())?.[1];
  return inode === undefined ? undefined : pids.find((pid) => hasOpen(pid, `socket:[${inode}]`));
}

/** 127.0.0.1:2380 is 0100007F:094C. */
function procAddress(address: string, port: number): string {
  const bytes = Buffer.from(address.split(".").map(Number).reverse());
  return `${bytes.toString("hex")}:${port.toString(16).padStart(4, "0")}`.toUpperCase();
}

function hasOpen(pid: number, target: string): boolean {
  const descriptors = unlessGone(() => readdirSync(`/proc/${pid}/fd`)) ?? [];
  return descriptors.some((fd) => unlessGone(() => readlinkSync(`/proc/${pid}/fd/${fd}`)) === target);
}

/** A process can close a file, or exit, at any moment. */
function unlessGone<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch (error) {
    if (["ENOENT", "ESRCH", "EACCES"].includes((error as NodeJS.ErrnoException).code ?? "")) return undefined;
    throw error;
  }
}
