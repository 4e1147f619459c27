/** The lab of a rehearsal, running on the data of a real cluster. */
import { once } from "node:events";
import { chmodSync, mkdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { type AddressInfo, createServer, Server } from "node:net";
import { join } from "node:path";
import { openToLab } from "../../core/base/platform/confinement/sockets.ts";
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from "vitest";
import type { Backup } from "../../core/recovery/backup/backup.ts";
import { FIXTURES, TestBackups } from "../../core/recovery/backup/testing/backups.ts";
import { prefixEnd } from "../../core/base/proto/prefix-end.ts";
import type { ClusterProfile } from "../../core/contract/rehearsal/state.ts";
import { encodeStored, type KubeObject } from "../../core/kubernetes/schema/index.ts";
import type { Lab, LabOptions } from "../../core/lab/index.ts";
import { type LabPlanInput, planLab } from "../../core/rehearsal/lab/index.ts";
import { isBuilt, needsRelease, newestOf } from "../peers/real-etcd/releases.ts";
import { quorumLab } from "../shell/quorum-lab.ts";
import { cluster, etcdctl, member, openLab, quoted, restore, run, SLOW, startAndWait } from "./lab-harness.ts";

let files: TestBackups;
let lab: Lab;
let directory: string;
beforeEach(() => {
  files = new TestBackups();
  directory = join(files.directory, "lab");
});
afterEach(async () => {
  await lab.close("discard");
  files.close();
});

async function open(
  profile: ClusterProfile,
  input: Partial<LabPlanInput> = {},
  options: Partial<LabOptions> = {},
): Promise<ClusterProfile> {
  const plan = planLab({ profile, databaseBytes: 0, realEtcd: undefined, encryptionConfig: undefined, ...input });
  lab = await openLab(directory, { shape: plan.shape, realEtcd: input.realEtcd ? [input.realEtcd] : [], ...options });
  return plan.configure(lab);
}

const ALL_KEYS = { key: Buffer.from([0]), rangeEnd: Buffer.from([0]) };

/** Only keys with a lease may be gone, and each revision since the backup must have deleted one of them. */
async function expectUnchanged({ database: { records }, summary }: Backup): Promise<void> {
  const { kvs, header } = await lab.keys.connection.range(ALL_KEYS);
  const now = new Map(kvs.map(({ key, modRevision }) => [Buffer.from(key).toString(), modRevision]));
  const stored = records.keys.map((key) => records.at(key)!).filter(({ deleted }) => !deleted);
  const kept = stored.filter(({ key, leased }) => !leased || now.has(key));
  expect(now).toEqual(new Map(kept.map(({ key, revision }) => [key, revision])));
  expect(header!.revision - summary.revision).toBeLessThanOrEqual(stored.length - kept.length);
}

/** Until the test ends, the lab finds only 127.0.0.1, as on macOS. */
function withOneAddress(): void {
  const listen = Reflect.get(Server.prototype, "listen") as (...args: unknown[]) => Server;
  const spy = vi.spyOn(Server.prototype, "listen").mockImplementation(function (this: Server, ...args: unknown[]) {
    const { host = "127.0.0.1" } = args[0] as { host?: string };
    if (host === "127.0.0.1") return listen.apply(this, args);
    process.nextTick(() => this.emit("error", Object.assign(new Error(host), { code: "EADDRNOTAVAIL" })));
    return this;
  });
  onTestFinished(() => spy.mockRestore());
}

it("leaves restored data as it is, calls no webhook, and serves nobody without a certificate", SLOW, async () => {
  mkdirSync(directory);
  chmodSync(directory, 0o755);
  const path = files.fixture("plain");
  const backup = await files.open(path);
  const profile = await open(cluster(), {}, { kubeApiserverProgram: "/no/such/kube-apiserver" });
  await restore(lab, profile, path);
  // Flags in files cannot turn the writers on.
  await run(
    lab,
    "m1",
    `sed -i '/- kube-apiserver$/a\\    - --quorum-lab-controllers=true\\n    - --etcd-compaction-interval=10ms' /etc/kubernetes/manifests/kube-apiserver.yaml`,
  );
  await startAndWait(lab, true);
  const logs = (name: string): Promise<string> =>
    run(lab, "m1", `crictl logs $(crictl ps -q --name ${name}) 2>&1 || true`);
  for (const name of ["kube-controller-manager", "kube-scheduler"])
    await expect.poll(() => logs(name), SLOW).toContain(`${name} does nothing here`);
  expect(await run(lab, "m1", "journalctl -u kubelet")).toContain("running in standalone mode");
  expect(await run(lab, "m1", "kubectl get deploy,databases -A")).toContain("database.");
  await expectUnchanged(backup);

  await lab.close();
  expect(JSON.parse(readFileSync(join(directory, "lab.json"), "utf8"))).toMatchObject({ version: 7 });
  if (process.platform !== "win32") expect(statSync(directory).mode & 0o777).toBe(0o700);
  lab = await openLab(directory);
  await startAndWait(lab, true);
  await run(lab, "m1", "systemctl restart kubelet");
  await expectUnchanged(backup);
  // The history has not been compacted.
  await run(
    lab,
    "m1",
    `${etcdctl({ ...profile.members[0]!, clientUrl: lab.machine("m1").clientUrl })} get x --rev ${backup.summary.revision - 10}`,
  );

  let calls = 0;
  // On a host, 127.0.0.1 means that host.
  const address = lab.machine("m1").addressBook.listenAt({ host: "127.0.0.1", port: 0 }).host;
  // As a listener of the lab, it is protected only by the rehearsal.
  const mock = openToLab(
    createServer((socket) => void (calls++, socket.destroy())),
    lab.machine("m1").addressBook,
  ).listen(0, address);
  onTestFinished(() => void mock.close());
  await once(mock, "listening");
  const { port } = mock.address() as AddressInfo;
  const webhook = (kind: string): KubeObject => ({
    apiVersion: "admissionregistration.k8s.io/v1",
    kind,
    metadata: { name: "mock", uid: "1" },
    webhooks: [
      {
        name: "mock.example.com",
        clientConfig: { url: `https://127.0.0.1:${port}/` },
        rules: [{ apiGroups: ["*"], apiVersions: ["*"], operations: ["*"], resources: ["*"], scope: "*" }],
        failurePolicy: "Fail",
        sideEffects: "None",
        admissionReviewVersions: ["v1"],
      },
    ],
  });
  const { connection } = lab.keys;
  await connection.put({
    key: Buffer.from("/registry/validatingwebhookconfigurations/mock"),
    value: encodeStored(webhook("ValidatingWebhookConfiguration")),
  });
  const extracted = await quorumLab(["backup", "extract", path, "-n", "legacy"]);
  const service = {
    apiVersion: "v1",
    kind: "Service",
    metadata: { name: "other-ranges", namespace: "legacy" },
    spec: {
      type: "NodePort",
      ipFamilies: ["IPv6", "IPv4"],
      ipFamilyPolicy: "RequireDualStack",
      ports: [{ port: 80, nodePort: 8080 }],
    },
  };
  const pod = {
    apiVersion: "v1",
    kind: "Pod",
    metadata: { name: "privileged", namespace: "legacy" },
    spec: {
      nodeName: "mock",
      serviceAccountName: "gone",
      containers: [{ name: "a", image: "a", securityContext: { privileged: true } }],
    },
  };
  const node = {
    apiVersion: "v1",
    kind: "Node",
    metadata: { name: "mock" },
    status: {
      addresses: [{ type: "InternalIP", address: "127.0.0.1" }],
      daemonEndpoints: { kubeletEndpoint: { Port: port } },
    },
  };
  const others = [webhook("MutatingWebhookConfiguration"), service, node, pod].map((object) => JSON.stringify(object));
  writeFileSync(lab.machine("m1").files.real("/root/legacy.yaml"), extracted.stdout);
  writeFileSync(lab.machine("m1").files.real("/root/others.yaml"), others.join("\n---\n"));
  const applied = await run(
    lab,
    "m1",
    `kubectl apply -f legacy.yaml && kubectl label ns legacy pod-security.kubernetes.io/enforce=restricted &&
     kubectl create quota none -n legacy --hard=pods=0,services=0 && kubectl apply -f others.yaml &&
     kubectl get svc other-ranges -n legacy -o jsonpath='{.spec.clusterIPs} {.spec.ports[0].nodePort}'`,
  );
  expect(applied).toContain("namespace/legacy created");
  expect(applied).toMatch(/\["fd00::[\d.]+","10\.[\d.]+"\] 8080/);
  expect(await run(lab, "m1", "! kubectl logs -n legacy privileged")).toContain("not part of the lab");
  expect(calls).toBe(0);
  expect(await run(lab, "m1", "! kubectl create cm a -n missing")).toContain('namespaces "missing" not found');

  await run(
    lab,
    "m1",
    `kubectl create clusterrolebinding open --clusterrole=cluster-admin --group=system:unauthenticated --group=system:authenticated &&
     kubectl create secret generic bootstrap-token-abcdef -n kube-system --type=bootstrap.kubernetes.io/token --from-literal=token-id=abcdef --from-literal=token-secret=0123456789abcdef --from-literal=usage-bootstrap-authentication=true`,
  );
  const status = (words: string): Promise<string> =>
    run(lab, "m1", `curl -sk -o /dev/null -w '%{http_code}' ${words} || true`);
  const secrets = "https://127.0.0.1:6443/api/v1/secrets";
  expect(await status(secrets)).toBe("403");
  expect(await status(`-H 'Impersonate-User: admin' ${secrets}`)).toBe("403");
  expect(await status(`-H 'Authorization: Bearer abcdef.0123456789abcdef' ${secrets}`)).toBe("401");
  expect(await status("https://127.0.0.1:10250/containerLogs/kube-system/etcd-m1/etcd")).toBe("401");
  expect(await status("http://127.0.0.1:2381/health")).toBe("200");
  for (const page of ["v3/kv/range -d '{}'", "v2/keys", "debug/vars"])
    expect(await status(`http://127.0.0.1:2381/${page}`)).toBe("404");
  for (const port of [2379, 2380]) expect(await status(`https://127.0.0.1:${port}/version`)).toBe("000");
});

const ODD = ` a"b'c $HOME $$ \${X} %n %% #d \\ \`e\` é;`;
const oddMember = (name: string) =>
  member(name, {
    dataDir: `/srv/${ODD}/data`,
    walDir: `/mnt/${ODD}`,
    tls: { ca: `/etc/ssl/${ODD}/ca.pem`, cert: `/etc/ssl/${ODD}/admin.pem`, key: `/etc/ssl/${ODD}/admin-key.pem` },
  });
const FLAGS = {
  "heartbeat-interval": "250",
  "election-timeout": "2500",
  "watch-progress-notify-interval": "7s",
  "experimental-initial-corrupt-check": "true",
};
const UNIT = { unit: "etcd-member", user: "etcd" };
const SERVICES = [
  { form: "manifest", path: "/etc/kubernetes/manifests/etcd-main.manifest" },
  { form: "flags", path: "/etc/systemd/system/etcd-member.service.d/20-flags.conf", ...UNIT },
  { form: "environment", path: `/etc/${ODD}.env`, ...UNIT },
  { form: "environment", path: "/usr/lib/systemd/system/etcd-member.service", ...UNIT },
  { form: "yaml", path: `/etc/${ODD}.yml`, ...UNIT },
] as const;

async function runsWithOddNames(
  service: ClusterProfile["service"],
  realEtcd?: LabPlanInput["realEtcd"],
): Promise<void> {
  const given = cluster({ etcdVersion: "3.5.1", members: [oddMember(ODD)], service, flags: FLAGS, controlPlane: null });
  const profile = await open(given, { realEtcd });
  const { name, dataDir, walDir, tls } = given.members[0]!;
  expect(profile).toMatchObject({ service, members: [{ name, dataDir, walDir, tls, host: "m1" }] });
  await startAndWait(lab, false);
  const host = lab.machine("m1");
  const listed = JSON.parse(await run(lab, "m1", `${etcdctl(profile.members[0]!)} member list -w json`)) as {
    members: unknown;
  };
  expect(listed.members).toMatchObject([{ name }]);
  expect(host.dataDirectory()).toBe(dataDir);
  await run(lab, "m1", `test -f ${quoted(dataDir)}/member/snap/db && ls ${quoted(walDir)}/*.wal`);
  expect(host.member.settings?.get("election-timeout")).toBe("2500");
  expect((await host.memberLog.read("etcd.service")).some(({ text }) => text.includes("starting an etcd server"))).toBe(
    true,
  );
  await host.stopMember();
  expect(host.member.runs).toBe(false);
}

it.for(SERVICES)("runs etcd with odd names and paths in $path", SLOW, (service) => runsWithOddNames(service));

for (const [release, form] of [
  [newestOf("3.5"), SERVICES[0]],
  [newestOf("3.7"), SERVICES[4]],
] as const)
  it.skipIf(!isBuilt(release)).for([form])(
    `runs real etcd with odd names and paths in a $form (${needsRelease(release)})`,
    SLOW,
    (service) => runsWithOddNames(service, { directory: release.directory, hosts: [], version: release.version }),
  );

it("runs units on encrypted data after reopening, with folded addresses and a strict umask", SLOW, async () => {
  withOneAddress();
  const umask = process.umask(0o077);
  onTestFinished(() => void process.umask(umask));
  const members = ["a", "no"].map((name) => member(name));
  const profile = await open(
    cluster({
      distribution: "systemd",
      members,
      service: { form: "yaml", path: "/etc/etcd/config.yml", ...UNIT },
      controlPlane: { form: "units", hosts: ["a", "no"], prefix: "/registry" },
    }),
    { encryptionConfig: readFileSync(join(FIXTURES, "encryption.yaml"), "utf8") },
  );
  await restore(lab, profile, files.fixture("encrypted"));
  await lab.close();
  lab = await openLab(directory);
  await startAndWait(lab, true);
  expect(lab.machine("m2").outsideUrl).toContain("//127.0.0.1:");
  const units = "kube-apiserver kube-controller-manager kube-scheduler kubelet";
  const output = await run(
    lab,
    "m2",
    `systemctl restart ${units} && systemctl is-active ${units} etcd-member && ! test -e /etc/systemd/system/etcd.service &&
     ! bash -lc env | grep ETCDCTL_ && journalctl -u kube-scheduler`,
  );
  expect(output).toContain("kube-scheduler does nothing here");
  expect(await run(lab, "m1", "kubectl get secrets -n monitoring")).toContain("sh.helm.release.v1.dash.v3");
});

it("becomes ready on an empty etcd at 127.0.0.1, uses the prefix, and works with auth enabled", SLOW, async () => {
  withOneAddress();
  const prefix = "/my $cluster";
  const profile = await open(
    cluster({
      service: { form: "environment", path: "/etc/etcd.env", unit: "etcd", user: "" },
      controlPlane: { form: "static-pods", hosts: ["cp-1"], prefix },
    }),
    {},
    { literalAddresses: true },
  );
  await startAndWait(lab, true);
  expect((await lab.keys.connection.range(ALL_KEYS)).header?.revision).toBe(1);
  expect(lab.machine("m1").address).toBe("127.0.0.1");
  const ctl = etcdctl(profile.members[0]!);
  await run(lab, "m1", `${ctl} user add root --no-password && ${ctl} user grant-role root root && ${ctl} auth enable`);
  const definition = readFileSync(join(FIXTURES, "../cluster-objects.yaml"), "utf8").split("\n---\n")[0]!;
  writeFileSync(lab.machine("m1").files.real("/root/crd.yaml"), definition);
  await run(
    lab,
    "m1",
    `kubectl apply -f crd.yaml && kubectl wait --for condition=established crd --all --timeout 100s && ${ctl} member list`,
  );
  const key = Buffer.from(`${prefix}/`);
  expect((await lab.keys.connection.range({ key, rangeEnd: prefixEnd(key) })).kvs).toHaveLength(1);
});
