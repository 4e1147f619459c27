/**
 * The real etcd versions that a test runs against in turn: the installed one (Debian's 3.4) and the pinned releases.
 * Each test file selects its default releases, so that all are covered without running every file against each.
 * `REAL_ETCD=all` selects all of them, and `REAL_ETCD=installed,3.7.4` the listed ones.
 */
import { describe } from "vitest";
import { leaveToNightly } from "../../nightly.ts";
import { isBuilt, needsRelease, pinnedReleases } from "../real-etcd/releases.ts";
import { havePeers, needsPeers, realEtcd, realMinor } from "./programs.ts";

export interface RealEtcd {
  /** such as "3.7.4"; "3.4" for the installed one */
  readonly version: string;
  /** "3.7" */
  readonly minor: string;
  /** path of its program, for `MemberPlan.real` */
  readonly etcd: string;
  readonly present: boolean;
  /** how to install it, for test titles */
  readonly needs: string;
}

const installed: RealEtcd = {
  version: realMinor === "" ? "3.4" : realMinor,
  minor: realMinor,
  etcd: realEtcd ?? "",
  present: havePeers,
  needs: needsPeers,
};

const pinned: readonly RealEtcd[] = pinnedReleases.map((release) => ({
  version: release.version,
  minor: release.version.split(".", 2).join("."),
  etcd: release.etcd,
  // these tests use the installed etcdctl as their client
  present: havePeers && isBuilt(release),
  needs: needsRelease(release),
}));

function realEtcds(ownChoice: readonly string[]): readonly RealEtcd[] {
  const wanted = process.env.REAL_ETCD?.split(",") ?? ownChoice;
  return [installed, ...pinned].filter(
    (real) =>
      wanted.includes("all") || wanted.includes(real.version) || (real === installed && wanted.includes("installed")),
  );
}

/**
 * Runs the same tests against each real etcd. Tests for a missing one are skipped, and their title names it.
 * @param title the title's text before the version
 * @param choice the default selection, such as "installed" or "3.7.4"; REAL_ETCD overrides it
 */
export function describeWithEach(title: string, choice: readonly string[], tests: (real: RealEtcd) => void): void {
  const selected = realEtcds(choice);
  for (const real of [installed, ...pinned])
    if (selected.includes(real))
      describe.skipIf(!real.present)(`${title} ${real.version} (${real.needs})`, () => tests(real));
    else leaveToNightly("real-etcds", `${title} ${real.version}`);
}
