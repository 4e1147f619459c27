/** Stops and starts static pods by moving their manifests out of the kubelet's directory and back. */
import { posix } from "node:path";
import { chain, quote } from "./shell.ts";

/** Where a manifest is while its pod is stopped. The kubelet would run a copy in its own directory. */
export function stoppedPath(manifest: string): string {
  return `${posix.dirname(manifest)}.stopped/${posix.basename(manifest)}`;
}

/** @param manifests in one directory */
export function stopPods(...manifests: readonly string[]): string {
  const directory = quote(posix.dirname(stoppedPath(manifests[0]!)));
  return chain(
    `mkdir -p ${directory}`,
    ...manifests.map((manifest) => `{ [ ! -e ${quote(manifest)} ] ||\n  mv ${quote(manifest)} ${directory}/; }`),
  );
}

export function startPods(...manifests: readonly string[]): string {
  return chain(
    ...manifests.map(
      (manifest) =>
        `{ [ -e ${quote(manifest)} ] ||\n  mv ${quote(stoppedPath(manifest))} ${quote(posix.dirname(manifest))}/; }`,
    ),
  );
}

/** Looks for the pod, because a crash-looping container is not running most of the time. Fails if crictl does. */
export function podStopped(component: string): string {
  return `pod=$(crictl pods -q --state ready --label component=${component}) && [ -z "$pod" ]`;
}

export function containerRuns(name: string): string {
  return `crictl ps --name '^${name}$' | grep ${name}`;
}
