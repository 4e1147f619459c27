/**
 * Runs the scenarios in scenarios/workloads.txt with our controllers and with the upstream ones. Both must produce the
 * listed results.
 *
 *   PEER_KUBE_APISERVER=/path/to/kube-apiserver npm test -- test/kube/workloads.test.ts
 */
import { existsSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { afterAll, beforeAll, describe, type ExpectStatic, it } from "vitest";
import { plainAddressBook } from "../../core/base/platform/address-book.ts";
import { nodeClock } from "../../core/base/platform/node/clock.ts";
import { KubeClient } from "../../core/kubernetes/client/kube-client.ts";
import { readAccess } from "../../core/kubernetes/client/kubeconfig.ts";
import { Cluster } from "../../core/kubernetes/controllers/cluster.ts";
import { RemoteApiAccess } from "../../core/kubernetes/controllers/remote-access.ts";
import { SimulatedNode } from "../../core/kubernetes/controllers/simulated/node.ts";
import { SimulatedPods } from "../../core/kubernetes/controllers/simulated/pods.ts";
import { freePorts } from "../peers/harness/ports.ts";
import { ApiServer } from "./api-server.ts";
import { isBuilt } from "./empty-hosts.ts";
import { summarizeNamespace } from "./namespace-summary.ts";
import { realKubectl, realKubectls } from "./real-kubectl.ts";

/** Each poll makes eleven list requests per scenario, so polling more often would slow the server down. */
const WAIT = { timeout: 120_000, interval: 1000 };
const DIRECTORY = join(import.meta.dirname, "scenarios");
const theirs = (name: string): string => join(dirname(process.env["PEER_KUBE_APISERVER"] ?? "/none/none"), name);

const scenarios = readFileSync(join(DIRECTORY, "workloads.txt"), "utf8")
  .split(/^# /m)
  .slice(1)
  .map((text, index) => {
    const [title, ...steps] = text.trim().split("\n$ ") as [string, ...string[]];
    return {
      title,
      namespace: `scenario-${index}`,
      steps: steps.map((step) => step.split("\n") as [string, ...string[]]),
    };
  });

const clientOf = ({ directory }: ApiServer): KubeClient =>
  new KubeClient(
    readAccess(join(directory, "config"), (path) => readFileSync(path, "utf8")),
    plainAddressBook,
    "kubelet",
  );

async function play(
  server: ApiServer,
  client: KubeClient,
  { namespace, steps }: (typeof scenarios)[number],
  expect: ExpectStatic,
): Promise<void> {
  const kubectl = (...args: string[]) => server.own(["-n", namespace, ...args]);
  await kubectl("create", "namespace", namespace);
  await expect.poll(() => kubectl("get", "serviceaccount", "default"), WAIT).toMatchObject({ code: 0 });
  const wanted: string[] = [];
  for (const [line, ...changes] of steps) {
    for (const command of line.split(" && ")) {
      const pod = command.includes("POD") ? (await kubectl("get", "pods", "-o", "name")).stdout.split("\n")[0]! : "";
      const words = command.replace("POD", pod).split(" ");
      expect(
        await kubectl(...words.map((word) => (word.endsWith(".yaml") ? join(DIRECTORY, word) : word))),
        command,
      ).toMatchObject({ code: 0 });
    }
    for (const change of changes) {
      if (change.startsWith("+ ")) wanted.push(change.slice(2));
      else expect(wanted.splice(wanted.indexOf(change.slice(2)), 1)).toEqual([change.slice(2)]);
    }
    await expect.poll(() => summarizeNamespace(client, namespace), { ...WAIT, message: line }).toEqual(wanted.sort());
  }
}

/** @param start returns a function that stops whatever it started besides the server */
function playAll(start: (server: ApiServer) => Promise<(() => Promise<void>) | void>): void {
  let server: ApiServer, client: KubeClient, end: (() => Promise<void>) | void;
  beforeAll(async () => {
    server = new ApiServer(realKubectl);
    end = await start(server);
    client = clientOf(server);
  });
  afterAll(async () => {
    await end?.();
    client?.close();
    await server.close();
  });
  // the scenarios mostly wait, so they run concurrently
  let played: Promise<PromiseSettledResult<void>[]> | undefined;
  it.for(scenarios.map(({ title }, index) => [title, index] as const))(
    "%s",
    { timeout: 400_000 },
    async ([, index], { expect }) => {
      played ??= Promise.allSettled(scenarios.map((scenario) => play(server, client, scenario, expect)));
      const result = (await played)[index]!;
      if (result.status === "rejected") throw result.reason;
    },
  );
}

const canRun = isBuilt && realKubectls.length > 0;

describe.skipIf(!canRun)("our controllers (npm run build; apt-get install kubernetes-client)", () =>
  playAll((server) => server.start()),
);

describe.skipIf(!canRun || !existsSync(theirs("kube-controller-manager")))(
  "Kubernetes' own controllers (PEER_KUBE_APISERVER, with the others beside it)",
  () =>
    playAll(async (server) => {
      await server.serveUpstreamControllers();
      const [manager, scheduler] = (await freePorts(2)).map(String) as [string, string];
      server.employ(
        theirs("kube-controller-manager"),
        "--secure-port",
        manager,
        "--root-ca-file",
        "ca.crt",
        "--leader-elect=false",
        "--kube-api-qps=200",
      );
      server.employ(theirs("kube-scheduler"), "--secure-port", scheduler, "--leader-elect=false");
      // only the kubelet is ours
      const api = new RemoteApiAccess(clientOf(server));
      const cluster = new Cluster({
        api,
        mirrored: { pods: {}, nodes: {}, leases: {} },
        clock: nodeClock,
        draw: Math.random,
        log: () => {},
      });
      const machine = { name: "m1", address: "127.0.0.1" };
      const [node, pods] = [new SimulatedNode(cluster, machine), new SimulatedPods(cluster, machine)];
      cluster.start();
      cluster.repeat(async () => Math.min(await node.sync(), await pods.sync()));
      return () => cluster.close();
    }),
);
