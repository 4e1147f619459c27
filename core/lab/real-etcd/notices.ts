/** What a user must know, on opening a lab, about the etcd that it runs. */
import { existsSync } from "node:fs";
import { statAt } from "../../base/platform/node/path-conflicts.ts";
import type { RealEtcdRelease } from "../../contract/labs/state.ts";
import { programIn, RELEASES_DIRECTORY } from "../../hosts/real-etcd/releases.ts";
import type { SimulatedHost } from "../../hosts/simulated-host.ts";

export function realEtcdNotices(hosts: readonly SimulatedHost[], releases: readonly RealEtcdRelease[] = []): string[] {
  if (releases.length === 0)
    return hosts.some(({ files }) => statAt(files, RELEASES_DIRECTORY) !== undefined)
      ? ["this lab was set up with real etcd, but now runs the built-in etcd. To change that: quorum-lab lab set-etcd"]
      : [];
  return releases
    .filter(({ directory }) => !existsSync(programIn(directory, "etcd")))
    .map(
      ({ directory, version }) =>
        `real etcd ${version} is no longer in ${directory}, so members that use it cannot start. Put it back, or choose another directory: quorum-lab lab set-etcd`,
    );
}
