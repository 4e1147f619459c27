/** The connections between programs: those with open watches, and those that have recently carried something. */
import type { Connection } from "../../../contract/control-plane/state.ts";
import type { Endpoint } from "../../../contract/control-plane/endpoint.ts";

/** Longer than the 10 s between a kubelet's heartbeats. */
const RECENT_MS = 12_000;

type Hop = Pick<Connection, "from" | "to">;

export const endpointKey = ({ host, name }: Endpoint): string => `${host}/${name}`;
const keyOf = ({ from, to }: Hop): string => `${endpointKey(from)}>${endpointKey(to)}`;
const hopsOf = (path: readonly Endpoint[]): Hop[] => path.slice(1).map((to, at) => ({ from: path[at]!, to }));

export class Connections {
  /** by the host of the API server that reported them: the path of each watch */
  private readonly watches = new Map<string, readonly (readonly Endpoint[])[]>();
  private readonly recent = new Map<string, Hop & { readonly until: number }>();
  /** by program, for those that always need a connection: the last that worked */
  private readonly last = new Map<string, Hop>();
  /** A load balancer keeps checking a server that it has used. Without its line, a cut would look like no traffic. */
  private readonly backends = new Map<string, Hop>();

  /** @param path from the client to the server @returns whether it has a new connection */
  used(path: readonly Endpoint[], now: number): boolean {
    const before = this.recent.size;
    for (const hop of hopsOf(path)) this.recent.set(keyOf(hop), { ...hop, until: now + RECENT_MS });
    return this.recent.size > before;
  }

  /** @returns whether that connection was listed as recent */
  failed(hop: Hop): boolean {
    return this.recent.delete(keyOf(hop));
  }

  watched(host: string, paths: readonly (readonly Endpoint[])[]): void {
    this.watches.set(host, paths);
  }

  /** Forgets the connections of a program that has exited or is isolated. */
  closed(endpoint: Endpoint): void {
    if (endpoint.name === "kube-apiserver") this.watches.delete(endpoint.host);
    for (const [key, { from }] of this.backends)
      if (endpointKey(from) === endpointKey(endpoint)) this.backends.delete(key);
    for (const [key, { from, to }] of this.recent)
      if ([from, to].map(endpointKey).includes(endpointKey(endpoint))) this.recent.delete(key);
  }

  list(now: number): Connection[] {
    const all = new Map<string, Connection>();
    for (const [key, { from, to, until }] of this.recent)
      if (until > now) all.set(key, { from, to, watches: 0 });
      else this.recent.delete(key);
    for (const hop of [...this.watches.values()].flat().flatMap(hopsOf))
      all.set(keyOf(hop), { ...hop, watches: (all.get(keyOf(hop))?.watches ?? 0) + 1 });
    const connected = new Set<string>();
    for (const { from, to } of all.values()) {
      connected.add(endpointKey(from));
      if (from.name === "haproxy") this.backends.set(keyOf({ from, to }), { from, to });
      else if (from.name !== "client") this.last.set(endpointKey(from), { from, to });
    }
    for (const [key, hop] of this.backends) if (!all.has(key)) all.set(key, { ...hop, watches: 0 });
    for (const [program, hop] of this.last)
      if (!connected.has(program)) all.set(keyOf(hop), { ...hop, watches: 0, lost: true });
    return [...all].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, connection]) => connection);
  }
}
