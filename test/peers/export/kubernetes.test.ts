/** `quorum-lab lab export --to kubernetes`, with a real API server and real etcd. No kubelet runs. */
import { X509Certificate } from "node:crypto";
import { once } from "node:events";
import { readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, it, onTestFinished, vi } from "vitest";
import { hasRealCluster, needsRealCluster, RealCluster } from "../../backup/real-cluster.ts";
import { isBuilt, needsRelease, newestOf } from "../real-etcd/releases.ts";
import { type Container, Containers, PATIENCE } from "./containers.ts";
import { Labs, readYaml, repeated, restoreCalls } from "./labs.ts";

interface ContainerSpec {
  readonly command: string[];
  readonly args?: string[];
  readonly env?: { readonly name: string; readonly value?: string }[];
  readonly volumeMounts: { readonly name: string; readonly mountPath: string }[];
  readonly readinessProbe: { readonly httpGet: { readonly path: string } };
  readonly livenessProbe: { readonly httpGet: { readonly path: string } };
}
interface Workload {
  readonly template: { readonly spec: Record<"initContainers" | "containers", ContainerSpec[]> };
}
interface Manifest {
  readonly kind: string;
  readonly data: Record<string, string>;
  readonly spec: Workload & { readonly jobTemplate: { readonly spec: Workload } };
}

const NAME = `no: "$(id)" #2`;
const NAMESPACE = "etcd-no-id-2";
const PODS = ["etcd-0", "etcd-1", "etcd-2"];
const release = newestOf("3.6");
const labs = new Labs();
let directory: string;

beforeAll(async () => {
  // The snapshot is too large for a ConfigMap.
  const large = repeated("head -c 300000 /dev/urandom | base64 | etcdctl put /large/$key");
  const script = `${repeated("etcdctl put /app/color green")}; for key in a b c; do ${large}; done`;
  await labs.create(NAME, ["--auth", "--compatible-with", "3.6"], script);
  ({ directory } = await labs.export(NAME, "kubernetes"));
}, 120_000);
afterAll(() => labs.close());

it.skipIf(process.platform === "win32")("gives only the owner access to the data and the keys", () => {
  const files = readdirSync(directory, { recursive: true, encoding: "utf8" });
  const secrets = files.filter((name) => /\.key$|secret|snapshot/.test(name));
  expect(secrets).toHaveLength(6);
  for (const name of ["", ...secrets]) expect(statSync(join(directory, name)).mode & 0o077, name).toBe(0);
  expect(statSync(join(directory, "snapshot.db")).size).toBeGreaterThan(1024 ** 2);
});

it.skipIf(process.platform === "win32")("verifies a backup first, and stops at any line that fails", async () => {
  const calls = await restoreCalls(directory, "kubectl");
  const verified = calls.findIndex((call) => call.includes("member.sh verify "));
  expect(verified).toBeGreaterThan(0);
  for (const call of calls.slice(0, verified)) expect(call).toContain("backup-verifier");
  expect(calls.filter((call) => /member.sh restore .* --initial-cluster-token=\d+$/.test(call))).toHaveLength(3);
  for (let failing = 1; failing < calls.length; failing++)
    expect(await restoreCalls(directory, "kubectl", failing)).toHaveLength(failing);
});

it.skipIf(!hasRealCluster)(
  `is accepted by a real API server, which admits its pods as restricted (${needsRealCluster})`,
  async () => {
    const cluster = new RealCluster();
    onTestFinished(() => cluster.close(), 120_000);
    await cluster.start();
    const kubectl = async (...args: string[]): Promise<string> =>
      (await cluster.kubectl(["-n", NAMESPACE, ...args], { cwd: directory })).stdout;
    await kubectl("apply", "-f", "manifests", "--warnings-as-errors");
    await vi.waitFor(() => kubectl("get", "pods", ...PODS), PATIENCE);
    await kubectl("apply", "-f", "backup-reader.yaml", "-f", "backup-verifier.yaml", "--warnings-as-errors");
    const { spec } = JSON.parse(
      await kubectl("get", "--raw", `/apis/batch/v1/namespaces/${NAMESPACE}/cronjobs/etcd-backup`),
    );
    const job = { apiVersion: "batch/v1", kind: "Job", metadata: { name: "now" }, spec: spec.jobTemplate.spec };
    await cluster.kubectl(["-n", NAMESPACE, "create", "-f", "-"], { input: JSON.stringify(job) });
    await vi.waitFor(async () => expect(await kubectl("get", "pods", "-o", "name")).toContain("pod/now-"), PATIENCE);
    const { metadata } = JSON.parse(await kubectl("get", "namespace", NAMESPACE, "-o", "json"));
    expect(metadata.annotations["quorum-lab/exported-from"]).toBe(NAME);
    expect(metadata.labels["pod-security.kubernetes.io/enforce"]).toBe("restricted");
  },
  300_000,
);

it.skipIf(!isBuilt(release) || process.platform !== "linux")(
  `waits for the snapshot, starts twice with its keys and users, and is backed up (${needsRelease(release)})`,
  async () => {
    const manifests = readdirSync(join(directory, "manifests")).flatMap((name) =>
      readYaml<Manifest>(join(directory, "manifests", name)),
    );
    const find = (kind: string): Manifest => manifests.find((one) => one.kind === kind)!;
    const hostnameOf = (pod: string): string => `${pod}.etcd.${NAMESPACE}.svc`;
    const containers = await Containers.create(labs.directory, release, PODS.map(hostnameOf));
    onTestFinished(() => containers.kill());
    for (const [name, text] of Object.entries(find("ConfigMap").data))
      writeFileSync(join(containers.volume("scripts"), name), text);
    for (const [name, text] of Object.entries(find("Secret").data))
      writeFileSync(join(containers.volume("tls"), name), atob(text));
    const service = `etcd-client.${NAMESPACE}.svc`;
    const certificate = new X509Certificate(readFileSync(join(containers.volume("tls"), "member.crt")));
    for (const name of [service, ...PODS.map(hostnameOf)]) expect(certificate.checkHost(name)).toBe(name);

    const container = (pod: string, { command, args = [], env = [], volumeMounts }: ContainerSpec): Container => ({
      hostname: hostnameOf(pod),
      command: [...command, ...args],
      env: Object.fromEntries(env.map(({ name, value = pod }) => [name, value.replace(service, hostnameOf("etcd-1"))])),
      mounts: Object.fromEntries(
        volumeMounts.map(({ name, mountPath }) => [mountPath, containers.volume(name === "data" ? pod : name)]),
      ),
    });
    const { initContainers, containers: main } = find("StatefulSet").spec.template.spec;
    const waiters = PODS.map((pod) => container(pod, initContainers[1]!));
    const members = PODS.map((pod) => container(pod, main[0]!));
    const etcdctl = (...args: string[]): Promise<string> =>
      vi.waitFor(() => containers.etcdctl(members[1]!, ...args), PATIENCE);
    const snapshot = join(directory, "snapshot.db");
    const upload = /-- (sh .* restore) < snapshot.db/.exec(readFileSync(join(directory, "README.md"), "utf8"))![1]!;
    const restore = `/tools/${upload}`.split(" ");

    await containers.output(container("etcd-0", initContainers[0]!));
    const exits = waiters.map((waiter) => once(containers.start(waiter), "exit"));
    const truncated = join(labs.directory, "truncated.db");
    writeFileSync(truncated, readFileSync(snapshot).subarray(0, 65_536));
    await Promise.all(
      waiters.map(async (waiter, at) => {
        if (at === 0) {
          expect((await containers.run(waiter, restore, truncated)).code).not.toBe(0);
          expect(readdirSync(containers.volume("etcd-0"))).not.toContain("data");
        }
        await containers.output(waiter, restore, snapshot);
      }),
    );
    expect((await Promise.all(exits)).map(([code]) => code)).toEqual([0, 0, 0]);
    for (const member of members) containers.start(member);
    expect(await etcdctl("get", "/app/color", "--print-value-only", "--user=app:quorum")).toBe("green\n");
    await etcdctl("put", "/app/color", "blue");

    await containers.kill();
    expect((await containers.run(waiters[0]!, restore, snapshot)).stderr).toContain("never overwritten");
    for (const waiter of waiters) await containers.output(waiter);
    for (const member of members) containers.start(member);
    expect(await etcdctl("get", "/app/color", "--print-value-only")).toBe("blue\n");
    expect((await etcdctl("member", "list")).match(/(?<=started, )\w+/g)?.toSorted()).toEqual(["m1", "m2", "m3"]);
    for (const { httpGet } of [main[0]!.livenessProbe, main[0]!.readinessProbe]) {
      const url = `http://${containers.address(hostnameOf("etcd-1"), 2381)}${httpGet.path}`;
      await vi.waitFor(async () => expect(await (await fetch(url)).text()).toBe("ok\n"), PATIENCE);
    }
    const withoutUser = {
      ETCDCTL_CERT: join(directory, "tls/client.crt"),
      ETCDCTL_KEY: join(directory, "tls/client.key"),
    };
    const client = { ...members[1]!, env: { ...members[1]!.env, ...withoutUser } };
    await vi.waitFor(
      () => expect(containers.etcdctl(client, "get", "/app/color")).rejects.toThrow("permission denied"),
      PATIENCE,
    );

    const backups = containers.volume("backups");
    for (let day = 1; day <= 7; day++) writeFileSync(join(backups, `etcd-2001010${day}T030000Z.db`), "");
    await containers.output(container("backup", find("CronJob").spec.jobTemplate.spec.template.spec.containers[0]!));
    const kept = readdirSync(backups).sort();
    expect([kept.length, kept[0]]).toEqual([7, "etcd-20010102T030000Z.db"]);
    expect(statSync(join(backups, kept[6]!)).size).toBeGreaterThan(1024 ** 2);

    const [pod] = readYaml<Workload["template"]>(join(directory, "backup-verifier.yaml"));
    const verifier = container("etcd-0", pod!.spec.containers[0]!);
    const verify = `/tools/${/-- (sh .* verify .*)/.exec((await restoreCalls(directory, "kubectl")).join("\n"))![1]!}`;
    expect(await containers.output(verifier, verify.split(" "), join(backups, kept[6]!))).toContain(
      "etcd starts on it",
    );
    expect((await containers.run(verifier, verify.split(" "), truncated)).code).toBe(1);
  },
  300_000,
);
