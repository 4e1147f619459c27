/**
 * Compares every HTTP/1.1 endpoint on each member port with each pinned release, for an anonymous client with
 * authentication enabled.
 */
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { ClusterProcesses } from "../harness/cluster-processes.ts";
import { freePort } from "../harness/ports.ts";
import { isBuilt, needsRelease, pinnedReleases } from "./releases.ts";

vi.setConfig({ testTimeout: 180_000 });

/**
 * Omits paths that lack their trailing slash: Go 1.26 redirects them with 307, but earlier versions and the published
 * binaries use 301.
 */
const PATHS = [
  ..."/ /config /config/local/log /debug /debug/ /debug/vars /debug/vars/ /debug/requests /debug/events /debug/pprof/ /debug/pprof/cmdline /debug/pprof/symbol /debug/pprof/nosuch".split(
    " ",
  ),
  ..."/metrics /metrics/ /health /health/ /livez /livez/ /livez/serializable_read /readyz /readyz/nosuch /version /version/ /members /raft /raft/nosuch /leases /leases/internal /downgrade/enabled".split(
    " ",
  ),
  ..."/v2/keys/ /v2/members /v2/stats/self /v3/kv/range /v3/nosuch /v3beta/kv/range /nosuch".split(" "),
];
const METHODS = ["GET", "HEAD", "POST", "PUT", "DELETE", "OPTIONS", "PATCH"];
const HEADERS = ["content-type", "allow", "x-content-type-options", "access-control-allow-origin", "location"];

/** keyed by the member's flags */
const pagesOfOurs = new Map<string, Readonly<Record<string, string>>>();

describe.each(pinnedReleases.map((release) => [needsRelease(release), release] as const))(
  "a member's HTTP endpoints (%s)",
  (_needs, release) => {
    const clusters: ClusterProcesses[] = [];
    beforeEach(() => void clusters.splice(0));
    afterEach(() => Promise.all(clusters.map((cluster) => cluster.end())));

    /** Each endpoint's status and headers, and its body if that is short and contains no version or time. */
    async function pagesOf(real: string | false, flags: readonly string[]): Promise<Readonly<Record<string, string>>> {
      const cluster = await ClusterProcesses.create();
      clusters.push(cluster);
      const metrics = await freePort();
      await cluster.startNew([real], [`--listen-metrics-urls=http://127.0.0.1:${metrics}`, ...flags]);
      const [member] = cluster.members;
      const ask = async (path: string, body: object): Promise<unknown> => {
        const response = await fetch(`${member!.clientUrl}${path}`, { method: "POST", body: JSON.stringify(body) });
        expect(response.status, await response.text()).toBe(200);
        return response;
      };
      await ask("/v3/auth/user/add", { name: "root", password: "r" });
      await ask("/v3/auth/role/add", { name: "root" });
      await ask("/v3/auth/user/grant", { user: "root", role: "root" });
      await ask("/v3/auth/enable", {});
      const pages: Record<string, string> = {};
      for (const [port, url] of Object.entries({
        client: member!.clientUrl,
        peer: member!.peerUrl,
        metrics: `http://127.0.0.1:${metrics}`,
      })) {
        for (const path of PATHS) {
          for (const method of METHODS) {
            const body = /^P/.test(method) ? '{"Level":"CRITICAL"}' : null;
            const response = await fetch(`${url}${path}`, { method, body, redirect: "manual" });
            const text = await response.text();
            const reported = response.status >= 400 ? text.replace(/,\s+/g, ",") : "";
            pages[`${port}: ${method} ${path}`] = [
              response.status,
              ...HEADERS.map((name) => response.headers.get(name) ?? "-"),
              reported,
            ].join(" | ");
          }
        }
      }
      return pages;
    }

    it.skipIf(!isBuilt(release)).each([[[]], [["--enable-pprof"]]])("are the same with %s", async (flags) => {
      const real = await pagesOf(release.etcd, flags);
      // our member's responses are the same for every release
      const name = flags.join(" ");
      const ours = pagesOfOurs.get(name) ?? (await pagesOf(false, flags));
      pagesOfOurs.set(name, ours);
      expect(real["client: PUT /config/local/log"]).toMatch(/^404 /);
      expect(ours).toEqual(real);
    });
  },
);
