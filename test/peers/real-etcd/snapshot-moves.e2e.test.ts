/**
 * Moves snapshots between our etcd and a pinned release of the same version: real etcdctl saves a snapshot of our
 * member, real etcdutl restores it, and a real member starts from it; and the reverse.
 */
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { etcdctl } from "../../../core/programs/etcdctl/index.ts";
import { etcdutl } from "../../../core/programs/etcdutl/index.ts";
import { ClusterProcesses } from "../harness/cluster-processes.ts";
import { runProgram } from "../program-run.ts";
import { isBuilt, needsRelease, pinnedReleases } from "./releases.ts";
import { minorOf } from "../../../core/base/platform/etcd-versions.ts";
import { run } from "../harness/run.ts";

vi.setConfig({ testTimeout: 120_000 });

describe.each(pinnedReleases.map((release) => [needsRelease(release), release] as const))(
  "a snapshot (%s)",
  (_needs, release) => {
    let cluster: ClusterProcesses;
    beforeEach(async () => {
      cluster = await ClusterProcesses.create();
      cluster.compatibleWith = minorOf(release.version);
    });
    afterEach(() => cluster.end());

    type Tool = (...args: readonly string[]) => Promise<unknown>;
    const theirs = {
      etcdctl: (...args: readonly string[]) => run(release.etcdctl, args),
      etcdutl: (...args: readonly string[]) => run(release.etcdutl, args),
    };
    const ours = {
      etcdctl: async (...args: readonly string[]) => expect(await runProgram(etcdctl, args)).toMatchObject({ code: 0 }),
      etcdutl: async (...args: readonly string[]) => expect(await runProgram(etcdutl, args)).toMatchObject({ code: 0 }),
    };

    it.skipIf(!isBuilt(release)).each([
      ["of our member, restored with the real tools, starts a real member", false, theirs, release.etcd],
      ["of a real member, restored with our tools, starts the next member", release.etcd, ours, false],
    ] as readonly [string, string | false, { readonly etcdctl: Tool; readonly etcdutl: Tool }, string | false][])(
      "%s",
      async (_title, from, tools, to) => {
        await cluster.startNew([from]);
        const [source] = cluster.members;
        await source!.puts(Array.from({ length: 20 }, (_, at) => [`k/${at % 7}`, `v${at}`]));
        const file = join(cluster.directory, "snapshot.db");
        await tools.etcdctl("--endpoints", source!.clientUrl, "snapshot", "save", file);
        const target = await cluster.add("target", { real: to });
        const initial = `target=${target.peerUrl}`;
        await tools.etcdutl(
          "snapshot",
          "restore",
          file,
          "--name=target",
          `--data-dir=${target.dataDir}`,
          `--initial-cluster=${initial}`,
          `--initial-advertise-peer-urls=${target.peerUrl}`,
        );
        await target.start(initial, "new");
        await target.ready();
        const keysOf = async (url: string): Promise<string> =>
          (await run(release.etcdctl, ["--endpoints", url, "get", "k/", "--prefix"])).stdout;
        const kept = await keysOf(source!.clientUrl);
        expect(kept).toContain("k/6\nv13\n");
        expect(await keysOf(target.clientUrl)).toBe(kept);
      },
    );
  },
);
