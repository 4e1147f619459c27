/** Reads the settings of the API servers and load balancers that run in a lab. */
import { readFileSync } from "../../base/platform/confinement/fs.ts";
import { statAt } from "../../base/platform/node/path-conflicts.ts";
import type { ActiveFault } from "../../contract/faults/state.ts";
import { flagValues } from "../../hosts/flag-values.ts";
import type { SimulatedHost } from "../../hosts/simulated-host.ts";
import { backendOf, type Proxy, readConfiguration, type Server } from "../../userland/tools/haproxy/configuration.ts";
import type { ProcessRow } from "../../userland/world.ts";
import type { Apiserver, Backend, Balancer, Target } from "./layout.ts";
import { targetAt, targetOf } from "./places.ts";

/** The API server's health endpoints that include a check of etcd. */
const CHECKS_ETCD = /^\/(healthz|livez|readyz)(\/etcd|\/etcd-readiness|\?verbose)?$/;

const isImpaired = (
  faults: readonly ActiveFault[],
  host: SimulatedHost,
  part: string,
  { state }: ProcessRow,
): boolean =>
  state.startsWith("T") ||
  faults.some((fault) => fault.kind.startsWith("component-") && fault.host === host.name && fault.part === part);

export function readApiservers(hosts: readonly SimulatedHost[], faults: readonly ActiveFault[]): Apiserver[] {
  return hosts.flatMap((host) => {
    const process = host.off ? undefined : host.processOf("kube-apiserver");
    if (process === undefined) return [];
    const items = (flag: string): string[] =>
      flagValues(process.command, flag).flatMap((value) => value.split(",").filter((item) => item !== ""));
    const targets = (urls: readonly string[]): Target[] => urls.map((url) => targetOf(hosts, host, url));
    const isStarting = host.parts
      .views()
      .some(({ name, active }) => name === "kube-apiserver" && active === "activating");
    return {
      host: host.name,
      port: process.ports?.[0] ?? host.memberPlan.own.apiserverPort,
      isServing: !isStarting && !isImpaired(faults, host, "kube-apiserver", process),
      etcd: targets(items("etcd-servers")),
      overrides: items("etcd-servers-overrides").flatMap((override) => {
        const [resource = "", urls = ""] = override.split("#");
        return urls === "" ? [] : { resource: resource.replace(/^\//, ""), etcd: targets(urls.split(";")) };
      }),
    };
  });
}

/** @returns why the configuration that haproxy has loaded is not known, if it is not */
function proxiesOf(host: SimulatedHost, { pid, command, startedAt }: ProcessRow): readonly Proxy[] | string {
  const files = host.kubeadm?.runtime.containers.find(({ process }) => process.pid === pid)?.tree ?? host.files;
  const path = / -f (\S+)/.exec(command)?.[1] ?? "";
  const stat = path.startsWith("/") ? statAt(files, path) : undefined;
  if (stat?.isFile() !== true) return "has a configuration file that the lab cannot find";
  if (Math.floor(stat.mtimeMs) > startedAt) return "has not loaded the last change of its configuration";
  return readConfiguration(readFileSync(files.real(path), "utf8"), path).proxies;
}

function checkOf({ check, port }: Server, { path }: Proxy): Backend["check"] {
  if (check?.port !== port) return "none";
  return CHECKS_ETCD.test(path ?? "") ? "health" : "port";
}

export function readBalancers(hosts: readonly SimulatedHost[], faults: readonly ActiveFault[]): Balancer[] {
  return hosts.flatMap((host) => {
    const process = host.off ? undefined : host.processOf("haproxy");
    if (process === undefined) return [];
    const proxies = isImpaired(faults, host, "haproxy", process) ? "is paused or isolated" : proxiesOf(host, process);
    return (process.ports ?? []).map((port): Balancer => {
      const place = { host: host.name, port };
      if (typeof proxies === "string") return { ...place, backends: proxies, usesFirst: false };
      const frontend = proxies.find(({ binds }) => binds.some((bind) => bind.port === port));
      const backend = frontend && proxies.find(({ kind, name }) => kind !== "frontend" && name === backendOf(frontend));
      const backends = (backend?.servers ?? [])
        .filter(({ disabled }) => !disabled)
        .map((server) => ({
          target: targetAt(hosts, host, { host: server.host, port: server.port || port }),
          isBackup: server.backup,
          check: checkOf(server, backend!),
        }));
      return { ...place, backends, usesFirst: backend?.balance === "first" };
    });
  });
}
