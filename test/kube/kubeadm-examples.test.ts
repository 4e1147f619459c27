/** kubeadm's documented examples, commands and flags: each works, or is rejected with an error that names it. */
import { spawnSync } from "node:child_process";
import { existsSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { EmptyHosts, isBuilt } from "./empty-hosts.ts";

const program = join(dirname(process.env["PEER_KUBE_APISERVER"] ?? "/none/none"), "kubeadm");
const REFUSED = /^lab: (.+) is not supported by the lab's kubeadm$/m;
const TOKEN = "abcdef.0123456789abcdef";

const CONFIG = `apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
kubernetesVersion: v1.32.3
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
  ["init phase kubelet-start --config config.yaml", "until kubectl get --raw /readyz; do sleep 0.2; done", /^ok/m],
  [
    "init phase upload-config kubeadm --config=myConfig.yaml",
    "kubectl -n kube-system get cm kubeadm-config -o yaml",
    /clusterName: example/,
  ],
  [
    "init phase upload-config kubelet --config kubeadm.yaml",
    "kubectl get node m1 -o yaml",
    /kubernetes.io\/cri-socket/,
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
  ["kubeconfig user --client-name=foo", "", /current-context: foo@example/],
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
  [`join phase kubelet-start ${DISCOVERY}`, "kubectl get nodes", /^m2 /m, "m2"],
  [
    "join phase control-plane-join all --control-plane",
    "kubectl get nodes",
    /Announced new etcd member[^]*^m2 .* control-plane/m,
    "m2",
  ],
  ["upgrade plan --ignore-preflight-errors ControlPlaneNodesReady", "", /kubeadm upgrade apply v1.32.4/],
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

  beforeAll(async () => {
    await hosts.start(2);
    const { address } = hosts.lab.machine("m1");
    const write = (host: string, name: string, text: string): void =>
      writeFileSync(hosts.lab.machine(host).files.real(`/root/${name}`), text.replaceAll("ADDRESS", address));
    for (const name of ["config.yaml", "kubeadm-config.yaml", "myConfig.yaml", "kubeadm.yaml", "bar"])
      write("m1", name, CONFIG);
    write("m1", "dry.yaml", `${CONFIG}dryRun: true\n`);
    write("m1", "gates.yaml", CONFIG.replace("clusterName", "featureGates: {EtcdLearnerMode: false}\n$&"));
    write("m2", "kubeadm-config.yaml", JOIN_CONFIG);
    await typed("mkdir patches; echo 'metadata: {labels: {patched: here}}' > patches/corednsdeployment.yaml");
  });
  afterAll(() => hosts.close());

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
    ["version -o yaml", "  gitVersion: v1.32.4\n"],
    ["version --v=5", "lab: --v has no effect"],
    ["token create abcdef.0123456789abcdef more", "lab: unexpected argument: more"],
    ["upgrade apply v1.32.4 v1.33.1", "lab: unexpected argument: v1.33.1"],
    ["res", 'unknown command "res" for "kubeadm"'],
  ])("kubeadm %s", async (words, says) => expect(await typed(`kubeadm ${words}`)).toContain(says));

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
