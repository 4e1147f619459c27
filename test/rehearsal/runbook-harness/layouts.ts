/** Ways to install a cluster. Each says what is true; the runbook has to find that out from a backup and `config`. */
import { dirname } from "node:path";
import type { TlsFiles } from "../../../core/contract/rehearsal/state.ts";
import { oldEtcd } from "../../peers/go-programs.ts";
import { newestOf } from "../../peers/real-etcd/releases.ts";
import type { TestCluster } from "./test-cluster.ts";
import * as files from "./host-files.ts";
import { asArguments, COMPONENTS, type Flags, ipv4, ipv6, MANIFESTS, UNITS } from "./host-files.ts";
import { ODD_NAME } from "./inputs.ts";
import { WORKSTATION } from "./markdown-steps.ts";
import { HOME, isRoot } from "./test-hosts.ts";

export interface TestMember {
  readonly name: string;
  readonly host: string;
  readonly peerUrls: readonly string[];
  readonly clientUrl: string;
  readonly dataDir: string;
  readonly walDir: string;
  readonly tls: TlsFiles | null;
  readonly isLearner?: boolean;
}

export interface Layout {
  /** the directory of etcd's programs */
  readonly etcd: string;
  /** on the first hosts */
  readonly members: readonly TestMember[];
  readonly otherHosts?: readonly string[];
  /** the unit; without one, etcd is a static pod */
  readonly unit?: string;
  readonly settingsFile: string;
  /** the files of the first host that the user passes with --config */
  readonly config: readonly string[];
  /** the values of --set */
  readonly overrides?: readonly string[];
  /** of etcd's user root */
  readonly password?: string;
  /** the directory of kubeadm and kube-apiserver, if the layout needs them */
  readonly kubernetes?: string;
  readonly hasRealKubernetes?: boolean;
  /** Starts the cluster. */
  install(cluster: TestCluster): Promise<void>;
}

/** Small enough to fill. */
export const QUOTA = 4_000_000;
const OWNER = isRoot ? "etcd" : "root";
const KUBEADM_TLS = {
  ca: "/etc/kubernetes/pki/etcd/ca.crt",
  cert: "/etc/kubernetes/pki/etcd/healthcheck-client.crt",
  key: "/etc/kubernetes/pki/etcd/healthcheck-client.key",
};

function membersOf(count: number, change: (index: number) => Partial<TestMember>): TestMember[] {
  return Array.from({ length: count }, (_, index) => {
    const own = change(index);
    const url = (port: number): string => `${own.tls ? "https" : "http"}://${ipv4(index)}:${port}`;
    const usual = { dataDir: "/var/lib/etcd", walDir: "", tls: null, peerUrls: [url(2380)], clientUrl: url(2379) };
    return { name: `n${index + 1}`, host: ipv4(index), ...usual, ...own };
  });
}

function flagsOf(member: TestMember, cluster: readonly TestMember[]): Flags {
  const listed = cluster.filter((one) => one.isLearner !== true || one === member);
  return {
    name: member.name,
    "data-dir": member.dataDir,
    ...(member.walDir !== "" && { "wal-dir": member.walDir }),
    "advertise-client-urls": member.clientUrl,
    "listen-client-urls": member.clientUrl,
    "initial-advertise-peer-urls": member.peerUrls.join(","),
    "listen-peer-urls": member.peerUrls.join(","),
    "initial-cluster": listed.flatMap(({ name, peerUrls }) => peerUrls.map((url) => `${name}=${url}`)).join(","),
    "initial-cluster-state": member.isLearner === true ? "existing" : "new",
    "quota-backend-bytes": String(QUOTA),
  };
}

const node = (name: string, index: number): object => ({
  apiVersion: "v1",
  kind: "Node",
  metadata: { name, labels: { "node-role.kubernetes.io/control-plane": "" } },
  status: { addresses: [{ type: "InternalIP", address: ipv4(index) }] },
});

const kubeadmConfig = (etcd: object): object => ({
  apiVersion: "v1",
  kind: "ConfigMap",
  metadata: { name: "kubeadm-config", namespace: "kube-system" },
  data: { ClusterConfiguration: JSON.stringify({ etcd }) },
});

/** Stores the objects of a cluster with external etcd as JSON, which is a storage format of the API server. */
async function externalControlPlane(cluster: TestCluster, hosts: Readonly<Record<string, number>>): Promise<void> {
  const put = (key: string, object: object): Promise<string> =>
    cluster.etcdctl(0, `put /registry/${key} '${JSON.stringify(object)}'`);
  for (const name of ["default", "kube-system"])
    await put(`namespaces/${name}`, {
      apiVersion: "v1",
      kind: "Namespace",
      metadata: { name, uid: crypto.randomUUID() },
    });
  const endpoints = cluster.layout.members.map(({ clientUrl }) => clientUrl);
  await put("configmaps/kube-system/kubeadm-config", kubeadmConfig({ external: { endpoints } }));
  for (const [host, index] of Object.entries(hosts)) {
    await put(`minions/${host}`, node(host, index));
    for (const name of COMPONENTS)
      cluster.hosts.write(host, `${MANIFESTS}/${name}.yaml`, files.manifest(name, files.idle(name)));
    await cluster.startKubelet(host);
  }
}

/** Runs phases of `kubeadm init` with the first host's CAs. */
async function kubeadmInit(cluster: TestCluster, index: number, phases: readonly string[]): Promise<void> {
  const { hosts, layout } = cluster;
  const member = layout.members[index]!;
  const isStacked = layout.hasRealKubernetes === true;
  const flags = flagsOf(member, isStacked ? layout.members.slice(0, index + 1) : layout.members);
  const extraArgs = [
    ...["name", "initial-cluster", "quota-backend-bytes"].map((name) => ({ name, value: flags[name] })),
    ...(isStacked && index > 0 ? [{ name: "initial-cluster-state", value: "existing" }] : []),
  ];
  const apiVersion = "kubeadm.k8s.io/v1beta4";
  const version = (await hosts.run(member.host, "kubeadm version -o short")).trim();
  const documents = [
    {
      apiVersion,
      kind: "InitConfiguration",
      localAPIEndpoint: { advertiseAddress: ipv4(index) },
      nodeRegistration: { name: member.name, criSocket: "unix:///var/run/cri.sock" },
    },
    {
      apiVersion,
      kind: "ClusterConfiguration",
      kubernetesVersion: version,
      encryptionAlgorithm: "ECDSA-P256",
      etcd: { local: { extraArgs } },
    },
  ];
  hosts.write(member.host, `${HOME}/kubeadm.yaml`, documents.map((one) => JSON.stringify(one)).join("\n---\n"));
  const shared = ["etcd/ca", ...(isStacked ? ["ca", "front-proxy-ca"] : [])].flatMap((ca) => [
    `${ca}.crt`,
    `${ca}.key`,
  ]);
  for (const name of index === 0 ? [] : [...shared, ...(isStacked ? ["sa.key", "sa.pub"] : [])]) {
    const path = `/etc/kubernetes/pki/${name}`;
    hosts.write(member.host, path, hosts.read(layout.members[0]!.host, path));
  }
  for (const phase of phases) await hosts.run(member.host, `kubeadm init phase ${phase} --config kubeadm.yaml`);
}

/** The second and third members join as learners, as with `kubeadm join`. Only the first API server is real. */
export const kubeadmStacked: Layout = {
  etcd: oldEtcd.directory,
  // A current kubeadm writes flags that etcd 3.5 does not have.
  kubernetes: process.env["PEER_KUBERNETES_1_32"] ?? "/none",
  members: membersOf(3, (index) => ({ name: `cp${index + 1}`, host: `cp${index + 1}`, tls: KUBEADM_TLS })),
  settingsFile: `${MANIFESTS}/etcd.yaml`,
  config: [],
  hasRealKubernetes: true,
  async install(cluster) {
    const { hosts } = cluster;
    for (const [index, { host, peerUrls }] of this.members.entries()) {
      await kubeadmInit(cluster, index, ["certs all", "kubeconfig all", "etcd local", "control-plane apiserver"]);
      for (const name of COMPONENTS.slice(index === 0 ? 1 : 0))
        hosts.write(host, `${MANIFESTS}/${name}.yaml`, files.manifest(name, files.idle(name)));
      if (index > 0) await cluster.etcdctl(0, `member add ${host} --learner --peer-urls ${peerUrls[0]!}`);
      await cluster.startKubelet(host);
      if (index === 0) continue;
      const id = (await cluster.etcdctl(0, `member list | grep -F ${peerUrls[0]!}`)).split(",")[0]!;
      await cluster.etcdctl(0, `member promote ${id}`);
    }
    const mirrors = this.members.map(({ host }) => cluster.mirrorPod(host, "etcd"));
    const nodes = this.members.map(({ host }, index) => node(host, index));
    const items = [...nodes, ...mirrors, kubeadmConfig({ local: { dataDir: "/var/lib/etcd" } })];
    hosts.write("cp1", `${HOME}/objects.json`, JSON.stringify({ apiVersion: "v1", kind: "List", items }));
    const kubectl = "kubectl --kubeconfig /etc/kubernetes/super-admin.conf";
    await cluster.until("cp1", `${kubectl} get namespace kube-system && ${kubectl} apply -f objects.json`);
    const admins = "--clusterrole cluster-admin --group kubeadm:cluster-admins";
    await hosts.run("cp1", `${kubectl} create clusterrolebinding admins ${admins}`);
    hosts.write(WORKSTATION, `${HOME}/.kube/config`, hosts.read("cp1", "/etc/kubernetes/admin.conf"));
  },
};

/** As in kubeadm's guide: static pods under a standalone kubelet, so the backup has no mirror pods of etcd. */
export const kubeadmExternal: Layout = {
  etcd: newestOf("3.6").directory,
  kubernetes: dirname(process.env["PEER_KUBE_APISERVER"] ?? "/none/kube-apiserver"),
  members: membersOf(3, (index) => ({ name: `infra${index}`, tls: KUBEADM_TLS })),
  otherHosts: ["cp1"],
  settingsFile: `${MANIFESTS}/etcd.yaml`,
  config: [`${MANIFESTS}/etcd.yaml`],
  async install(cluster) {
    const certificates = ["ca", "server", "peer", "healthcheck-client"].map((name) => `certs etcd-${name}`);
    for (const [index, { host }] of this.members.entries()) {
      await kubeadmInit(cluster, index, [...certificates, "etcd local"]);
      await cluster.startKubelet(host);
    }
    await externalControlPlane(cluster, { cp1: 3 });
  },
};

const kubesprayTls = (host: string): TlsFiles => ({
  ca: "/etc/ssl/etcd/ssl/ca.pem",
  cert: `/etc/ssl/etcd/ssl/member-${host}.pem`,
  key: `/etc/ssl/etcd/ssl/member-${host}-key.pem`,
});

export const EVENTS = membersOf(3, (index) => ({
  name: `etcd${index + 1}-events`,
  host: `node${index + 1}`,
  dataDir: "/var/lib/etcd-events",
  peerUrls: [`https://${ipv4(index)}:2382`],
  clientUrl: `https://${ipv4(index)}:2383`,
  tls: kubesprayTls(`node${index + 1}`),
}));

/** Each host has a member of the main cluster, and one of the events cluster. */
export const kubespray: Layout = {
  etcd: newestOf("3.5").directory,
  members: membersOf(3, (index) => ({
    name: `etcd${index + 1}`,
    host: `node${index + 1}`,
    tls: kubesprayTls(`node${index + 1}`),
  })),
  unit: "etcd",
  settingsFile: "/etc/etcd.env",
  config: [`${UNITS}/etcd-events.service`, `${UNITS}/etcd.service`, "/etc/etcd-events.env", "/etc/etcd.env"],
  async install(cluster) {
    const certificates = new files.Certificates();
    for (const [index, { host, tls }] of this.members.entries()) {
      certificates.write(cluster.hosts, host, index, tls!);
      for (const [name, members] of Object.entries({ etcd: this.members, "etcd-events": EVENTS })) {
        const flags = { ...flagsOf(members[index]!, members), ...files.tlsFlags(tls!) };
        cluster.hosts.write(host, `/etc/${name}.env`, files.environmentFile(flags));
        await cluster.startUnit(host, name, files.unit(["etcd"], "User=root", `EnvironmentFile=/etc/${name}.env`));
      }
    }
    await externalControlPlane(cluster, { node1: 0, node2: 1, node3: 2 });
  },
};

const OWN_TLS = { ca: "/etc/etcd/ca.crt", cert: "/etc/etcd/host.crt", key: "/etc/etcd/host.key" };

/** Without Kubernetes. Clients log in with a password. */
export const withAuthentication: Layout = {
  etcd: newestOf("3.7").directory,
  members: membersOf(3, () => ({ walDir: "/var/wal/etcd", tls: OWN_TLS })),
  unit: "etcd",
  settingsFile: "/etc/etcd/etcd.conf.yml",
  config: [`${UNITS}/etcd.service`, "/etc/etcd/etcd.conf.yml"],
  password: "made up!",
  async install(cluster) {
    const certificates = new files.Certificates();
    for (const [index, member] of this.members.entries()) {
      certificates.write(cluster.hosts, member.host, index, OWN_TLS);
      const flags = { ...flagsOf(member, this.members), "bcrypt-cost": "4" };
      cluster.hosts.write(member.host, this.settingsFile, files.configFile(flags, OWN_TLS));
      await cluster.hosts.run(member.host, `install -d -m 700 -o ${OWNER} ${member.dataDir} /var/wal`);
      const service = files.unit(["etcd", "--config-file", this.settingsFile], `User=${OWNER}`);
      await cluster.startUnit(member.host, "etcd", service);
    }
    for (const command of [`user add 'root:${this.password!}'`, "role add root", "user grant-role root root"])
      await cluster.etcdctl(0, command);
    await cluster.etcdctl(0, "auth enable");
  },
};

async function installWithFlags(cluster: TestCluster): Promise<void> {
  const { members } = cluster.layout;
  for (const member of members) {
    const { host, dataDir, walDir, name, peerUrls } = member;
    if (member.isLearner === true) await cluster.etcdctl(0, `member add ${name} --learner --peer-urls ${peerUrls[0]!}`);
    await cluster.hosts.run(host, `install -d -m 700 -o ${OWNER} '${dataDir}' ${walDir && `'${dirname(walDir)}'`}`);
    const command = ["etcd", ...asArguments(flagsOf(member, members))];
    await cluster.startUnit(host, "etcd", files.unit(command, `User=${OWNER}`));
    if (member.isLearner === true) await cluster.etcdctl(0, `member list | grep -F ', started, ${name},'`);
  }
}

const WITH_FLAGS = {
  etcd: newestOf("3.6").directory,
  unit: "etcd",
  settingsFile: `${UNITS}/etcd.service`,
  config: [`${UNITS}/etcd.service`],
  install: installWithFlags,
};

export const plainUnits: Layout = { ...WITH_FLAGS, members: membersOf(3, () => ({})) };

/** IPv6, two peer URLs, spaces in paths, a name that needs quoting everywhere, and a learner. */
export const unusualUnits: Layout = {
  ...WITH_FLAGS,
  members: membersOf(4, (index) => ({
    ...(index === 1 && { name: ODD_NAME }),
    host: ipv6(index),
    peerUrls: [`http://[${ipv6(index)}]:2380`, ...(index < 3 ? [`http://${ipv4(index)}:2380`] : [])],
    clientUrl: `http://[${ipv6(index)}]:2379`,
    dataDir: "/var/lib/etcd data",
    walDir: "/var/fast disk/wal",
    isLearner: index === 3,
  })),
  overrides: [0, 1, 2].map((index) => `${index === 1 ? ODD_NAME : `n${index + 1}`}:host=${ipv6(index)}`),
};

/** Static pods without Kubernetes, whose manifest has an unusual name. */
export const plainPods: Layout = {
  etcd: newestOf("3.6").directory,
  members: membersOf(3, () => ({})),
  settingsFile: `${MANIFESTS}/etcd-server.yaml`,
  config: [`${MANIFESTS}/etcd-server.yaml`],
  async install(cluster) {
    for (const member of this.members) {
      const command = ["etcd", ...asArguments(flagsOf(member, this.members))];
      cluster.hosts.write(member.host, this.settingsFile, files.manifest("etcd", command));
      await cluster.startKubelet(member.host);
    }
  },
};

/** kubeadm's paths and static pods, without its programs. The control plane's processes do nothing. */
export const kubeadmPods: Layout = {
  etcd: newestOf("3.6").directory,
  members: membersOf(3, (index) => ({ name: `cp${index + 1}`, host: `cp${index + 1}`, tls: KUBEADM_TLS })),
  settingsFile: `${MANIFESTS}/etcd.yaml`,
  config: [],
  async install(cluster) {
    const certificates = new files.Certificates();
    for (const [index, member] of this.members.entries()) {
      certificates.write(cluster.hosts, member.host, index, KUBEADM_TLS);
      const listen = { "listen-client-urls": `https://127.0.0.1:2379,${member.clientUrl}` };
      const flags = { ...flagsOf(member, this.members), ...files.tlsFlags(KUBEADM_TLS), ...listen };
      cluster.hosts.write(member.host, this.settingsFile, files.manifest("etcd", ["etcd", ...asArguments(flags)]));
      for (const name of COMPONENTS)
        cluster.hosts.write(member.host, `${MANIFESTS}/${name}.yaml`, files.manifest(name, files.idle(name)));
      await cluster.startKubelet(member.host);
    }
  },
};
