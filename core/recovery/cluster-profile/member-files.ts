/** The paths of one member's directories and certificates, as they are on its host. */
import { posix } from "node:path";
import type { MemberProfile, TlsFiles } from "../../contract/rehearsal/state.ts";
import { textAt } from "../../kubernetes/server/objects/kube-object.ts";
import { absolutePath, pathOnHost, peerOf, printable, type Settings } from "../configuration/index.ts";
import { clientCertificates } from "./api-servers.ts";
import { etcdOf, type Evidence, nodeAt, type Provenance } from "./evidence.ts";
import type { MemberOverrides } from "./overrides.ts";

const DEFAULT_DATA_DIR = "/var/lib/etcd";
const KUBEADM_PKI = "/etc/kubernetes/pki";

const kubeadmFiles = (directory: string): TlsFiles => ({
  ca: `${directory}/ca.crt`,
  cert: `${directory}/healthcheck-client.crt`,
  key: `${directory}/healthcheck-client.key`,
});

export class MemberFiles {
  /** its own settings, or else those of the other members */
  private readonly settings: readonly Settings[];

  constructor(
    private readonly evidence: Evidence,
    private readonly member: Pick<MemberProfile, "name" | "host">,
    private readonly own: readonly Settings[],
    private readonly set: MemberOverrides,
    private readonly notes: Provenance,
  ) {
    const hasPaths = ({ flags }: Settings): boolean => !flags.has("config-file") || flags.size > 1;
    const all = etcdOf([...evidence.mirrored, ...evidence.configured]).filter(hasPaths);
    this.settings = own.some(hasPaths) ? own.filter(hasPaths) : all;
    if (!own.some(hasPaths) && all.length > 0)
      notes.assumptions.add(`${member.name} is configured like ${printable(all[0]!.source)}.`);
  }

  dataDir(): string {
    const fromKubeadm = absolutePath(textAt(this.evidence.kubeadm, "etcd.local.dataDir"));
    const path = this.set["data-dir"] ?? this.directory("data-dir", fromKubeadm);
    if (path !== undefined) return path;
    // Without the flag, etcd creates NAME.etcd in its working directory.
    const startedBy = this.settings[0]?.startedBy;
    const directory = startedBy?.kind === "unit" ? startedBy.workingDirectory : "";
    const assumed = (directory && absolutePath(`${directory}/${this.member.name}.etcd`)) || DEFAULT_DATA_DIR;
    this.notes.assumptions.add(`The data directory is ${assumed}.`);
    return assumed;
  }

  walDir(): string {
    return this.set["wal-dir"] ?? this.directory("wal-dir") ?? "";
  }

  tls(isStaticPod: boolean): TlsFiles {
    const { cacert, cert, key } = this.set;
    if (cacert !== undefined && cert !== undefined && key !== undefined) return { ca: cacert, cert, key };
    const found = this.foundTls(isStaticPod);
    return { ca: cacert ?? found.ca, cert: cert ?? found.cert, key: key ?? found.key };
  }

  private foundTls(isStaticPod: boolean): TlsFiles {
    const { evidence, member, notes } = this;
    const [ca, cert, key] = ["trusted-ca-file", "cert-file", "key-file"].map((flag) => this.claims(flag)[0]?.path);
    if (ca !== undefined && cert !== undefined && key !== undefined) {
      const directory = posix.dirname(ca);
      if (isStaticPod && cert === `${directory}/server.crt` && ca === `${directory}/ca.crt`)
        return kubeadmFiles(directory);
      notes.assumptions.add(
        "A member's server certificate is also valid for client authentication, so etcdctl can use it.",
      );
      return { ca, cert, key };
    }
    const clients = isStaticPod ? [] : clientCertificates(evidence);
    const local = clients.find(({ node }) => node === member.host);
    if (local !== undefined) {
      notes.sources.add("etcdctl uses the certificate of the API server on the member's host.");
      return local.files;
    }
    const pki = absolutePath(textAt(evidence.kubeadm, "certificatesDir")) ?? KUBEADM_PKI;
    const files =
      clients[0]?.files ??
      (isStaticPod
        ? kubeadmFiles(`${pki}/etcd`)
        : { ca: "/etc/etcd/pki/ca.crt", cert: "/etc/etcd/pki/client.crt", key: "/etc/etcd/pki/client.key" });
    const origin = clients.length > 0 ? " These are an API server's files, which the members' hosts may lack." : "";
    notes.assumptions.add(`etcdctl uses ${files.ca}, ${files.cert} and ${files.key}.${origin}`);
    return files;
  }

  /** The first source wins: a mirror pod, --config, and then kubeadm-config. */
  private directory(flag: "data-dir" | "wal-dir", fromKubeadm?: string): string | undefined {
    const [used, ...others] = [
      ...this.claims(flag),
      ...(fromKubeadm === undefined ? [] : [{ path: fromKubeadm, source: "the ConfigMap kubeadm-config" }]),
    ];
    const other = others.find(({ path }) => path !== used!.path);
    if (other !== undefined)
      this.notes.conflicts.add(
        `The ${flag} of ${this.member.name} is ${used!.path} according to ${used!.source}, which is used, but ${other.source} says ${other.path}. --set ${this.member.name}:${flag}=PATH decides otherwise.`,
      );
    return used?.path;
  }

  private claims(flag: string): { readonly path: string; readonly source: string }[] {
    return this.settings.flatMap((settings) => {
      const path = this.onHost(settings, flag);
      return path === undefined ? [] : { path, source: printable(settings.source) };
    });
  }

  private onHost(settings: Settings, flag: string): string | undefined {
    const { flags, startedBy } = settings;
    const { name, host } = this.member;
    const directory = startedBy?.kind === "unit" ? startedBy.workingDirectory : "";
    const given = flags.get(flag) ?? "";
    let path = absolutePath(
      given === "" || given.startsWith("/") || directory === "" ? given : `${directory}/${given}`,
    );
    if (path === undefined) return undefined;
    if (startedBy?.kind === "unit" && /%\w/.test(path)) {
      const written = path;
      path = path.replace(/%[Hl]/g, () => name).replace(/%[pN]/g, () => startedBy.file.split(".")[0]!);
      this.notes.assumptions.add(`systemd expands ${written} to ${path} on ${name}.`);
    }
    path = pathOnHost(path, startedBy?.mounts ?? []);
    if (this.own.includes(settings)) return absolutePath(path);
    const other = peerOf(settings);
    const byName = renamed(path, other.name, name);
    return absolutePath(byName === path ? renamed(path, nodeAt(this.evidence, other)?.name ?? "", host) : byName);
  }
}

/** A member's certificates and data directory are often named after the member or, as in Kubespray, after its host. */
function renamed(path: string, from: string, to: string): string {
  // A member named "etcd" does not make every "etcd" in a path its name.
  if (!/[\d-]/.test(from) || to.includes("/")) return path;
  return path.replaceAll(from, () => to);
}
