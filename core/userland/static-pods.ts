/** Stops and starts a static pod as an operator does: by moving its manifest out of the manifest directory and back. */
import type { ShellHost } from "./world.ts";
import { existsSync, renameSync } from "../base/platform/permissions/fs.ts";

const WAIT_MS = 30_000;
const POLL_MS = 100;

export type PodVerb = "start" | "stop" | "restart";

/** @returns an error message on failure */
export async function controlStaticPod(host: ShellHost, pod: string, verb: PodVerb): Promise<string | undefined> {
  const places = host.containers!.manifestOf(pod);
  const [manifest, parked] = [host.files.real(places.watched), host.files.real(places.parked)];
  if (verb !== "start" && existsSync(manifest)) {
    renameSync(manifest, parked);
    if (!(await until(host, () => running(host, pod) === undefined)))
      return `${pod} is still running: see journalctl -u kubelet`;
  }
  if (verb === "stop") return undefined;
  if (!existsSync(manifest)) {
    if (!existsSync(parked)) return `neither ${places.watched} nor ${places.parked} exists`;
    renameSync(parked, manifest);
  }
  return (await whenReady(host, pod))
    ? undefined
    : `${pod} is not ready yet: see crictl ps -a and journalctl -u kubelet`;
}

/** @returns false on timeout, or if the host went down meanwhile */
export function whenReady(host: ShellHost, pod: string): Promise<boolean> {
  return until(host, () =>
    host.containers!.pods().some(({ name, ready }) => ready && name === running(host, pod)?.podName),
  );
}

export const isRunning = (host: ShellHost, pod: string): boolean => running(host, pod) !== undefined;

const running = (host: ShellHost, pod: string): { readonly podName: string } | undefined =>
  host.containers!.containers().find((one) => one.name === pod && one.state === "running");

async function until(host: ShellHost, holds: () => boolean): Promise<boolean> {
  const deadline = performance.now() + WAIT_MS;
  while (!holds()) {
    if (host.off === true || host.closed === true || performance.now() > deadline) return false;
    await new Promise((resolve) => setTimeout(resolve, POLL_MS));
  }
  return true;
}
