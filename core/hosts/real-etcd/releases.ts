/** The releases of real etcd that the user chose for a lab, and which of them a host runs. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { minorOf } from "../../base/platform/etcd-versions.ts";
import type { RealEtcdRelease } from "../../contract/labs/state.ts";
import type { LinkFaultKind } from "../../contract/faults/link/index.ts";

export const REAL_PROGRAMS = ["etcd", "etcdctl", "etcdutl"] as const;
export type RealProgram = (typeof REAL_PROGRAMS)[number];

/** Where a host has each release, as if it had been downloaded: /opt/real-etcd/v3.6.17/etcd. */
export const RELEASES_DIRECTORY = "/opt/real-etcd";

/** The lab does not start a real program, for the reason in the message. */
export class RealEtcdError extends Error {
  override readonly name = "RealEtcdError";
}

export interface LabRelease extends RealEtcdRelease {
  /** The link faults that the lab's creator applies to this release's peer traffic. The lab refuses all others. */
  readonly relayedFaults?: readonly LinkFaultKind[];
}

export interface HostReleases {
  /** runs unless a program file or an image tag on the host names another version */
  readonly installed: LabRelease;
  readonly all: readonly RealEtcdRelease[];
}

/** @returns undefined if the host runs the built-in etcd */
export function releasesOf(host: string, all: readonly LabRelease[] = []): HostReleases | undefined {
  const installed = all.find(({ hosts }) => hosts.includes(host)) ?? all.find(({ hosts }) => hosts.length === 0);
  return installed && { installed, all };
}

export const programIn = (directory: string, name: RealProgram): string =>
  join(directory, process.platform === "win32" ? `${name}.exe` : name);

/** The release with this version, or else with its minor version. */
export function releaseFor({ installed, all }: HostReleases, version: string): RealEtcdRelease | undefined {
  const releases = [installed, ...all];
  return (
    releases.find((one) => one.version === version) ?? releases.find((one) => minorOf(one.version) === minorOf(version))
  );
}

/**
 * The path of a program. The host's files supply only the version, so they can select among the user's releases but
 * cannot name another program.
 * @throws RealEtcdError
 */
export function programOf(releases: HostReleases, name: RealProgram, version: string): string {
  const release = releaseFor(releases, version);
  if (release === undefined)
    throw new RealEtcdError(
      `this host asks for ${name} ${version}, but the lab's real etcd is ${[...new Set(releases.all.map((one) => one.version))].join(", ")}. Install one from ${RELEASES_DIRECTORY}, or add that release with quorum-lab lab set-etcd`,
    );
  const program = programIn(release.directory, name);
  if (!existsSync(program))
    throw new RealEtcdError(
      `${program} no longer exists. Put it back, or choose another directory with quorum-lab lab set-etcd`,
    );
  return program;
}
