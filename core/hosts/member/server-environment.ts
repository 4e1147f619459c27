/** The environment of a real process that a simulated host starts: a member, a proxy or an API server. */
import { VERSION_VARIABLE } from "../../base/platform/etcd-versions.ts";
import { KUBERNETES_VARIABLE } from "../../base/platform/kubernetes-versions.ts";
import { REHEARSAL, SEPARATE_COMPONENTS } from "../../base/probe/apiserver-channel.ts";
import { HOST_ADDRESSES, type HostAddresses } from "../../base/probe/channel.ts";
import { cleanEnvironment } from "./member-process.ts";

const SETTINGS = /^(?:(?:ETCD|KUBE)_\w*|GO(?:DEBUG|GC|MAXPROCS|MEMLIMIT)|JOURNAL_STREAM|TZ)$/;
const LAB_SETTINGS: readonly string[] = [VERSION_VARIABLE, KUBERNETES_VARIABLE, SEPARATE_COMPONENTS, REHEARSAL];

/**
 * Passes on only the servers' own settings. A unit or a manifest may come from another person's lab, and a variable
 * such as NODE_OPTIONS, LD_PRELOAD or PATH would run its code on this computer.
 * @param variables those of the unit, container or shell
 */
export function serverEnvironment(
  variables: Readonly<Record<string, string>>,
  addresses: HostAddresses,
): Record<string, string> {
  const settings = Object.entries(variables).filter(([name]) => SETTINGS.test(name) || LAB_SETTINGS.includes(name));
  return { ...cleanEnvironment(), ...Object.fromEntries(settings), [HOST_ADDRESSES]: JSON.stringify(addresses) };
}
