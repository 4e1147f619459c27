/** An afternoon on a real cluster: routine writes, a host with a wrong clock, and a person's mistakes. */
import { setTimeout as sleep } from "node:timers/promises";
import { expect, vi } from "vitest";
import { remove } from "../../core/recovery/backup/extract/clean.ts";
import type { Random } from "../../core/base/platform/random.ts";
import type { KubeObject } from "../../core/kubernetes/schema/index.ts";
import { PATIENCE } from "./real-cluster.ts";
import type { WatchedCluster } from "./watched-cluster.ts";

const BUSY = "/api/v1/namespaces/busy";
const LEASES = "/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases";
const POOL = 40;
/** With the control plane, that makes three hosts, so a majority has the right time. */
const NODES = ["node-a", "node-b"];

export interface Afternoon {
  readonly dataDir: string;
  /** The WAL that is left begins between these revisions. */
  readonly walStart: { readonly before: number; readonly after: number };
  /** a snapshot from shortly after the WAL's start */
  readonly older: { readonly file: string; readonly revision: number };
  /** a snapshot from before the WAL's start; app/ancient was changed in between */
  readonly tooOld: { readonly file: string; readonly revision: number };
  /** A moment in a quiet period: after shop/obsolete was deleted on purpose, and before the first mistake. */
  readonly good: {
    readonly time: Date;
    readonly revision: number;
    /** by NAMESPACE/TYPE/NAME */
    readonly contents: Readonly<Record<string, unknown>>;
  };
}

const object = (kind: string, namespace: string, name: string, fields: object = {}): object => ({
  apiVersion: kind === "Deployment" ? "apps/v1" : "v1",
  kind,
  metadata: { name, namespace },
  ...fields,
});

const deployment = (namespace: string): object =>
  object("Deployment", namespace, "web", {
    spec: {
      selector: { matchLabels: { app: "web" } },
      template: {
        metadata: { labels: { app: "web" } },
        spec: {
          containers: [
            {
              name: "web",
              image: "web:1",
              env: [{ name: "MODE", value: 'it\'s "good" \\ $HOME é' }],
              readinessProbe: { httpGet: { port: 80 } },
            },
          ],
        },
      },
    },
  });

/** The writes of other clients, which go on all the time. */
class Background {
  /** how far the clock of the host node-b is ahead */
  skewMs = 0;
  /** the HTTP statuses of the requests, as "POST 409" */
  readonly outcomes = new Set<string>();
  private stopped = false;
  private readonly loops: Promise<unknown>;

  constructor(
    private readonly cluster: WatchedCluster,
    private readonly random: Random,
  ) {
    this.loops = Promise.all([
      ...NODES.map((node) => this.repeat(2000, () => this.renewLease(node))),
      this.repeat(200, () => this.write()),
    ]);
    // `stop` reports the failure.
    this.loops.catch(() => undefined);
  }

  async stop(): Promise<void> {
    this.stopped = true;
    await this.loops;
  }

  createEvent(): Promise<void> {
    const involvedObject = { kind: "ConfigMap", namespace: "busy", name: "c0" };
    // As client-go names them, by the time in nanoseconds.
    const name = `c0.${(BigInt(Date.now()) * 1_000_000n + BigInt(this.random.below(1_000_000))).toString(16)}`;
    return this.send("POST", `${BUSY}/events`, { metadata: { name }, involvedObject });
  }

  private async repeat(pauseMs: number, work: () => Promise<unknown>): Promise<void> {
    while (!this.stopped) await Promise.all([work(), sleep(pauseMs)]);
  }

  private renewLease(node: string): Promise<void> {
    const now = Date.now() + (node === "node-b" ? this.skewMs : 0);
    const renewTime = new Date(now).toISOString().replace("Z", "000Z");
    return this.send("PATCH", `${LEASES}/${node}`, { spec: { renewTime } });
  }

  private write(): Promise<unknown> {
    const { random } = this;
    const [name, choice] = [`c${random.below(POOL)}`, random.below(10)];
    const patch = (): Promise<void> =>
      this.send("PATCH", `${BUSY}/configmaps/${name}`, { data: { [`k${random.below(4)}`]: `${random.below(1e9)}` } });
    // The API server tries each of these on the same version, so all but one transaction fail in etcd.
    if (choice < 2) return Promise.all([patch(), patch(), patch()]);
    if (choice < 4) return patch();
    if (choice < 7) return this.send("POST", `${BUSY}/configmaps`, { metadata: { name }, data: { again: "yes" } });
    if (choice < 9) return this.send("DELETE", `${BUSY}/configmaps/${name}`);
    return this.createEvent();
  }

  private async send(...request: Parameters<WatchedCluster["send"]>): Promise<void> {
    this.outcomes.add(`${request[0]} ${await this.cluster.send(...request)}`);
  }
}

function apply(cluster: WatchedCluster, flags: readonly string[], ...items: object[]): Promise<unknown> {
  const input = JSON.stringify({ apiVersion: "v1", kind: "List", items });
  return cluster.kubectl(["apply", ...flags, "-f", "-"], { input });
}

function patch(cluster: WatchedCluster, type: string, name: string, body: object): Promise<unknown> {
  return cluster.kubectl(["-n", "app", "patch", type, name, "-p", JSON.stringify(body)]);
}

/** What a user has set in these objects, as the cluster has them now. */
export async function contentsOf(
  cluster: WatchedCluster,
  namespace: string,
  names: readonly string[],
): Promise<unknown[]> {
  const reply = JSON.parse((await cluster.kubectl(["get", "-n", namespace, ...names, "-o", "json"])).stdout);
  return ((reply.items ?? [reply]) as KubeObject[]).map(({ metadata: { labels }, spec, data }) => {
    // A Service that is created again gets another address.
    if (namespace === "shop") remove(spec, ["clusterIP", "clusterIPs"]);
    return { labels, spec, data };
  });
}

/** Overwrites objects in the namespace app. Most mistakes also add something, which `kubectl apply` would not remove. */
export async function makeMistakes(cluster: WatchedCluster): Promise<void> {
  const settings = { metadata: { labels: { bad: "yes" } }, data: { mode: "bad", added: "bad" } };
  await patch(cluster, "cm", "settings", settings);
  await apply(
    cluster,
    ["--server-side", "--force-conflicts"],
    object("Secret", "app", "login", { stringData: { password: "bad-password", added: "bad-token" } }),
  );
  // A probe with both handlers is invalid, so this cannot be undone in two steps.
  const readinessProbe = { httpGet: null, exec: { command: ["false"] } };
  const containers = [
    { name: "web", image: "web:bad", env: [{ name: "ADDED", value: "bad" }], readinessProbe },
    { name: "sidecar", image: "bad" },
  ];
  await patch(cluster, "deploy", "web", {
    spec: { template: { spec: { containers, nodeSelector: { disk: "bad" } } } },
  });
  await patch(cluster, "svc", "web", { spec: { type: "NodePort", ports: [{ name: "debug", port: 6060 }] } });
  await patch(cluster, "cm", "ancient", { data: { age: "bad" } });
  await cluster.send("PATCH", "/api/v1/namespaces/app", { metadata: { labels: { bad: "yes" } } });
}

export async function liveThroughAfternoon(cluster: WatchedCluster, random: Random): Promise<Afternoon> {
  // What is written here will be in no WAL file.
  await apply(
    cluster,
    [],
    ...["app", "busy", "legacy"].map((name) => object("Namespace", "", name)),
    object("ConfigMap", "app", "ancient", { data: { age: "too old" } }),
    object("ConfigMap", "app", "untouched", { data: { a: "1" } }),
    object("ConfigMap", "legacy", "settings", { data: { a: "1" } }),
  );
  for (let index = 0; index < POOL; index++)
    await cluster.send("POST", `${BUSY}/configmaps`, { metadata: { name: `c${index}` }, data: { first: "yes" } });
  for (const name of NODES) await cluster.send("POST", LEASES, { metadata: { name }, spec: { holderIdentity: name } });
  const tooOld = await cluster.snapshot("too-old.db");
  await patch(cluster, "cm", "ancient", { data: { age: "good" } });

  const background = new Background(cluster, random);
  try {
    // The WAL will show that their leases expired, but not which keys those had.
    for (let count = 0; count < 3; count++) await background.createEvent();
    const before = await cluster.fillFirstWalFile();
    // This record stays in the database, so the revisions can be counted from here at the latest.
    await cluster.send("POST", `${BUSY}/configmaps`, { metadata: { name: "unchanged" } });
    const walStart = { before, after: await cluster.truth.settle() };
    await renewals(cluster, 1);
    const older = await cluster.snapshot("older.db");

    await apply(
      cluster,
      [],
      object("ConfigMap", "app", "settings", { data: { mode: "good", kept: "yes" } }),
      object("Secret", "app", "login", { stringData: { password: "good-password" } }),
      deployment("app"),
      object("Namespace", "", "shop"),
      object("ConfigMap", "shop", "prices", { data: { tea: "3" } }),
      object("ConfigMap", "shop", "obsolete"),
      object("Secret", "shop", "till", { stringData: { pin: "good-pin" } }),
      ...["app", "shop"].map((name) =>
        object("Service", name, "web", { spec: { ports: [{ name: "http", port: 80 }] } }),
      ),
      deployment("shop"),
    );
    const pods = async (): Promise<string> => (await cluster.kubectl(["get", "pods", "-A", "-o", "name"])).stdout;
    await vi.waitFor(async () => expect((await pods()).match(/web/g)).toHaveLength(2), PATIENCE);
    await cluster.kubectl(["-n", "shop", "delete", "cm", "obsolete"]);

    background.skewMs = 60_000;
    const [contents] = await Promise.all([goodContents(cluster), renewals(cluster, 4)]);
    const good = { time: new Date(), revision: await cluster.truth.settle(), contents };
    await renewals(cluster, 2);

    await makeMistakes(cluster);
    background.skewMs = 0;
    await cluster.kubectl(["delete", "namespace", "shop", "legacy"]);
    await apply(cluster, [], object("ConfigMap", "app", "later", { data: { keep: "me" } }));

    await cluster.compacted(await cluster.truth.settle());
    await cluster.eraseCompactedValues();
    await cluster.firstWalFilePurged();
    const dataDir = await cluster.copyDataDirectory("copy");
    expect([...background.outcomes]).toEqual(expect.arrayContaining(["POST 409", "PATCH 200", "DELETE 200"]));
    return { dataDir, walStart, older, tooOld, good };
  } finally {
    await background.stop();
    await cluster.truth.settle();
  }
}

async function goodContents(cluster: WatchedCluster): Promise<Record<string, unknown>> {
  const contents: Record<string, unknown> = {};
  for (const [namespace, own] of [
    ["app", ["configmap/settings", "configmap/ancient", "secret/login", "namespace/app"]],
    ["shop", ["configmap/prices", "secret/till"]],
  ] as const) {
    const names = [...own, "deployment/web", "service/web"];
    for (const [index, content] of (await contentsOf(cluster, namespace, names)).entries())
      contents[`${namespace}/${names[index]}`] = content;
  }
  return contents;
}

/** Waits until the controller manager and each node have renewed their Leases that often. */
async function renewals({ truth }: WatchedCluster, count: number): Promise<void> {
  const from = truth.changes.length;
  const seen = (name: string): number => truth.changes.slice(from).filter(({ key }) => key.endsWith(`/${name}`)).length;
  await vi.waitUntil(() => [...NODES, "kube-controller-manager"].every((name) => seen(name) >= count), PATIENCE);
}
