/** kubeadm's documented examples, commands and flags: each works, or is rejected with an error that names it. */
import { spawnSync } from "node:child_process";
import { once } from "node:events";
import { existsSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { dirname, join } from "node:path";
import { afterEach, beforeEach, describe, expect, it, onTestFinished } from "vitest";
import { openToLab } from "../../core/base/platform/confinement/sockets.ts";
import { KUBERNETES_VERSION } from "../../core/base/platform/kubernetes-versions.ts";
import { Packages } from "../../core/userland/packages.ts";
import { EmptyHosts, isBuilt } from "./empty-hosts.ts";

const program = join(dirname(process.env["PEER_KUBE_APISERVER"] ?? "/none/none"), "kubeadm");
const REFUSED = /^lab: (.+) is not supported by the lab's kubeadm$/m;
const TOKEN = "abcdef.0123456789abcdef";

const CONFIG = `apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
kubernetesVersion: v1.36.3
clusterName: example
controlPlaneEndpoint: ADDRESS:6443
---
apiVersion: kubeadm.k8s.io/v1beta4
kind: InitConfiguration
localAPIEndpoint: {advertiseAddress: ADDRESS}
nodeRegistration: {name: m1, criSocket: "unix:///var/run/containerd/containerd.sock"}
`;
const JOIN_CONFIG = `apiVersion: kubeadm.k8s.io/v1beta4
kind: JoinConfiguration
discovery: {bootstrapToken: {apiServerEndpoint: "ADDRESS:6443", token: ${TOKEN}, unsafeSkipCAVerification: true}}
`;

/** The arguments after "kubeadm", a command that shows their effect, the expected output of both, and the host. */
type Step = readonly [words: string, effect: string, prints: RegExp, host?: string];

const MANIFESTS = "/etc/kubernetes/manifests";
const DISCOVERY = `$IP1:6443 --token ${TOKEN} --discovery-token-unsafe-skip-ca-verification`;
/** In this order they build a cluster of two control planes, phase by phase. */
const STEPS: readonly Step[] = [
  ["init phase preflight --config kubeadm-config.yaml", "", /Running pre-flight checks/],
  ["certs generate-csr --kubeconfig-dir /tmp/etc-k8s --cert-dir /tmp/etc-k8s/pki", "", REFUSED],
  ["init phase certs all --config config.yaml", "ls /etc/kubernetes/pki", /^sa.pub$/m],
  ["init phase kubeconfig all --config config.yaml", "ls /etc/kubernetes", /^super-admin.conf$/m],
  ["init phase etcd local", `grep name= ${MANIFESTS}/etcd.yaml`, /--name=m1/],
  ["init phase etcd local --config config.yaml", `grep name= ${MANIFESTS}/etcd.yaml`, /--name=m1/],
  ["init phase control-plane all", `grep -r cluster-name ${MANIFESTS}`, /cluster-name=kubernetes/],
  ["init phase control-plane all --config config.yaml", `grep -r cluster-name ${MANIFESTS}`, /cluster-name=example/],
  ["init phase kubelet-start --config config.yaml", "cat /var/lib/kubelet/instance-config.yaml", /containerd.sock"$/m],
  [
    "init phase wait-control-plane",
    "",
    /^(?=[^]*kube-apiserver is healthy)(?=[^]*manager is healthy)(?=[^]*scheduler is healthy)/,
  ],
  [
    "init phase upload-config kubeadm --config=myConfig.yaml",
    "kubectl -n kube-system get cm kubeadm-config -o yaml",
    /clusterName: example/,
  ],
  [
    "init phase upload-config kubelet --config kubeadm.yaml",
    "kubectl -n kube-system get cm kubelet-config -o yaml",
    /containerRuntimeEndpoint: ""/,
  ],
  ["init phase mark-control-plane --config config.yaml", "kubectl get node m1 -o yaml", /effect: NoSchedule/],
  ["init phase mark-control-plane --node-name m1", "kubectl get node m1", /m1 .* control-plane/],
  ["init phase bootstrap-token", "kubeadm token list", /default bootstrap token/],
  ["init phase kubelet-finalize all --config", "", /flag needs an argument: --config/],
  [
    "init phase kubelet-finalize all --config config.yaml",
    "grep client-key /etc/kubernetes/kubelet.conf",
    /client-key: .*current.pem/,
  ],
  [
    "init phase addon all --patches patches",
    "kubectl -n kube-system get deployment coredns --show-labels",
    /patched=here/,
  ],
  [
    `init phase upload-certs --upload-certs --certificate-key ${"a".repeat(64)}`,
    "kubectl -n kube-system get secrets",
    /^kubeadm-certs /m,
  ],
  ["kubeconfig user --client-name=foo", "", /current-context: foo@kubernetes/],
  ["kubeconfig user --client-name=foo --kubeconfig=/etc/kubernetes/admin.conf", "", /unknown flag: --kubeconfig/],
  ["kubeconfig user --client-name=foo --config=bar", "", /current-context: foo@example/],
  [`token create ${TOKEN}`, "kubeadm token list", /^abcdef\S+ +23h/m],
  ["join phase preflight --config kubeadm-config.yaml", "", /Reading configuration from/, "m2"],
  ["join phase control-plane-prepare all", "", /bootstrapToken or file must be set/, "m2"],
  ["join phase control-plane-join all", "", /admin.conf does not exists/, "m2"],
  [
    `join phase control-plane-prepare all ${DISCOVERY} --control-plane --certificate-key ${"a".repeat(64)}`,
    `ls ${MANIFESTS}`,
    /^kube-scheduler.yaml/m,
    "m2",
  ],
  [
    `join phase kubelet-start ${DISCOVERY} --control-plane`,
    "grep -c $IP2:6443 /etc/kubernetes/bootstrap-kubelet.conf",
    /^1$/m,
    "m2",
  ],
  // upstream kubeadm rejects this example of its own help too
  ["join phase control-plane-join-etcd all", "", /^error: /, "m2"],
  ["join phase etcd-join --control-plane", "", /Announced new etcd member/, "m2"],
  [
    "join phase kubelet-wait-bootstrap",
    "ls /etc/kubernetes/*kubelet.conf",
    /Bootstrap\n\/etc\/kubernetes\/kubelet.conf\n$/,
    "m2",
  ],
  ["join phase control-plane-join all --control-plane", "kubectl get nodes", /^m2 .* control-plane/m, "m2"],
  [
    "upgrade plan --ignore-preflight-errors ControlPlaneNodesReady",
    "",
    /kubeadm upgrade apply v1.36.8\n\nNote: .* update kubeadm to v1.36.8/,
  ],
  ["upgrade node phase kubelet-config", "", /successfully upgraded/, "m2"],
  ["certs renew apiserver", "", /Kubernetes API renewed/],
  ["certs check-expiration -o yaml", "", /^kind: CertificateExpirationInfo$/m],
  ["token delete abcdef", "kubeadm token list | grep -c ^abcdef", /deleted\n0\n/],
  ["reset phase cleanup-node --cri-socket unix:///run/crio/crio.sock", "", /Failed to remove containers/, "m2"],
];

describe.skipIf(!isBuilt)("kubeadm's documented examples (npm run build)", { timeout: 600_000 }, () => {
  const hosts = new EmptyHosts();
  const typed = (script: string, host = "m1"): Promise<string> =>
    hosts.typed(`export KUBECONFIG=/etc/kubernetes/admin.conf; { ${script}\n} 2>&1; true`, host);

  beforeEach(async () => {
    await hosts.start(2);
    const { address } = hosts.lab.machine("m1");
    const write = (host: string, name: string, text: string): void =>
      writeFileSync(hosts.lab.machine(host).files.real(`/root/${name}`), text.replaceAll("ADDRESS", address));
    for (const name of ["config.yaml", "kubeadm-config.yaml", "myConfig.yaml", "kubeadm.yaml", "bar"])
      write("m1", name, CONFIG);
    write("m1", "dry.yaml", `${CONFIG}dryRun: true\n`);
    write("m1", "gates.yaml", CONFIG.replace("clusterName", "featureGates: {EtcdLearnerMode: false}\n$&"));
    write("m1", "old.yaml", "{apiVersion: kubeadm.k8s.io/v1beta3, kind: ClusterConfiguration}");
    write("m1", "p384.yaml", CONFIG.replace("clusterName", "encryptionAlgorithm: ECDSA-P384\n$&"));
    write("m2", "kubeadm-config.yaml", JOIN_CONFIG);
    await typed("mkdir patches; echo 'metadata: {labels: {patched: here}}' > patches/corednsdeployment.yaml");
  });
  afterEach(() => hosts.close());

  it("a dry run writes nothing outside its own directory, by flag or by configuration", async () => {
    expect(
      await typed(
        "kubeadm init phase certs ca --dry-run --cert-dir /root/pki; kubeadm init phase certs ca --config dry.yaml",
      ),
    ).toMatch(/(.*Generating.*\n){2}/);
    expect(await typed("find /root /etc/kubernetes -name ca.crt | grep -vc dryrun")).toBe("0\n");
  });

  it.each([
    ["init phase certs ca --pod-network-cidr 10.0.0.0/16", "unknown flag: --pod-network-cidr"],
    ["reset phase remove-etcd-member --force", "unknown flag: --force"],
    ["init --feature-gates EtcdLearnerMode=false", "lab: --feature-gates is not supported"],
    ["token list -o json", "lab: --output is not supported"],
    ["certs check-expiration -o wide", "lab: --output wide is not supported"],
    ["config validate --config gates.yaml", "lab: featureGates in gates.yaml has no effect"],
    ["config images pull --cri-socket unix:///run/crio/crio.sock", "container runtime is not running"],
    ["token create --usages sign", "invalid bootstrap token usage string: sign"],
    ["token create --groups admins", 'bootstrap group "admins" is invalid'],
    ["version -o table", "invalid output format: table"],
    ["version -o yaml", "  gitVersion: v1.36.7\n"],
    ["version --v=5", "lab: --v has no effect"],
    ["token create abcdef.0123456789abcdef more", "lab: unexpected argument: more"],
    ["upgrade apply v1.36.7 v1.37.1", "lab: unexpected argument: v1.37.1"],
    ["config validate --config old.yaml", 'uses a deprecated API spec: "kubeadm.k8s.io/v1beta3"'],
    ["config validate --config p384.yaml", "lab: encryptionAlgorithm ECDSA-P384 is not supported"],
    ["config images list --kubernetes-version v1.38.0", "etcd are those of kubeadm v1.36.7; kubeadm v1.38.0 may use"],
    ["config images list --kubernetes-version v1.36.99", "lab: the lab has no kubeadm v1.36.99"],
    ["join phase control-plane-join --help", "Available Commands:\n  all "],
    ["res", 'unknown command "res" for "kubeadm"'],
  ])("kubeadm %s", async (words, says) => expect(await typed(`kubeadm ${words}`)).toContain(says));

  it("accepts v1beta3 with a note in 1.37, and knows httpEndpoints only since 1.35", async () => {
    const external = "etcd: {external: {endpoints: [http://m2:2379], httpEndpoints: [http://m2:2382]}}";
    await typed(`echo '{apiVersion: kubeadm.k8s.io/v1beta4, kind: ClusterConfiguration, ${external}}' > http.yaml`);
    const typedIn = async (release: string, words: string): Promise<string> => {
      const packages = new Packages(hosts.lab.machine("m1"));
      packages.change("kubeadm", { release });
      return typed(`kubeadm ${words}`).finally(() => packages.change("kubeadm", { release: KUBERNETES_VERSION }));
    };
    expect(await typed("kubeadm config validate --config old.yaml --allow-deprecated-api")).toBe("ok\n");
    expect(await typedIn("v1.37.3", "config validate --config old.yaml")).toMatch(
      /^lab: real kubeadm 1.37 refuses kubeadm.k8s.io\/v1beta3; use kubeadm.k8s.io\/v1beta4.*\nok\n$/,
    );
    expect(await typedIn("v1.32.4", "config validate --config http.yaml")).toMatch(
      /^error unmarshaling .* unknown field "etcd.external.httpEndpoints"/,
    );
    expect(await typed("kubeadm init phase preflight --config http.yaml")).toMatch(
      /occurred:\n\t\[ERROR ExternalEtcdVersion\]: Get "http:\/\/m2:2382\/version": .*refused\n\[preflight\]/,
    );
  });

  it.each([
    ["3.5.23", "only supports external etcd version >= 3.5.24-0. Current version: 3.5.23"],
    ["3.5.24", "Pulling images"],
  ])("checks the version of the external etcd %s", async (etcdserver, says) => {
    const server = createServer((_, response) => response.end(JSON.stringify({ etcdserver })));
    onTestFinished(() => void server.close());
    const { address, addressBook } = hosts.lab.machine("m2");
    await once(openToLab(server, addressBook).listen(0, address), "listening");
    const external = `etcd: {external: {endpoints: ["http://${address}:${(server.address() as AddressInfo).port}"]}}`;
    await typed(`echo '{apiVersion: kubeadm.k8s.io/v1beta4, kind: ClusterConfiguration, ${external}}' > external.yaml`);
    expect(await typed("kubeadm init phase preflight --config external.yaml")).toContain(says);
  });

  it("reports each component that does not become healthy", async () => {
    await typed(
      `echo '{apiVersion: kubeadm.k8s.io/v1beta4, kind: JoinConfiguration, controlPlane: {}, timeouts: {controlPlaneComponentHealthCheck: 1ms}}' > short.yaml
      for phase in 'certs ca' 'kubeconfig admin' 'control-plane all'; do kubeadm init phase $phase; done`,
      "m2",
    );
    expect(
      await typed(
        "kubeadm join phase wait-control-plane --config short.yaml; rm -r /etc/kubernetes/{admin.conf,pki,manifests/*}",
        "m2",
      ),
    ).toMatch(
      /failed while waiting for the control plane to start: \[kube-apiserver check failed at .*, kube-controller-manager check failed at .*, kube-scheduler check failed at https:\/\/127.0.0.1:10259\/livez/,
    );
  });

  describe.skipIf(!existsSync(program))(
    "beside Kubernetes' own kubeadm (PEER_KUBE_APISERVER, with kubeadm beside it)",
    () => {
      // its phases refuse a loopback address, so only its help is read here; kubeadm-same.test.ts compares what the
      // phases of init write
      const real = (...args: string[]): string =>
        spawnSync(program, args, { env: { HOME: hosts.directory }, encoding: "utf8" }).stdout;

      it("every command and flag in its help is supported or rejected by name, and every example is one of the steps", async () => {
        const problems: string[] = [];
        const values: Readonly<Record<string, string>> = { "": "true", duration: "1s" };
        const visit = async (path: readonly string[]): Promise<void> => {
          const help = real(...path, "--help");
          expect(help).toContain("Usage:");
          const section = (title: string): string =>
            new RegExp(`^${title}:\\n((?:(?: .*)?\\n)*)`, "m").exec(help)?.[1] ?? "";
          const line = ["kubeadm", ...path].join(" ");
          for (const [, example = ""] of section("Examples").matchAll(/^\s*kubeadm (.*\S)/gm))
            if (!STEPS.some(([words]) => words === example.replace("myNode", "m1")))
              problems.push(`no step for: ${example}`);
          const ours = await typed(`${line} --help`);
          if (REFUSED.test(ours)) return;
          if (!ours.includes(`Usage:\n  ${line} `)) problems.push(`${line}: ${ours}`);
          for (const [, name = "", type = ""] of section("Flags").matchAll(/^ +(?:-\w, )?--([\w-]+)(?: (\w+))?/gm)) {
            if (ours.includes(`--${name} `)) continue;
            const output = await typed(`${line} --${name}=${values[type] ?? "1"} --help`);
            if (REFUSED.exec(output)?.[1] !== `--${name}`)
              problems.push(`${line} --${name}: ${output.split("\n")[0]!}`);
          }
          for (const [, name = ""] of section("Available Commands").matchAll(/^ {2}(\S+)/gm))
            if (name !== "help") await visit([...path, name]);
        };
        await visit([]);
        expect(problems).toEqual([]);
      });
    },
  );

  it("build a cluster phase by phase", async () => {
    for (const [words, effect, prints, host] of STEPS)
      expect(await typed(`kubeadm ${words} && { ${effect || "true"}; }`, host), words).toMatch(prints);
  });
});
