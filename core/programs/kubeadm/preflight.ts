/** The pre-flight checks. Each has the name that --ignore-preflight-errors uses. */
import { once } from "node:events";
import { rootCertificates } from "node:tls";
import { hasChange } from "../../base/platform/kubernetes-changes/index.ts";
import { compareReleases } from "../../base/platform/kubernetes-versions.ts";
import { currentUser } from "../../base/platform/permissions/user.ts";
import { Api } from "./cluster/api.ts";
import { type ClusterConfiguration, CRI_SOCKET, type NodeConfiguration, type Plan } from "./configuration.ts";
import { COMPONENTS, manifestPath } from "./files/manifests.ts";
import { failureText, isFailure, KubeadmError, type KubeadmHost } from "./host.ts";
import { plainGet } from "./plain-http.ts";
import { connect, destination } from "../../base/platform/confinement/sockets.ts";

export interface Check {
  readonly name: string;
  /** a failure is only a warning */
  readonly warns?: true;
  /** @returns the problem, or false if there is none */
  look(machine: KubeadmHost): string | false | Promise<string | false>;
}

const OLDEST_EXTERNAL_ETCD = "3.5.24-0";
const FORWARDING = "/proc/sys/net/ipv4/ip_forward";

export const ROOT: Check = {
  name: "IsPrivilegedUser",
  look: () => currentUser().uid !== 0 && "user is not running as root",
};

export const fileAbsent = (path: string): Check => ({
  name: `FileAvailable-${path.replaceAll("/", "-")}`,
  look: (machine) => machine.has(path) && `${path} already exists`,
});

const portFree = (port: number): Check => ({
  name: `Port-${port}`,
  async look({ io }) {
    const socket = connect(destination(io.addressBook, { host: "127.0.0.1", port }));
    return once(socket, "connect")
      .then(
        () => `Port ${port} is in use`,
        () => false as const,
      )
      .finally(() => socket.destroy());
  },
});

/** @returns why the container runtime is unreachable at that socket, or false if it is reachable */
export async function runtimeProblem(machine: KubeadmHost, criSocket: string): Promise<string | false> {
  const unreachable = `container runtime is not running: failed to create new CRI runtime service: validate service connection: validate CRI v1 runtime API for endpoint "${criSocket}": rpc error: code = Unavailable desc = connection error: desc = "transport: Error while dialing: dial unix ${criSocket.replace("unix://", "")}: connect: no such file or directory"`;
  const isContainerd = CRI_SOCKET.endsWith(criSocket.replace(/^(unix:\/\/)?(\/var)?/, ""));
  return (!isContainerd || (await machine.run("systemctl", "is-active", "containerd")) === undefined) && unreachable;
}

export function nodeChecks({ criSocket }: NodeConfiguration): Check[] {
  return [
    { name: "CRI", look: (machine) => runtimeProblem(machine, criSocket) },
    {
      name: `FileContent-${FORWARDING.replaceAll("/", "-")}`,
      look: (machine) =>
        machine.has(FORWARDING) && machine.read(FORWARDING).trim() !== "1" && `${FORWARDING} contents are not set to 1`,
    },
    {
      name: "Swap",
      warns: true,
      look: async (machine) =>
        Boolean(await machine.run("swapon", "--show")) &&
        "swap is supported for cgroup v2 only. The kubelet must be properly configured to use swap. Please refer to https://kubernetes.io/docs/concepts/architecture/nodes/#swap-memory, or disable swap on the node",
    },
    {
      name: "Service-Kubelet",
      warns: true,
      look: async (machine) =>
        (await machine.run("systemctl", "is-enabled", "kubelet")) === undefined &&
        "kubelet service is not enabled, please run 'systemctl enable kubelet.service'",
    },
    portFree(10_250),
  ];
}

export function controlPlaneChecks({ node }: Plan): Check[] {
  return [
    ...[node.port, 10_259, 10_257].map(portFree),
    ...[...COMPONENTS, "etcd" as const].map((name) => fileAbsent(manifestPath(name))),
  ];
}

/** @param hasFiles whether the certificates for an external etcd should already exist */
export function etcdChecks({ cluster }: Plan, hasFiles: boolean): Check[] {
  const { local, external } = cluster.etcd;
  if (local !== undefined) {
    const empty: Check = {
      name: `DirAvailable-${local.dataDir.replaceAll("/", "-")}`,
      look: (machine) => machine.entries(local.dataDir).length > 0 && `${local.dataDir} is not empty`,
    };
    return [portFree(2379), portFree(2380), empty];
  }
  if (!hasFiles) return [];
  const files = [external!.caFile, external!.certFile, external!.keyFile].filter((path) => path !== undefined);
  return [
    ...files.map((path): Check => ({
      name: "ExternalEtcdClientCertificates",
      look: (machine) => !machine.has(path) && `${path} doesn't exist`,
    })),
    ...(external!.httpEndpoints ?? external!.endpoints).map((url): Check => ({
      name: "ExternalEtcdVersion",
      look: (machine) => versionProblem(machine, external!, url),
    })),
  ];
}

async function versionProblem(
  machine: KubeadmHost,
  { caFile, certFile, keyFile }: NonNullable<ClusterConfiguration["etcd"]["external"]>,
  server: string,
): Promise<string | false> {
  if (!URL.canParse(server)) return `failed to parse external etcd endpoint ${server}`;
  try {
    const access = {
      server,
      // without a CA file, the system's CAs verify the server
      ca: caFile === undefined ? rootCertificates.join("\n") : machine.read(caFile),
      ...(certFile !== undefined &&
        keyFile !== undefined && { cert: machine.read(certFile), key: machine.read(keyFile) }),
    };
    const answer = server.startsWith("http:")
      ? await plainGet(machine, new URL("/version", server).href)
      : JSON.stringify(await Api.with(machine, access, 0, (api) => api.client.call("GET", "/version")));
    const version = /"etcdserver": *"([^"]*)"/.exec(answer)?.[1] ?? "";
    if (!/^\d+\.\d+\.\d+/.test(version)) return `couldn't parse external etcd version ${JSON.stringify(version)}`;
    return (
      hasChange(machine.version, "externalEtcdMinimum") &&
      compareReleases(version, OLDEST_EXTERNAL_ETCD) < 0 &&
      `this version of kubeadm only supports external etcd version >= ${OLDEST_EXTERNAL_ETCD}. Current version: ${version}`
    );
  } catch (error) {
    if (!isFailure(error)) throw error;
    return failureText(error);
  }
}

/** Reports all failures. @throws KubeadmError if a check fails */
export async function runChecks(
  machine: KubeadmHost,
  checks: readonly Check[],
  ignored: readonly string[],
): Promise<void> {
  const isIgnored = ({ name }: Check): boolean =>
    ignored.some((one) => ["all", name.toLowerCase()].includes(one.toLowerCase()));
  let errors = "";
  for (const check of checks) {
    const problem = await check.look(machine);
    if (problem === false) continue;
    if (check.warns === true || isIgnored(check)) machine.warn(`\t[WARNING ${check.name}]: ${problem}`);
    else errors += `\t[ERROR ${check.name}]: ${problem}\n`;
    // the other checks need root
    if (check === ROOT && errors !== "") break;
  }
  if (errors === "") return;
  const report = `[preflight] Some fatal errors occurred:\n${errors}[preflight] If you know what you are doing, you can make a check non-fatal with \`--ignore-preflight-errors=...\``;
  if (!hasChange(machine.version, "preflightReportFirst")) throw new KubeadmError(report);
  machine.warn(report);
  throw new KubeadmError("preflight checks failed");
}

/** Lab hosts already have every available image. */
export function printImagePull(machine: KubeadmHost, who = "preflight"): void {
  if (machine.isDry) return machine.say(`[${who}] Would pull the required images (like 'kubeadm config images pull')`);
  machine.say(`[${who}] Pulling images required for setting up a Kubernetes cluster`);
  machine.say(`[${who}] This might take a minute or two, depending on the speed of your internet connection`);
  machine.say(`[${who}] You can also perform this action beforehand using 'kubeadm config images pull'`);
}
