/** What an API server reports about its health, for apiserver-incidents.test.ts. */
import { expect, it } from "vitest";
import { hashLabel } from "../../core/kubernetes/server/storage/encryption-config.ts";
import { ENCRYPTION, EVENTUALLY, type IncidentCluster } from "./incident-cluster.ts";

/** kube-apiserver takes its first two hooks from a Go map, so this hook has no fixed place. */
const RELOAD_HOOK = "[+]poststarthook/start-encryption-provider-config-automatic-reload ok\n";

export function healthPageTests(cluster: IncidentCluster): void {
  const { page, code } = cluster;

  it("/livez, /readyz and /healthz list their checks in order", async () => {
    const pages = await Promise.all(["livez", "readyz", "healthz"].map((name) => page(`/${name}?verbose`)));
    for (const text of pages) expect(text).toContain(RELOAD_HOOK);
    await expect(pages.join("").replaceAll(RELOAD_HOOK, "")).toMatchFileSnapshot("health-checks.txt");
  });

  it("/statusz has the uptime and the versions", async () => {
    expect((await page("/statusz")).split("\n")).toEqual([
      "",
      "apiserver statusz",
      "Warning: This endpoint is not meant to be machine parseable, has no formatting compatibility guarantees and is for debugging purposes only.",
      "",
      ...[
        String.raw`Started\W+\w{3} \w{3} [ \d]\d \d\d:\d\d:\d\d \S+ \d{4}`,
        String.raw`Up\W+0 hr \d\d min \d\d sec`,
        String.raw`Go version\W+\S+`,
        String.raw`Binary version\W+1\.36\.\d+`,
        String.raw`Emulation version\W+1\.36`,
        String.raw`Paths\W+/flagz /healthz /livez /metrics /readyz /statusz /version`,
      ].map((line): unknown => expect.stringMatching(`^${line}$`)),
      "",
    ]);
  });

  it("/flagz has the given flags and the defaults, in order", async () => {
    const lines = (await page("/flagz")).split("\n");
    expect(lines.slice(0, 2)).toEqual(["", "apiserver flagz"]);
    const flags = lines.slice(3, -1).map((line) => /^([\w-]+)(?:: |[:= ])(.*)$/.exec(line)!.slice(1, 3));
    const names = flags.map(([name]) => name!);
    expect(names).toEqual(names.toSorted());
    expect(Object.fromEntries(flags)).toMatchObject({
      "anonymous-auth": "true",
      "api-audiences": "[]",
      "authorization-mode": "[RBAC]",
      "client-ca-file": "ca.crt",
      "encryption-provider-config-automatic-reload": "true",
      "etcd-cafile": "",
      "etcd-compaction-interval": "5m0s",
      "etcd-prefix": "/registry",
      "etcd-servers": expect.stringMatching(/^\[http:\/\/127\.0\.0\.1:\d+\]$/) as unknown,
      "event-ttl": "1h30m0s",
      profiling: "false",
      "storage-initialization-timeout": "1m0s",
      "watch-cache": "true",
    });
  });

  it("/statusz and /flagz are not public", async () => {
    for (const path of ["/statusz", "/flagz"])
      expect((await cluster.call("GET", path, undefined, cluster.servers.issue("jane", [], [], "client"))).code).toBe(
        403,
      );
  });

  it("/metrics has the hash of the loaded encryption configuration", () => expectLoadedHash(cluster));

  it("is neither live nor ready while the etcd cluster for Events is down", async () => {
    const failing = async (path: string): Promise<unknown> => (await page(path)).match(/(?<=^\[-\])\S+/gm);
    await cluster.kill("events");
    await expect.poll(() => failing("/readyz"), EVENTUALLY).toEqual(["etcd-override-0", "etcd-override-readiness-0"]);
    await expect.poll(() => failing("/livez"), EVENTUALLY).toEqual(["etcd-override-0"]);
    expect(await page("/livez/etcd-override-0")).toMatch(/^internal server error: .*error getting data from etcd: /);
    const excluded = await page("/readyz?verbose&exclude=etcd&exclude=etcd-readiness");
    expect(excluded.match(/^.*(etcd|check).*/gm)).toEqual([
      "[+]etcd excluded: ok",
      "[+]etcd-readiness excluded: ok",
      "[+]etcd-override-0 excluded with etcd: ok",
      "[+]etcd-override-readiness-0 excluded with etcd-readiness: ok",
      "readyz check passed",
    ]);
    expect(await code("/api/v1/namespaces/default")).toBe(200);
    cluster.startMember("events");
    await expect.poll(() => code("/readyz"), EVENTUALLY).toBe(200);
  });
}

export async function expectLoadedHash(cluster: IncidentCluster): Promise<void> {
  expect((await cluster.page("/metrics")).match(/^apiserver_encryption_config_controller.*/gm)).toEqual([
    expect.stringMatching(
      `_last_config_info\\{apiserver_id_hash="sha256:\\w{64}",hash="${hashLabel(Buffer.from(ENCRYPTION))}"\\} 1$`,
    ),
  ]);
}
