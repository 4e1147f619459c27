/**
 * `backup check` passes exactly if a real kube-apiserver starts with the configuration and lists everything, and the
 * commands that it prints work on that server. ENCRYPTION_CONFIGS=all starts the server for every row of the table.
 */
import { readFileSync } from "node:fs";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { parse } from "yaml";
import { BackupError } from "../../core/recovery/etcd-files/backup-error.ts";
import type { Checked } from "../../core/recovery/backup/check/testing/checks.ts";
import { secret } from "../../core/recovery/backup/check/testing/keys.ts";
import { REAL_VERSIONS } from "../diagnosis/real-members.ts";
import { leaveToNightly } from "../nightly.ts";
import { ORIGINAL, TABLE } from "./encryption-table.ts";
import { type Outcome, RealApiServer } from "./real-api-server.ts";
import { hasRealCluster, needsRealCluster, PATIENCE } from "./real-cluster.ts";
import { commandOf, RealMember } from "./real-member.ts";

const STARTS_ALL = process.env["ENCRYPTION_CONFIGS"] === "all";
const DEFAULT = "/api/v1/namespaces/default";
const ROWS = Object.entries(TABLE).flatMap(([outcome, rows]) =>
  Object.entries(rows).map(([title, config]) => [outcome, title, config] as const),
);

async function createObjects(server: RealApiServer): Promise<void> {
  const version = { name: "v1", served: true, storage: true, schema: { openAPIV3Schema: { type: "object" } } };
  await server.create("/apis/apiextensions.k8s.io/v1/customresourcedefinitions", "widgets.example.com", {
    spec: { group: "example.com", scope: "Cluster", names: { plural: "widgets", kind: "Widget" }, versions: [version] },
  });
  await server.create(`${DEFAULT}/secrets`, "a");
  await server.create(`${DEFAULT}/configmaps`, "a");
  await server.create(`${DEFAULT}/events`, "a");
  await server.create("/apis/apps/v1/namespaces/default/controllerrevisions", "a", { data: {} });
  await server.create("/apis/example.com/v1/widgets", "a", { apiVersion: "example.com/v1", kind: "Widget" });
}

let member: RealMember;
let server: RealApiServer;
let snapshot: string;
let report: Checked;
/** the path of every resource that has objects */
let lists: string[];

function withServer(): void {
  beforeAll(async () => {
    member = await RealMember.create(REAL_VERSIONS.at(-1)!);
    server = new RealApiServer(member);
    await member.start();
    const [key, value] = secret("older");
    await member.process.puts([[String(key), JSON.stringify({ ...JSON.parse(value as string), type: "Opaque" })]]);
    expect(await server.start(ORIGINAL, [])).toBe("reads");
    await createObjects(server);
    snapshot = await member.snapshot();
    report = await member.checks.check(snapshot);
    const { objects } = await member.checks.open(snapshot, { encryptionConfig: ORIGINAL });
    lists = objects
      .resources()
      .filter(({ name }) => objects.list(name).length > 0)
      .map(({ group, apiVersions, plural }) => `/${group === "" ? "api" : "apis"}/${apiVersions[0]}/${plural}`);
  }, 400_000);

  afterAll(async () => {
    await server?.close();
    await member?.close();
  });
}

describe.skipIf(!hasRealCluster)(
  `the printed commands on a real API server (${needsRealCluster})`,
  { timeout: 400_000 },
  () => {
    withServer();

    it("plaintext-secrets: the commands encrypt a Secret, and then remove it from the file", async () => {
      await member.sh(commandOf(report, "plaintext-secrets"));
      const rewritten = await member.check();
      expect(rewritten.rules["plaintext-secrets"]?.evidence).toEqual(["only in the history: default/older"]);
      await member.sh(commandOf(rewritten, "plaintext-secrets"));
      const clean = await member.snapshot();
      expect((await member.checks.check(clean)).rules["plaintext-secrets"]?.status).toBe("passed");
      expect(await member.sh(`grep -l czNjcmV0 '${snapshot}' '${clean}'`)).toBe(`${snapshot}\n`);
    });

    it("decoding: the command shows whether the API server can read the objects, and deletes none", async () => {
      const key = "/registry/podtemplates/default/it's";
      await member.process.puts([[key, "{"]]);
      const command = commandOf(await member.check(), "decoding");
      expect(await member.sh(`${command} 2>&1 || echo failed`)).toMatch(/Error from server.*failed\n$/s);
      expect(await server.read(["/api/v1/podtemplates"])).toBe("cannot read");
      await member.sh(`etcdctl del "${key}"`);
      expect(await member.sh(`${command} 2>&1`)).toContain("No resources found");
    });

    it.each(["validating", "mutating"])("webhooks: the command removes a %s webhook that blocks pods", async (kind) => {
      // The Service does not exist, so nothing is called.
      const webhook = {
        name: "a.example.com",
        clientConfig: { service: { namespace: "default", name: "missing" } },
        rules: [{ apiGroups: [""], apiVersions: ["v1"], resources: ["pods"], operations: ["CREATE"] }],
        sideEffects: "None",
        admissionReviewVersions: ["v1"],
      };
      await server.create(`/apis/admissionregistration.k8s.io/v1/${kind}webhookconfigurations`, "a", {
        webhooks: [webhook],
      });
      const pod = { metadata: { name: "a" }, spec: { containers: [{ name: "a", image: "a" }] } };
      const status = async (): Promise<number> => (await server.send(`${DEFAULT}/pods?dryRun=All`, pod)).status;
      await expect.poll(status, PATIENCE).toBe(500);
      await member.sh(commandOf(await member.check(), "webhooks"));
      await expect.poll(status, PATIENCE).toBe(201);
    });

    it("accepts the example of a CronJob with strict field validation, and refuses a misspelled field", async () => {
      const text = readFileSync("examples/etcd-backup-check.cronjob.yaml", "utf8");
      const path = "/apis/batch/v1/namespaces/kube-system/cronjobs?dryRun=All&fieldValidation=Strict";
      await expect.poll(() => server.send(path, parse(text)), PATIENCE).toMatchObject({ status: 201 });
      expect(await server.send(path, parse(text.replace("readOnly:", "readonly:")))).toMatchObject({
        status: 400,
        body: expect.stringContaining("unknown field") as string,
      });
    });
  },
);

describe.skipIf(!hasRealCluster)(
  `encryption configurations on a real API server (${needsRealCluster})`,
  { timeout: 400_000 },
  () => {
    withServer();

    async function predicted(encryptionConfig: string): Promise<Outcome> {
      try {
        const { findings, verdict, rules } = await member.checks.check(snapshot, { encryptionConfig });
        const passes = findings.every(({ status }) => status !== "error");
        expect(rules["encryption-keys"]?.status).toBe(passes ? "passed" : "error");
        return passes ? "reads" : verdict.includes("the API server refuses") ? "refuses" : "cannot read";
      } catch (error) {
        if (error instanceof BackupError && error.code === "invalid") return "refuses";
        throw error;
      }
    }

    if (!STARTS_ALL)
      leaveToNightly("verdicts", 'kube-apiserver agrees on the rows whose title does not start with "!"');

    it.each(ROWS)("%s: %s", async (outcome, title, config) => {
      expect.soft(await predicted(config), "backup check").toBe(outcome);
      if (!STARTS_ALL && !title.startsWith("!")) return;
      await server.stop();
      // The last server has written with its own keys.
      if (outcome !== "refuses") await member.restore(report);
      expect(await server.start(config, lists), "kube-apiserver").toBe(outcome);
    });
  },
);
