/** What several hosts of one cluster must have in common. */
import { textAt } from "../../../kubernetes/server/objects/kube-object.ts";
import { step } from "../../procedures/index.ts";
import { endpointKubeconfig } from "./links/clients.ts";
import { lastStateOf } from "./links/keepalived.ts";
import { addressOf, jsonOf, webAnswer, works } from "./model/answers.ts";
import type { ExaminedHost, Finding } from "./model/examined-host.ts";
import { journalOf, quoted } from "./model/log-lines.ts";
import { certificatesAt, publicKeysAt } from "./model/pem.ts";

interface Shared {
  readonly link: Finding["link"];
  readonly id: string;
  readonly what: string;
  /** @returns undefined if the host lacks it. Hosts agree if they have one of the values in common. */
  readonly of: (host: ExaminedHost) => { readonly file: string; readonly values: readonly string[] } | undefined;
}

const authority = (what: string, name: "kubelet" | "etcd" | "kube-apiserver", flag: string, key?: string): Shared => ({
  link: "certificates",
  id: "certificate-rejected",
  what,
  of: (host) => {
    const file = host.get(name)?.pathOf(flag, key);
    return file === undefined
      ? undefined
      : { file, values: (certificatesAt(host.facts, file) ?? []).map((one) => one.fingerprint256) };
  },
});

const SHARED: readonly Shared[] = [
  authority("the cluster's CA", "kubelet", "client-ca-file", "authentication.x509.clientCAFile"),
  authority("etcd's CA", "etcd", "peer-trusted-ca-file"),
  authority("the front proxy's CA", "kube-apiserver", "requestheader-client-ca-file"),
  {
    link: "certificates",
    id: "service-account-key-differs",
    what: "the service account key",
    of: (host) => {
      const file = host.get("kube-apiserver")?.pathOf("service-account-key-file");
      const keys = file === undefined ? [] : publicKeysAt(host.facts, file);
      return {
        file: file ?? "",
        values: keys.map((key) => key.export({ type: "spki", format: "der" }).toString("hex")),
      };
    },
  },
  {
    link: "etcd",
    id: "cluster-id-mismatch",
    what: "etcd's cluster ID",
    of: ({ facts }) => {
      const list = facts.seen.all("members", "etcd").map(webAnswer).find(works);
      return list && { file: "etcd's member list", values: [textAt(jsonOf(list), "header.cluster_id")] };
    },
  },
];

/** Adds a finding to each host that differs from most of the others. Call it after the walks. */
export function compareHosts(hosts: readonly ExaminedHost[]): void {
  for (const { link, id, what, of } of SHARED) {
    const seen = hosts.flatMap((host) => (of(host)?.values.length ? { host, ...of(host)! } : []));
    const alike = (one: (typeof seen)[number]): typeof seen =>
      seen.filter(({ values }) => values.some((value) => one.values.includes(value)));
    const [usual] = seen.map(alike).sort((a, b) => b.length - a.length);
    for (const one of seen.filter((other) => !usual!.includes(other))) {
      const { host, file } = one;
      if (host.findings.some((found) => found.link === link && !found.isElsewhere)) continue;
      const others = usual!.map((other) => other.host.facts.name).join(", ");
      host.report({
        link,
        id,
        summary: `${host.facts.name} differs from ${others} in ${what}.`,
        place: file,
        evidence: [host.facts.about(file, `It is not the same on ${others}.`)],
        fix: [
          step(
            link === "etcd"
              ? "If these hosts should be one cluster, diagnose copies of all their data directories together."
              : `If these hosts are one cluster, keep a copy of ${file}, replace it with the right file, and restart what reads it.`,
          ),
        ],
      });
    }
  }
  compareOwners(hosts);
  compareEncryption(hosts.filter((host) => host.get("kube-apiserver") !== undefined));
}

/** One host cannot see that another has its virtual IP too. */
function compareOwners(hosts: readonly ExaminedHost[]): void {
  const owners = hosts.flatMap((host) => {
    const address = addressOf(endpointKubeconfig(host)?.server ?? "").host;
    const state = lastStateOf(journalOf(host.facts, "keepalived"));
    return host.get("keepalived") !== undefined && host.facts.addresses.has(address) ? { host, address, state } : [];
  });
  const [earlier, later] = owners.sort((a, b) => a.host.facts.now - b.host.facts.now);
  // Otherwise the address has moved between the two observations.
  if (later?.state === undefined || later.state.time > earlier!.host.facts.now) return;
  const names = [earlier!, later].map(({ host }) => host.facts.name);
  if (names[0] === names[1] || later.address !== earlier!.address) return;
  const settings = [earlier!, later].flatMap(({ host }) =>
    host.facts
      .linesWith(host.get("keepalived")!.files, /virtual_router_id/)
      .map((line) => ({ ...line, text: `${line.text} (${host.facts.name})` })),
  );
  later.host.report({
    link: "endpoint",
    id: "virtual-ip-fails",
    summary: `Both ${names.join(" and ")} have the virtual IP ${later.address}.`,
    place: settings[0]?.file,
    evidence: [...settings, quoted(later.host.facts, later.state)],
    fix: [
      step(
        "Give both hosts the same virtual_router_id and authentication, and check that VRRP passes between them. Then restart keepalived.",
      ),
    ],
  });
}

/** The files can differ during a rotation, or only in a comment. */
function compareEncryption(hosts: readonly ExaminedHost[]): void {
  const digestOf = (host: ExaminedHost): string =>
    host.facts.columns("digests").find(([, path]) => path !== "/dev/null")?.[0] ?? "";
  const other = hosts.find((host) => digestOf(host) !== digestOf(hosts[0]!));
  other?.warn(`Its API server's encryption configuration differs from that of ${hosts[0]!.facts.name}.`);
}
