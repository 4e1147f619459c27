/** Tests the `events-etcd` check against a stub. test/drills runs it against real labs. */
import { expect, it } from "vitest";
import type { KeyValue } from "../../base/proto/gen/mvccpb.ts";
import { checkWith } from "../testing/check-with.ts";
import type { ClusterInspector, CommandResult } from "./cluster-inspector.ts";

const HOSTS = ["m1", "m2", "m3"];
/** Beyond 2^53, like most cluster IDs. */
const EVENTS_CLUSTER = 2n ** 60n;

interface Scenario {
  /** The value of the flag; "" for none. */
  readonly override: (host: string) => string;
  readonly cluster: (host: string) => bigint;
  readonly memberHosts: readonly string[];
  readonly peerScheme: string;
  /** Where the Events of events.k8s.io end up. */
  readonly storedIn: "events" | "main" | "neither";
  readonly otherKeys: readonly string[];
  readonly curlStatus: number;
  /** A host whose member does not respond. */
  readonly down: string;
  /** Flags of the member for Events on m3. */
  readonly flags: Readonly<Record<string, string>>;
}

const SOLVED: Scenario = {
  override: (host) => `/events#https://${host}:2382`,
  cluster: () => EVENTS_CLUSTER,
  memberHosts: HOSTS,
  peerScheme: "https",
  storedIn: "events",
  otherKeys: [],
  curlStatus: 56,
  down: "none",
  flags: {},
};

/** @returns the verdict, and fails the test if the check leaves an Event behind */
async function check(changes: Partial<Scenario>, property?: string): Promise<string> {
  const scenario = { ...SOLVED, ...changes };
  const stored = new Map<string, Scenario["storedIn"]>();
  const keysIn = (place: string): string[] => [...stored.keys()].filter((key) => stored.get(key) === place);
  const keyOf = (name: string): string => `/registry/events/kube-system/${name}`;
  const members = scenario.memberHosts.map((host) => ({
    clientURLs: [`https://${host}:2382`],
    peerURLs: [`${scenario.peerScheme}://${host}:2383`],
  }));
  const run = (host: string, line: string): CommandResult => {
    const printing = (out: string): CommandResult => ({ status: 0, out, err: "" });
    if (line.startsWith("crictl")) return printing("");
    if (line.startsWith("curl")) return { status: scenario.curlStatus, out: "", err: "" };
    if (line.includes("'member'"))
      return printing(`{"header":{"cluster_id":${scenario.cluster(host)}},"members":${JSON.stringify(members)}}`);
    if (line.includes(`//${scenario.down}:`)) return { status: 1, out: "", err: "context deadline exceeded" };
    const prefix = /'get' '(.*?)'/.exec(line)![1]!;
    return printing([...keysIn("events"), ...scenario.otherKeys].filter((key) => key.startsWith(prefix)).join("\n"));
  };
  const api = {
    call: (_method: string, path: string, { body }: { body: { metadata: { name: string } } }) =>
      stored.set(keyOf(body.metadata.name), path.startsWith("/apis/events.k8s.io/") ? scenario.storedIn : "events"),
    find: (_method: string, path: string) => stored.delete(keyOf(path.split("/").at(-1)!)),
  } as unknown as ReturnType<ClusterInspector["api"]>;
  const verdict = await checkWith(
    "events-etcd",
    { hosts: "all", ...(property !== undefined && { [property]: true }) },
    {
      firstCluster: "1",
      now: () => 0,
      api: () => api,
      run: (host, line) => Promise.resolve(run(host, line)),
      range: (key) => Promise.resolve({ kvs: keysIn("main").includes(key) ? [{} as KeyValue] : [], revision: 1 }),
      allSettings: (host) => [
        // an unrelated etcd with the default listeners, which are plaintext
        new Map(),
        new Map(
          Object.entries({
            "listen-client-urls": `https://127.0.0.1:2382,https://${host}:2382`,
            "listen-peer-urls": "https://0.0.0.0:2383",
            "listen-metrics-urls": "http://127.0.0.1:2384",
            ...(host === "m3" && scenario.flags),
          }),
        ),
      ],
      processes: (host) => {
        const flag = scenario.override(host) && ` --etcd-servers-overrides=${scenario.override(host)}`;
        return [{ pid: 1, user: "root", state: "S", startedAt: 0, command: `kube-apiserver${flag}` }];
      },
    },
  );
  expect([...stored]).toEqual([]);
  return verdict;
}

it.each([undefined, "only-events", "mutual", "redundant"])(
  "accepts a separate, secure cluster: %s",
  async (property) => {
    expect(await check({}, property)).toMatch(/^passed/);
    const override = (): string => "events.k8s.io/events#https://a:1,/events#https://m1:2382;https://m2:2382";
    expect(await check({ override }, property)).toMatch(/^passed/);
  },
);

it.each<[string, Partial<Scenario>, string?]>([
  ["on m3 runs without", { override: (host) => (host === "m3" ? "" : SOLVED.override(host)) }],
  ["overrides /event, which has no effect", { override: () => "/event#https://m1:2382" }],
  ["on m1 and m2 store Events in different", { cluster: (host) => EVENTS_CLUSTER + BigInt(host.slice(1)) }],
  ["(events.k8s.io/v1) from the API server on m1 is stored in the main", { storedIn: "main" }],
  ["is in neither etcd cluster", { storedIn: "neither" }],
  ["names the main etcd cluster", { cluster: () => 1n }, "mutual"],
  ["also holds /registry/leases/a", { otherKeys: ["/registry/events/a", "/registry/leases/a"] }, "only-events"],
  ["without TLS at http://m1:2383", { peerScheme: "http" }, "mutual"],
  [
    "m3 listens for clients without TLS at http://m3:1",
    { flags: { "listen-client-urls": "https://m3:2382,http://m3:1" } },
    "mutual",
  ],
  [
    "m3 listens for clients without TLS at unix://m3:1",
    { flags: { "listen-client-urls": "unix://m3:1,https://m3:2382" } },
    "mutual",
  ],
  [
    "m3 listens for clients without TLS at http://m3:2",
    { flags: { "listen-client-http-urls": "http://m3:2" } },
    "mutual",
  ],
  [
    "m3 listens for peers without TLS at http://m3:1",
    { flags: { "listen-peer-urls": "http://m3:1,https://m3:2383" } },
    "mutual",
  ],
  ["no etcd was found that listens at https://m3:2383", { flags: { "listen-peer-urls": "https://m3:1" } }, "mutual"],
  ["accepts a client without a certificate", { curlStatus: 0 }, "mutual"],
  ["not checked, because https://m1:2382 does not respond", { curlStatus: 7 }, "mutual"],
  ["would lose its quorum with m1", { memberHosts: ["m1", "m2"] }, "redundant"],
  ["would lose its quorum with m2", { memberHosts: ["m1", "m2", "m2"] }, "redundant"],
  ["on m2 reaches the cluster for Events only through m1", { override: () => "/events#https://m1:2382" }, "redundant"],
  ["https://m3:2382 does not serve m3", { down: "m3" }, "redundant"],
])("refuses with the reason: %s", async (reason, changes, property) => {
  const verdict = await check(changes, property);
  expect(verdict).toMatch(/^failed/);
  expect(verdict).toContain(reason);
});
