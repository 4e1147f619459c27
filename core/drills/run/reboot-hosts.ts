/** Reboots hosts at the end of an attempt. */
import { shellProcesses } from "../../userland/shell/processes.ts";
import type { Host } from "./kubernetes-clients.ts";

/** Short, because a program whose peers shut down with it would wait for all of a longer grace period. */
const GRACE_MS = 1000;

async function shutDown(host: Host): Promise<void> {
  await host.switchOff(GRACE_MS);
  // what was started from a shell ends too, except for the command that waits for the result
  for (const { process, line } of shellProcesses(host).rows)
    if (!/\bdrill finish\b/.test(line)) process.kill("SIGKILL");
}

export function disabledUnits(host: Host): string[] {
  return host.services
    .list()
    .filter(({ activity, fileState }) => activity === "active" && fileState === "disabled")
    .map(({ name }) => `${name} on ${host.name}`);
}

/**
 * All of them are down before the first one boots. A host that is powered off stays off.
 * @returns the units that were active but not enabled
 */
export async function rebootHosts(hosts: readonly Host[]): Promise<string[]> {
  for (const host of hosts) await host.rebooting;
  const running = hosts.filter(({ off, closed }) => !off && !closed);
  const disabled = running.flatMap(disabledUnits);
  await Promise.all(running.map(shutDown));
  for (const host of running) host.switchOn();
  return disabled;
}
