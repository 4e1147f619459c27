/**
 * Where the system has 127.0.0.1 alone, as macOS does, a lab's hosts keep their addresses and the usual ports, and each pair of the two stands
 * for a port of that one address. It is a sum, so that every process finds the same port without asking another.
 */
import type { Address } from "./address-book.ts";

/** What each host has for itself: the ports of etcd and Kubernetes, and those that their documentation gives to further members and proxies. */
export const FOLDED_PORTS: readonly number[] = [
  2379, 2380, 2381, 6443, 10_250, 8080, 12_379, 12_380, 22_379, 22_380, 32_379, 32_380, 23_790, 23_791, 23_792, 10_248,
  10_257, 10_259,
];

/** Forty blocks from here lie between the ports above, and below those that systems give to outgoing connections. */
const FIRST = 24_000;
const PER_BLOCK = 200;
const PER_HOST = 20;

/** @param address of a host, 127.0.BLOCK.HOST. Any other port stays what it is, and all hosts share it */
export function fold({ host, port }: Address): Address {
  const [, , block = 0, number = 0] = host.split(".").map(Number);
  const slot = FOLDED_PORTS.indexOf(port);
  return { host: "127.0.0.1", port: slot < 0 ? port : FIRST + block * PER_BLOCK + number * PER_HOST + slot };
}
