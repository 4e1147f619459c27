/**
 * A lab never connects to an address that it finds in another cluster's data. All such addresses point to one mock on
 * loopback, which counts connections.
 */
import { once } from "node:events";
import { cpSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { createServer, type Server } from "node:https";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { json } from "node:stream/consumers";
import { afterAll, beforeAll, describe, expect, vi } from "vitest";
import { REGISTER_FILE } from "../../core/base/platform/node/address-register.ts";
import { nodeClock } from "../../core/base/platform/node/clock.ts";
import { selfSigned } from "../../core/base/tls/self-signed.ts";
import { spawnNodeMember } from "../../core/hosts/member/member-process.ts";
import { labPrograms } from "../../core/userland/programs.ts";
import { runScript } from "../../core/userland/script-runner.ts";
import { CapturingTerminal } from "../../core/userland/terminal.ts";
import { PLAIN_SHAPE } from "../../core/contract/labs/state.ts";
import { createLab, type Lab } from "../../core/lab/lab.ts";
import { LabCatalog } from "../../core/lab/library/catalog.ts";
import { ApiServer } from "./api-server.ts";
import { ownProgram } from "./servers.ts";
import { addHostRoot } from "../../core/base/platform/confinement/roots.ts";
import { scenario } from "../scenario.ts";

/** In a lab 127.0.0.1 means the host itself, so the mock would not be reached there even without a guard. */
const MOCK = "127.0.0.2";
const WAIT = { timeout: 90_000, interval: 200 };
const REASON = "this address comes from stored data, such as a restored snapshot, and was not entered in this lab";

describe.skipIf(process.platform !== "linux")(
  "addresses in stored data (Linux, which has 127.0.0.2)",
  { timeout: 240_000 },
  () => {
    const { certificate, key } = selfSigned([MOCK], 1, new Date());
    const production = new ApiServer();
    let base: string;
    let catalog: LabCatalog;
    let mock: Server;
    let port: number;
    let connections = 0;
    let id: string;
    let lab: Lab;

    const webhook = (kind: string, name: string, resource: string, failurePolicy: string): object => ({
      apiVersion: "admissionregistration.k8s.io/v1",
      kind: `${kind}WebhookConfiguration`,
      metadata: { name },
      webhooks: [
        {
          name: `${name}.example.com`,
          clientConfig: { url: `https://${MOCK}:${port}/${name}`, caBundle: btoa(certificate) },
          rules: [{ apiGroups: [""], apiVersions: ["v1"], operations: ["CREATE"], resources: [resource] }],
          namespaceSelector: { matchLabels: { "kubernetes.io/metadata.name": "default" } },
          failurePolicy,
          sideEffects: "None",
          admissionReviewVersions: ["v1"],
        },
      ],
    });

    async function shell(script: string): Promise<string> {
      const terminal = new CapturingTerminal();
      await runScript(script, { world: lab.world, host: lab.machine("m1"), terminal }, new AbortController().signal);
      return `${terminal.stdout.toString()}${terminal.stderr.toString()}`;
    }
    const says = (script: string, text: string): Promise<void> =>
      vi.waitFor(async () => expect(await shell(script)).toContain(text), WAIT);
    const TRY = "kubectl create quota q --hard pods=1 --dry-run=server";

    async function open(wanted: string): Promise<void> {
      id = wanted;
      const programs = { etcdProgram: ownProgram("etcd"), programs: labPrograms, spawnMember: spawnNodeMember };
      lab = await createLab({
        directory: catalog.directoryOf(id),
        id,
        name: "lab",
        members: 1,
        version: "0",
        clock: nodeClock,
        ...programs,
      });
      lab.start();
      await says("kubectl get --raw /readyz", "ok");
    }

    const runOn = (directory: string): string =>
      `systemctl stop kube-apiserver; sed -i 's|^data-dir:.*|data-dir: ${directory}|' /etc/etcd/etcd.conf.yml; systemctl restart --no-block etcd`;

    beforeAll(async () => {
      base = mkdtempSync(join(tmpdir(), "quorum-stored-"));
      catalog = new LabCatalog({
        directory: join(base, "labs"),
        saved: join(base, "saved"),
        version: "0",
        now: () => Date.now(),
      });
      mock = createServer({ cert: certificate, key }, (request, response) => {
        void json(request).then(
          (review) => {
            const { uid } = (review as { request: { uid: string } }).request;
            response
              .setHeader("connection", "close")
              .end(JSON.stringify({ response: { uid, allowed: true, warnings: [`called ${request.url!}`] } }));
          },
          () => response.destroy(),
        );
      }).on("connection", () => connections++);
      await once(mock.listen(0, MOCK), "listening");
      port = (mock.address() as AddressInfo).port;
      // Otherwise the lab would refuse the mock's address wherever it came from.
      vi.stubEnv("QUORUM_LAB_ALLOW", `${MOCK}:${port}`);
      await production.serve("--quorum-lab-controllers=false");
      // Its kubectl runs in this process, which the lab confines.
      addHostRoot(production.directory);
      await open(catalog.create("lab", { ...PLAIN_SHAPE, voters: 1, kubernetes: true }));
    }, 240_000);

    afterAll(async () => {
      await Promise.all([lab.close("discard"), production.close()]);
      vi.unstubAllEnvs();
      mock.close();
      rmSync(base, { recursive: true, force: true });
    });

    scenario("a lab calls only the addresses that were entered in it", 240_000, (step) => {
      step("an API server outside a lab calls its webhooks", async () => {
        const node = { apiVersion: "v1", kind: "Node", metadata: { name: "worker" } };
        const status = {
          addresses: [{ type: "InternalIP", address: MOCK }],
          daemonEndpoints: { kubeletEndpoint: { Port: port } },
        };
        const pod = {
          apiVersion: "v1",
          kind: "Pod",
          metadata: { name: "web" },
          spec: { nodeName: "worker", containers: [{ name: "c", image: "nginx" }] },
        };
        const items = [
          { ...node, status },
          { apiVersion: "v1", kind: "ServiceAccount", metadata: { name: "default" } },
          pod,
          webhook("Validating", "strict", "resourcequotas", "Fail"),
          webhook("Mutating", "lenient", "secrets", "Ignore"),
        ];
        writeFileSync(
          join(production.directory, "all.json"),
          JSON.stringify({ apiVersion: "v1", kind: "List", items }),
        );
        expect(await production.own(["create", "-f", "all.json"])).toMatchObject({ code: 0 });
        await expect
          .poll(async () => (await production.own(TRY.split(" ").slice(1))).stderr, WAIT)
          .toContain("called /strict");
        production.etcdctl("snapshot", "save", lab.machine("m1").files.real("/root/production.db"));
      });

      step("a webhook that is registered in a lab is called", async () => {
        writeFileSync(
          lab.machine("m1").files.real("/root/own.json"),
          JSON.stringify(webhook("Validating", "own", "resourcequotas", "Fail")),
        );
        await shell("kubectl create -f /root/own.json");
        await says(TRY, "called /own");
      });

      step(
        "a registered webhook is also called in a clone of a lab from a release without an address register",
        async () => {
          await lab.close("keep");
          rmSync(join(catalog.directoryOf(id), REGISTER_FILE));
          await open(await catalog.clone(id, "older"));
          await says(TRY, "called /own");
        },
      );

      step(
        "the webhooks of a restored snapshot are refused with the reason, though the lab had one at the same address",
        async () => {
          await shell(
            `etcdutl snapshot restore /root/production.db --data-dir /var/lib/restored; ${runOn("/var/lib/restored")}`,
          );
          await says("etcdctl get /registry/minions/worker --keys-only", "/registry/minions/worker");
          connections = 0;
          await shell("systemctl start kube-apiserver");
          await says(
            TRY,
            `failed calling webhook "strict.example.com": Quorum Lab does not connect to https://${MOCK}:${port}/strict: ${REASON}`,
          );
          await says(
            "kubectl create secret generic s --dry-run=server",
            `Warning: webhook "lenient.example.com" was skipped: Quorum Lab does not connect`,
          );
          expect(connections).toBe(0);
        },
      );

      step("restored nodes are not contacted for logs, exec or proxy", async () => {
        for (const line of ["logs web", "exec web -- ls", "get --raw /api/v1/nodes/worker/proxy/healthz"])
          expect(await shell(`kubectl ${line}`)).toContain(REASON);
        expect(connections).toBe(0);
      });

      step("changing the restored objects does not allow their addresses", async () => {
        const again =
          "kubectl get validatingwebhookconfiguration strict -o yaml | sed s,/strict,/other, | kubectl replace -f -";
        expect(await shell(`${again}; kubectl label node worker a=b`)).toMatch(/replaced\n.*labeled/);
        await says(TRY, `/other: ${REASON}`);
        expect(await shell("kubectl get --raw /api/v1/nodes/worker/proxy/healthz")).toContain(REASON);
        expect(connections).toBe(0);
      });

      step("saving and reopening the lab does not allow the restored addresses", async () => {
        await lab.close("keep");
        await open((await catalog.import((await catalog.save(id)).path, "imported")).id);
        await says(TRY, REASON);
        expect(connections).toBe(0);
      });

      step(
        "the peers in a copied data directory are not dialled, nor is an advertised client URL, until `member update` enters the address",
        async () => {
          const url = `https://${MOCK}:${port}`;
          const peer = /Member +(\w+) added/.exec(
            production.etcdctl("member", "add", "two", "--learner", "--peer-urls", url).toString(),
          )![1]!;
          await production.stopServers();
          const directory = readdirSync(production.directory).find((name) => name.startsWith("data-"))!;
          cpSync(join(production.directory, directory), lab.machine("m1").files.real("/var/lib/copied"), {
            recursive: true,
          });
          connections = 0;
          await shell(
            `sed -i 's|^advertise-client-urls:.*|advertise-client-urls: ${url}|' /etc/etcd/etcd.conf.yml; ${runOn("/var/lib/copied")}`,
          );
          await says("journalctl -u etcd | grep 'not connecting to peer'", `${url}: ${REASON}`);
          await says(
            "etcdctl endpoint health --cluster",
            `${url} is unhealthy: failed to commit proposal: Quorum Lab does not connect`,
          );
          expect(await shell("etcdctl endpoint status --cluster")).toContain(REASON);
          expect(connections).toBe(0);
          await shell(`etcdctl member update ${peer} --peer-urls ${url}`);
          await expect.poll(() => connections, WAIT).toBeGreaterThan(0);
        },
      );
    });
  },
);
