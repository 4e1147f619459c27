/**
 * On a system whose only loopback address is 127.0.0.1, such as macOS, lab hosts keep their addresses and standard
 * ports, and each address and port pair is mapped ("folded") to a port on 127.0.0.1. The mapping is arithmetic, so
 * every process computes the same port without coordination.
 */
import type { Address } from "./address-book.ts";

/**
 * The ports that are mapped per host: those of etcd and Kubernetes, and those that their documentation uses for
 * additional members, proxies and load balancers.
 */
export const MAPPED_PORTS: readonly number[] = [
  2379, 2380, 2381, 6443, 10_250, 8080, 12_379, 12_380, 22_379, 22_380, 32_379, 32_380, 23_790, 23_791, 23_792, 10_248,
  10_257, 10_259, 8443, 16_443,
];

/** Forty blocks starting here avoid the ports above and stay below the ephemeral port range. */
const FIRST = 24_000;
const PER_BLOCK = 200;
const PER_HOST = 20;

/** @param address a host address, 127.0.BLOCK.HOST. Any other port is unchanged and shared by all hosts */
export function mapToLoopback({ host, port }: Address): Address {
  const [, , block = 0, number = 0] = host.split(".").map(Number);
  const slot = MAPPED_PORTS.indexOf(port);
  return { host: "127.0.0.1", port: slot < 0 ? port : FIRST + block * PER_BLOCK + number * PER_HOST + slot };
}
