/**
 * Applies a lab's link faults to real etcd. Each etcd listens for peers on another loopback address, and the relay takes
 * its place. The relay does not read the traffic, so it also works with TLS.
 */
import { readFileSync, writeFileSync } from "node:fs";
import { createServer, type Server, type Socket } from "node:net";
import { basename } from "node:path";
import { nodeClock } from "../../../core/base/platform/node/clock.ts";
import { type LinkFault, noLinkFault } from "../../../core/base/probe/faults.ts";
import { isLinkFault, linkFaults } from "../../../core/contract/faults/link/index.ts";
import type { MemberProcess, MemberSpawn } from "../../../core/hosts/member/member-process.ts";
import type { LabRelease } from "../../../core/hosts/real-etcd/releases.ts";
import { type Lab, type SpawnMember, spawnNodeMember } from "../../../core/lab/index.ts";
import type { Release } from "../real-etcd/releases.ts";
import { relayConnection } from "./connection.ts";
import { Link } from "./link.ts";
import { dialerOf } from "./socket-owner.ts";

const LISTEN_FLAG = "--listen-peer-urls=";
const CONFIG_FLAG = "--config-file=";

/** A lab's hosts are in 127.0.0.0/16, so no other lab has this address. */
const hiddenAddress = (address: string): string => address.replace(/^127\.0\./, "127.128.");

export class PeerRelay {
  /** For `LabOptions.realEtcd`. TCP hides duplicates and reordering, and the relay does not imitate packet loss. */
  readonly realEtcd: readonly LabRelease[];
  /** The path of every etcd program that the lab has started, real or not. */
  readonly started: string[] = [];
  private lab: Lab | undefined;
  /** The host address of each running etcd, by PID. */
  private readonly addresses = new Map<number, string>();
  private readonly links = new Map<string, Link>();
  private readonly sockets = new Set<Socket>();

  constructor(private readonly release: Release) {
    const { directory, version } = release;
    this.realEtcd = [
      { directory, version, hosts: [], relayedFaults: ["cut", "delay", "jitter", "bandwidth", "stall"] },
    ];
  }

  /** For `LabOptions.spawnMember`. */
  readonly spawnMember: SpawnMember = <Order, Word>(options: MemberSpawn): MemberProcess<Order, Word> => {
    if (basename(options.program) === "etcd") this.started.push(options.program);
    if (options.program !== this.release.etcd) return spawnNodeMember(options);
    const urls: URL[] = [];
    const child = spawnNodeMember<Order, Word>(
      withListenPeerUrls(options, (text) => {
        const url = new URL(text);
        urls.push(url);
        return text.replace(url.hostname, hiddenAddress(url.hostname));
      }),
    );
    const { pid } = child;
    if (pid === undefined || urls[0] === undefined) return child;
    this.addresses.set(pid, urls[0].hostname);
    const servers = urls.map((url) => this.listen(url.hostname, Number(url.port)));
    child.onExit(() => {
      this.addresses.delete(pid);
      for (const server of servers) server.close();
    });
    return child;
  };

  /** Call this before the lab starts. */
  attach(lab: Lab): void {
    this.lab = lab;
  }

  /** Call this after the lab has closed. */
  close(): void {
    for (const socket of this.sockets) socket.destroy();
    for (const link of this.links.values()) link.close();
    this.lab = undefined;
  }

  private listen(address: string, port: number): Server {
    const options = { pauseOnConnect: true, noDelay: true, allowHalfOpen: true };
    const server = createServer(options, (socket) => void this.accept(socket, address, port));
    // If the port is taken, so is etcd's own, and etcd reports that.
    return server.on("error", () => undefined).listen(port, address);
  }

  private async accept(socket: Socket, to: string, port: number): Promise<void> {
    this.track(socket);
    // The hosts' own programs, such as curl, run in this process, and the lab applies its cuts to them.
    const pid = await dialerOf(socket, [...this.addresses.keys(), process.pid]);
    // A connection from an unknown sender could bypass a cut. etcd dials again.
    const from = pid === process.pid ? to : this.addresses.get(pid ?? 0);
    if (from === undefined) return void socket.destroy();
    // etcd compares the source address with the peer's certificate.
    const target = { host: hiddenAddress(to), port, localAddress: from };
    relayConnection(socket, target, [this.link(from, to), this.link(to, from)], (opened) => this.track(opened));
  }

  private track(socket: Socket): void {
    this.sockets.add(socket);
    // An error closes the socket, and that is passed on to the other end.
    socket.on("error", () => undefined).once("close", () => this.sockets.delete(socket));
  }

  private link(from: string, to: string): Link {
    const key = `${from}>${to}`;
    if (!this.links.has(key)) this.links.set(key, new Link(nodeClock, () => this.faultOf(from, to)));
    return this.links.get(key)!;
  }

  private faultOf(from: string, to: string): LinkFault {
    const { lab } = this;
    if (lab === undefined) return noLinkFault;
    const [sender, receiver] = [from, to].map((address) => lab.hosts.find((host) => host.address === address)?.name);
    let link = noLinkFault;
    for (const { kind, host, to: peer, amount } of lab.faults.active())
      if (isLinkFault(kind) && host === sender && peer === receiver) link = linkFaults[kind].apply(link, amount);
    return link;
  }
}

/** The lab always sets these URLs: in its own JSON copy of the config file, or else in a flag or a variable. */
function withListenPeerUrls(options: MemberSpawn, replace: (url: string) => string): MemberSpawn {
  const replaceAll = (urls: string): string => urls.split(",").map(replace).join(",");
  const { args, env } = options;
  const valueOf = (flag: string): string | undefined =>
    args.findLast((arg) => arg.startsWith(flag))?.slice(flag.length);
  const file = valueOf(CONFIG_FLAG) ?? env["ETCD_CONFIG_FILE"];
  if (file) {
    const config = JSON.parse(readFileSync(file, "utf8")) as { "listen-peer-urls": string };
    writeFileSync(file, JSON.stringify({ ...config, "listen-peer-urls": replaceAll(config["listen-peer-urls"]) }));
    return options;
  }
  const flag = valueOf(LISTEN_FLAG);
  return flag === undefined
    ? { ...options, env: { ...env, ETCD_LISTEN_PEER_URLS: replaceAll(env["ETCD_LISTEN_PEER_URLS"]!) } }
    : { ...options, args: [...args, LISTEN_FLAG + replaceAll(flag)] };
}
