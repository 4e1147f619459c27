/** The blocks for lost hosts in real bash, with the states that the real hosts' test does not have. */
import { execFileSync, spawnSync } from "node:child_process";
import { existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import type { ClusterProfile } from "../../core/contract/rehearsal/state.ts";
import { whyNotApplicable } from "../../core/recovery/runbook/procedure/index.ts";
import { runbookText } from "../../core/recovery/runbook/markdown/index.ts";
import { runbookInput } from "./runbook-harness/inputs.ts";
import {
  blockOf as blockIn,
  homeWith,
  HOST,
  KUBEADM as kubeadm,
  paste,
  removeHomes,
  WORK,
} from "./runbook-harness/lost-hosts.ts";
import { printedBlocks, printedSteps } from "./runbook-harness/markdown-steps.ts";

const runbook = runbookText(runbookInput({ kubeadm }));
const KEYS = ["ca", "front-proxy-ca", "etcd/ca"]
  .flatMap((name) => [`${name}.crt`, `${name}.key`])
  .concat("sa.key", "sa.pub");
afterAll(removeHomes);

const keysIn = (directory: string, text = "key"): Record<string, string> =>
  Object.fromEntries(KEYS.map((name) => [`${directory}/${name}`, text]));

const blockOf = (title: string, text = runbook): string => blockIn(text, title);

it.each<[Partial<ClusterProfile>, string]>([
  [{}, "no readable ConfigMaps"],
  [{ kubeadm: { ...kubeadm, version: "v1.30.2" } }, "1.31 or later"],
  [{ kubeadm: { ...kubeadm, certificatesDir: "/etc/kubernetes/ssl" } }, "certificates in /etc/kubernetes/pki"],
  [{ kubeadm: { ...kubeadm, hasExternalCa: true } }, "has an external CA"],
  [{ kubeadm, distribution: "systemd" }, "kubeadm with stacked etcd"],
])("does not cover %j", (profile, reason) => {
  expect(whyNotApplicable("lost-hosts", runbookInput(profile))).toContain(reason);
});

it.each([
  ["", "has no `controlPlaneEndpoint`"],
  ["cp1:6443", "which is a lost host"],
  ["api.example.com", "Give its load balancer"],
])("says what the endpoint %j means for the workers", (endpoint, text) => {
  expect(runbookText(runbookInput({ kubeadm: { ...kubeadm, endpoint } }))).toContain(text);
});

it.each([
  ["3.5.21", 1],
  ["3.6.4", 2],
  ["3.6.5", 0],
  ["3.6", 0],
])("with etcd %s, says %i times that its image lacks etcdutl", (etcdVersion, times) => {
  expect(runbookText(runbookInput({ kubeadm, etcdVersion })).split("has no `etcdutl`.**")).toHaveLength(times + 1);
});

describe.runIf(process.platform === "linux")("in bash (needs Linux)", () => {
  it.each([
    ["a copy of /etc/kubernetes", "my copy", "my copy/pki", true],
    ["a copy of only pki", "certificates", "certificates", false],
    ["a dated directory", "2027-01-04", "2027-01-04/etc/kubernetes/pki", true],
  ])("collects %s, also from an archive", (_, saved, pki, hasManifests) => {
    const home = homeWith({ ...keysIn(pki), ...(hasManifests && { [`${pki}/../manifests/kube-vip.yaml`]: "" }) });
    execFileSync("tar", ["-czf", "saved.tgz", saved], { cwd: home });
    for (const [at, path] of [saved, "saved.tgz"].entries()) {
      expect(paste(home, `SAVED='${path}'; date() { echo ${at}; }`, blockOf("Collect"))).toBe("OK\n");
      for (const name of KEYS) expect(readFileSync(join(home, WORK, "files/pki", name), "utf8")).toBe("key");
      expect(existsSync(join(home, WORK, "old-manifests/kube-vip.yaml"))).toBe(hasManifests);
      expect(existsSync(join(home, WORK, "files/manifests"))).toBe(false);
    }
    expect(existsSync(join(home, pki, "ca.key"))).toBe(true);
  });

  it("keeps the files beside pki, except for backups", () => {
    const home = homeWith({ ...keysIn("saved/pki"), "saved/enc/keys.yaml": "", "saved/old.db": "x".repeat(2e6) });
    expect(paste(home, "SAVED=saved", blockOf("Collect"))).toBe("OK\n");
    expect(readdirSync(join(home, WORK, "files")).sort()).toEqual(["enc", "pki"]);
  });

  it("has no block that an interactive bash parses with a complaint", () => {
    const blocks = printedSteps(runbook, "Lost hosts").flatMap((step) => [
      ...step.actions,
      ...step.verify,
      ...step.backOut,
    ]);
    const input = blocks.map(({ commands }) => `false && {\n${commands}\n}\n`).join("");
    const { stderr } = spawnSync("bash", ["--norc", "-i"], {
      input,
      env: { PATH: process.env["PATH"], HOME: homeWith({}) },
      encoding: "utf8",
    });
    expect(stderr).not.toMatch(/unexpected|syntax error|event not found/);
  });

  it("does not choose between two sets of keys", () => {
    const home = homeWith({ ...keysIn("saved/pki"), ...keysIn("saved/pki.old") });
    expect(paste(home, "SAVED=saved", blockOf("Collect"))).toMatch(
      /^STOP: Set SAVED to a copy with only one.*\n.*pki.old\n$/,
    );
    expect(paste(home, "", blockOf("Collect"))).toContain("STOP: Set SAVED to the path");
  });

  it.each(["", "cp4", "cp4=node4", "CP4=10.0.0.4", "cp4=10.0.0.4,cp5=10.0.0.5", "cp4=10.0.0.4 cp5=10.0.0.4"])(
    "refuses NEW_HOSTS=%j",
    (value) => expect(paste(homeWith({}), `NEW_HOSTS='${value}'`, blockOf("Copy"))).toMatch(/STOP: Set NEW_HOSTS.*\n$/),
  );

  it("bumps the revision further in each attempt, unless BUMP says otherwise", () => {
    const inputs = ["kubeadm.yaml", "kubelet.yaml", "old-pods.yaml", "workers", "control-planes"];
    const home = homeWith({
      ...keysIn(`${WORK}/files/pki`),
      ...Object.fromEntries(inputs.map((name) => [`${WORK}/${name}`, ""])),
    });
    const copy = (bump: string): string =>
      paste(
        home,
        `NEW_HOSTS=cp4=10.0.0.4 BUMP=${bump}; ssh() { :; }; scp() { cat ${WORK}/cp4/host; }`,
        blockOf("Copy"),
      );
    expect(["", "", "7000000000", ""].map((bump) => /BUMP=(\d+)/.exec(copy(bump))?.[1])).toEqual([
      "1000000000",
      "2000000000",
      "7000000000",
      "8000000000",
    ]);
    expect(copy("1e9")).toBe("STOP: BUMP must be a number.\n");
  });

  describe("on a new host", () => {
    const host = (files: Record<string, string> = {}): string =>
      homeWith({
        [`${HOST}/host`]: "NAME=cp4 ADDRESS=10.0.0.4",
        [`${HOST}/kubeadm.yaml`]: "kubernetesVersion: v1.36.8\n",
        ...files,
      });
    const ADDRESS = "ip() { echo '2: eth0 inet 10.0.0.4/24'; }";

    it.each([
      ["ip() { echo '2: eth0 inet 10.0.0.40/24'; }", "does not have the address 10.0.0.4"],
      [`${ADDRESS}; curl() { return 127; }`, "Either curl is missing"],
      [`${ADDRESS}; kubeadm() { echo v1.37.0; }`, "Install kubeadm and the kubelet of Kubernetes 1.36"],
      [`${ADDRESS}; kubeadm() { echo v1.36.1; }; kubelet() { echo Kubernetes v1.37.0; }`, "Install kubeadm"],
    ])("refuses after %s", (before, problem) => {
      expect(paste(host(), before, blockOf("Check each"))).toMatch(new RegExp(`^STOP: .*${problem}.*\n$`));
    });

    it.each([
      ["3.5.21", ["etcdctl"], "etcdctl"],
      ["3.5.21", ["etcdctl", "etcdutl"], "etcdutl"],
      ["3.6.5", ["etcdctl", "etcdutl"], "etcdutl"],
      ["3.6.4", ["etcdctl"], undefined],
    ])("takes from an image of etcd %s with %j the tool %s", (etcdVersion, programs, tool) => {
      const script = (name: string) => [`image/usr/local/bin/${name}`, `echo ${name} version: ${etcdVersion}`];
      const home = host({ ...Object.fromEntries(programs.map(script)), "bin/etcdutl": "echo version: 3.4.0" });
      const before = `${ADDRESS}; PATH=${home}/bin:$PATH; chmod +x bin/etcdutl
        kubeadm() { case $1 in version) echo v1.36.8;; config) printf '%s\\n' r/pause:3 r/etcd:tag;; esac; }
        kubelet() { echo Kubernetes v1.36.8; }
        ctr() { if [ "$4 $5" = 'mount r/etcd:tag' ]; then cp -R ~/image/. "$6"; else rm -r "$6/usr"; fi; }`;
      const block = blockOf("Check each", runbookText(runbookInput({ kubeadm, etcdVersion })));
      const printed = paste(home, before, block.replace(" /usr/local/bin/", ` ${home}/bin/`));
      expect(printed).toMatch(tool ? /^OK\n$/ : /^STOP: .*Install etcdctl and etcdutl 3\.6 from https:.*\n$/);
      expect(existsSync(join(home, HOST, "checked"))).toBe(tool !== undefined);
      if (tool) expect(readFileSync(join(home, HOST, "restore-tool"), "utf8")).toBe(`${tool}\n`);
    });

    const generated = (flag: string, name = "cp4"): string =>
      host({
        ...keysIn(`${HOST}/files/pki`),
        [`${HOST}/checked`]: "",
        [`${HOST}/old-pods.yaml`]: "",
        "etc/kubernetes/manifests/all.yaml": [
          "etcd",
          `--name=${name}`,
          "--initial-advertise-peer-urls=https://10.0.0.4:2380",
          "kube-apiserver",
          "--advertise-address=10.0.0.4",
          flag,
        ]
          .map((word) => `  - ${word}\n`)
          .join(""),
      });
    const generate = (home: string, before = ""): string =>
      paste(home, `kubeadm() { :; }; ${before}`, blockOf("Put the keys"));

    it("refuses a file that a flag names and the host lacks, until that is accepted", () => {
      const home = generated("--audit-policy-file=/absent/policy.yaml");
      expect(generate(home)).toMatch(/^Not checked: .*\nSTOP: Put these files on this host: \/absent\/policy.yaml\n$/);
      expect(paste(home, "", blockOf("Start the control plane"))).toContain('STOP: Finish "Restore the backup"');
      expect(generate(home, "ACCEPT=files")).toMatch(/\nOK\n$/);
    });

    it("lists the flags and volumes of a manifest that was edited by hand, but not those of its host", () => {
      const home = generated("--profiling=false");
      const lines = [
        "- kube-apiserver",
        '- "--profiling=false" # CIS',
        "- --advertise-address=10.0.0.1",
        "- --audit-log-maxage=30",
        "# - --v=9",
        "- name: audit",
        "  mountPath: /var/log/audit",
        "- mountPath: /etc/pki/ca-trust",
      ];
      writeFileSync(join(home, HOST, "old-pods.yaml"), lines.map((line) => `    ${line}\r\n`).join(""));
      expect(generate(home)).toMatch(
        /^kube-apiserver --audit-log-maxage=30\nkube-apiserver volume \/var\/log\/audit\nSTOP: .*\n$/,
      );
    });

    it("refuses the name of a lost host, and a second run after the restore", () => {
      const home = generated("--profiling=false", "cp1");
      expect(generate(home)).toContain("STOP: The extraArgs in kubeadm.yaml have the name");
      writeFileSync(join(home, HOST, "restored"), "");
      expect(generate(home)).toContain("STOP: This host has restored the backup already");
    });

    it("refuses a kubelet that would not renew its certificate", () => {
      const home = host({ "etc/kubernetes/kubelet.conf": "client-certificate-data: x" });
      expect(paste(home, "kubeadm() { :; }", blockOf("Mark"))).toContain(
        "STOP: The kubelet has no certificate of its own",
      );
    });
  });

  it.each([
    ["If the endpoint is lost", 0, "ENDPOINT=https://api", "Set ENDPOINT to NAME:PORT"],
    ["If the endpoint is lost", 2, "ENDPOINT=api:6443", "No API server answers"],
    ["If a key is lost", 0, "LOST=sa.key NEW_HOSTS=cp4=10.0.0.4", "Set LOST and NEW_HOSTS"],
    ["If the cluster CA is new", 1, "", "Set JOIN first"],
    ["If the cluster CA is new", 1, "JOIN='kubeadm join api:6443'", "This is a control-plane host"],
  ])("%s: block %i refuses after %j", (heading, at, before, problem) => {
    const home = homeWith({ "etc/kubernetes/manifests/etcd.yaml": "" });
    const { commands } = printedBlocks(runbook, "Lost hosts", heading)[at]!;
    expect(paste(home, `systemctl() { false; }; ${before}`, commands)).toMatch(new RegExp(`^STOP: ${problem}.*\n$`));
  });
});
