/**
 * `npm run real-etcd`: builds each pinned etcd release, cfssl and etcd 3.4's end-to-end suite, unless already built.
 * Needs Go and its module proxy.
 */
import { SUITE_FROM, buildSuite } from "../e2e-suite.ts";
import { buildAll } from "../go-build.ts";
import { oldEtcd, realCfssl } from "../go-programs.ts";
import { allReleases } from "./releases.ts";

buildAll([
  ...allReleases.map((release) => [`etcd ${release.version}`, release] as const),
  ["etcd 3.5.16", oldEtcd] as const,
  ["cfssl", realCfssl] as const,
]);

const suite = await buildSuite().catch((error: Error) => {
  process.exitCode = 1;
  return error.message;
});
process.stdout.write(`etcd 3.4's end-to-end suite: ${suite ?? SUITE_FROM}\n`);
