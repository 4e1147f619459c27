/**
 * Rewrites the hosts' files when a lab gets new addresses because its old ones are in use. The URLs that members have
 * exchanged (initial-cluster) do not change: the hosts' address books map them to the current addresses.
 */
import { existsSync, readFileSync } from "node:fs";
import { namesAt, statAt } from "../../base/platform/node/path-conflicts.ts";
import { replaceFile } from "../../base/platform/node/replace-file.ts";
import type { HostFiles } from "../../userland/world.ts";
import type { HostAddress } from "../../hosts/addresses.ts";
import { HOSTS_FILE } from "../../programs/hosts-file.ts";
import { CONFIG_FILE } from "../../hosts/member/member-files.ts";
import { ADMIN_CONFIG, ROOT_CONFIG } from "../../hosts/apiserver/kubernetes-pki.ts";
import type { ReplacedFile } from "../faults/file-faults.ts";

/** The directories and files that contain a host's listen addresses. */
const ADDRESSED_DIRECTORIES = ["/etc/systemd/system", "/etc/kubernetes/manifests"];
const ADDRESSED_FILES = [
  CONFIG_FILE,
  ADMIN_CONFIG,
  ROOT_CONFIG,
  ...["kubelet", "controller-manager", "scheduler", "super-admin"].map((name) => `/etc/kubernetes/${name}.conf`),
];

/**
 * Lines with URLs of this host: flags and settings of etcd and kube-apiserver, annotations of kubeadm, a kubeconfig's
 * server.
 */
const URL_LINE =
  /(^|--|\s|\/)(listen-client-urls|advertise-client-urls|listen-peer-urls|listen-metrics-urls|etcd-servers|etcd-servers-overrides|etcd\.advertise-client-urls|server)[:=\s]/;
/** Lines with the host's bare address, and with its API server's port. */
const ADDRESS_LINE = /(--advertise-address[=\s]|advertise-address\.endpoint:|^\s*host:\s)/;
const PORT_LINE = /(--secure-port[=\s]|^\s*port:\s)/;

export class AddressMove {
  /** old and new address:port */
  private readonly pairs: readonly (readonly [from: string, to: string])[];

  /** @param before the addresses that each host's files may contain; several if an earlier move was interrupted */
  constructor(
    private readonly before: readonly HostAddress[],
    private readonly now: readonly HostAddress[],
  ) {
    this.pairs = now
      .flatMap((one) =>
        before
          .filter((other) => other.host === one.host)
          .flatMap((old) =>
            PORTS.map((port): [string, string] => [`${old.address}:${old[port]}`, `${one.address}:${one[port]}`]),
          ),
      )
      .filter(([from, to]) => from !== to);
  }

  /** the addresses have not changed */
  get isNone(): boolean {
    return this.pairs.length === 0;
  }

  /** Rewrites a host's files, and the originals of those that faults have replaced. */
  apply(host: string, tree: HostFiles, replaced: readonly ReplacedFile[]): void {
    const inside = ADDRESSED_DIRECTORIES.flatMap((directory) =>
      namesAt(tree, directory).map((name) => `${directory}/${name}`),
    );
    // rewrite each link target only once, so that a new address is not replaced a second time
    const paths = new Set(
      [...inside, ...ADDRESSED_FILES].filter((name) => statAt(tree, name)?.isFile()).map((name) => tree.real(name)),
    );
    for (const { real, original } of replaced) if (paths.has(real) && existsSync(original)) paths.add(original);
    for (const path of paths) rewrite(path, (text) => this.text(host, text));
    if (statAt(tree, HOSTS_FILE)?.isFile() === true)
      rewrite(tree.real(HOSTS_FILE), (text) =>
        text.replace(/(?<=^[ \t]*)[\d.]+(?=\s)/gm, (address) => this.addressFor(address)),
      );
  }

  /** 127.0.0.1 is never replaced: it means the local host in every lab. */
  addressFor(old: string): string {
    const host = old === "127.0.0.1" ? undefined : this.before.find((one) => one.address === old)?.host;
    return this.now.find((one) => one.host === host)?.address ?? old;
  }

  /** Rewrites the text of one of that host's files. */
  text(host: string, text: string): string {
    const own = this.now.find((one) => one.host === host);
    const past = own === undefined ? [] : this.before.filter((one) => one.host === host);
    return text
      .split("\n")
      .map((line) => {
        let moved = line;
        // in one pass, so that a new address is not replaced a second time
        if (URL_LINE.test(line))
          moved = moved.replace(
            /\/\/[\d.]+:\d+/g,
            (found) => `//${this.pairs.find(([from]) => `//${from}` === found)?.[1] ?? found.slice(2)}`,
          );
        for (const old of past) {
          if (ADDRESS_LINE.test(line) && old.address !== own!.address)
            moved = moved.replaceAll(
              new RegExp(`(?<![\\d.])${old.address.replaceAll(".", "\\.")}(?![\\d.])`, "g"),
              own!.address,
            );
          if ((PORT_LINE.test(line) || ADDRESS_LINE.test(line)) && old.apiserverPort !== own!.apiserverPort)
            moved = moved.replaceAll(
              new RegExp(`(?<!\\d)${old.apiserverPort}(?!\\d)`, "g"),
              String(own!.apiserverPort),
            );
        }
        return moved;
      })
      .join("\n");
  }
}

function rewrite(path: string, change: (text: string) => string): void {
  const text = readFileSync(path, "utf8");
  const changed = change(text);
  if (changed !== text) replaceFile(path, changed);
}

const PORTS = ["clientPort", "peerPort", "apiserverPort"] as const;
