import { mkdirSync, mkdtempSync, symlinkSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { stringify } from "yaml";
import { type Checked, stored, TestChecks } from "../testing/checks.ts";

const checks = new TestChecks();
afterAll(() => checks.close());
const backup = checks.cluster();

const KUBEADM = [
  "--listen-client-urls=https://127.0.0.1:2379,https://192.0.2.1:2379",
  "--listen-peer-urls=https://192.0.2.1:2380",
  "--listen-metrics-urls=http://0.0.0.0:2381",
  "--client-cert-auth=true",
  "--peer-client-cert-auth=true",
];
const specOf = (flags: readonly string[], tag = "3.6.18-0", name = "etcd") => ({
  containers: [{ name, image: `registry.example.com:5000/${name}:${tag}`, command: [name, ...flags] }],
});
const manifest = (...args: Parameters<typeof specOf>): string =>
  stringify({ apiVersion: "v1", kind: "Pod", spec: specOf(...args) });

function directoryOf(files: Readonly<Record<string, string | Buffer>>): string {
  const directory = mkdtempSync(join(checks.directory, "config-"));
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(directory, name)), { recursive: true });
    writeFileSync(join(directory, name), content);
  }
  return directory;
}

const rulesFor = async (files: Parameters<typeof directoryOf>[0]): Promise<Checked["rules"]> =>
  (await checks.check(backup, { configPaths: [directoryOf(files)] })).rules;

describe("flags", () => {
  it("passes kubeadm's, and ignores the copies that it leaves", async () => {
    const old = manifest(["--force-new-cluster"], "3.5.0-0");
    const rules = await rulesFor({
      "manifests/etcd.yaml": manifest(KUBEADM),
      "tmp/old/etcd.yaml": old,
      "etcd.yaml.bak": old,
    });
    expect(["config", "flags", "version"].map((rule) => rules[rule]?.status)).toEqual(["passed", "passed", "passed"]);
  });

  it.each([
    ["--unsafe-no-fsync", "--unsafe-no-fsync"],
    ["--force-new-cluster=true", "--force-new-cluster"],
    ["--strict-reconfig-check=false", "--strict-reconfig-check"],
    ["--quota-backend-bytes=17179869184", "8 GiB"],
    ["--heartbeat-interval=500", "--election-timeout"],
    ["--listen-client-urls=http://0.0.0.0:2379", "without TLS"],
    ["--listen-peer-urls=http://192.0.2.1:2380", "without TLS"],
    ["--peer-auto-tls", "--peer-auto-tls"],
    ["--client-cert-auth=false", "without --client-cert-auth"],
    ["--peer-client-cert-auth=false", "without --peer-client-cert-auth"],
  ])("warns of %s", async (flag, text) => {
    const rules = await rulesFor({ "etcd.yaml": manifest([...KUBEADM, flag]) });
    expect(rules["flags"]).toMatchObject({ status: "warning", evidence: [expect.stringContaining(text)] });
  });

  it.each(["--unsafe-no-fsync=false", "--listen-client-urls=http://127.0.0.1:2379", "--heartbeat-interval=200"])(
    "accepts %s",
    async (flag) => {
      expect((await rulesFor({ "etcd.yaml": manifest([...KUBEADM, flag]) }))["flags"]?.status).toBe("passed");
    },
  );

  it("warns if nothing compacts", async () => {
    const api = manifest(["--etcd-compaction-interval=0s"], "v1.34.3", "kube-apiserver");
    expect((await rulesFor({ api }))["flags"]?.status).toBe("warning");
    expect((await rulesFor({ api, etcd: manifest(["--auto-compaction-retention=1h"]) }))["flags"]?.status).toBe(
      "passed",
    );
  });

  it("names the configuration file that it needs, which it does not open", async () => {
    const path = checks.file("listen-client-urls: http://0.0.0.0:2379\n");
    const rules = await rulesFor({ "etcd.yaml": manifest([`--config-file=${path}`, "--unsafe-no-fsync"]) });
    expect(rules["flags"]?.message).toBe(`Flags: not checked: needs --config with ${path}.`);
  });
});

describe("the forms of --config", () => {
  const unit = (lines: string): string => `[Unit]\nDescription=etcd\n[Service]\n${lines}\n`;

  it("says if a unit's environment file was not given", async () => {
    const service = unit("EnvironmentFile=-/etc/default/%p\nExecStart=/usr/bin/etcd $ARGS");
    expect((await rulesFor({ "etcd.service": service }))["config"]).toMatchObject({
      status: "warning",
      evidence: [expect.stringContaining("EnvironmentFile /etc/default/etcd was not given")],
    });
    expect((await rulesFor({ "etcd.service": service, etcd: "ARGS=--name=a" }))["config"]?.status).toBe("passed");
  });

  it.each<Record<string, string | Buffer>>([
    { "etcd.service": unit("ExecStart=/usr/bin/etcd \\\r\n  --name a --unsafe-no-fsync") },
    {
      "etcd.service": unit("Environment=D=/usr/bin/etcd\nEnvironmentFile=-/etc/default/etcd\nExecStart=$D $ARGS"),
      etcd: 'ARGS="--unsafe-no-fsync"',
    },
    {
      "etcd.service": unit("ExecStart=/usr/bin/etcd"),
      "etcd.service.d/a.conf": "[Service]\nEnvironment=ETCD_UNSAFE_NO_FSYNC=true",
    },
    { "etcd.env": Buffer.from('\ufeff# etcd\r\nETCD_UNSAFE_NO_FSYNC="true"\r\n', "utf16le") },
    { config: "initial-cluster: a=https://192.0.2.1:2380\nunsafe-no-fsync: true\n" },
    { "config.yaml": "token: s3cret\netcd-arg:\n- unsafe-no-fsync=true\n" },
    { "k3s.service": unit("ExecStart=/usr/local/bin/k3s server '--etcd-arg' 'unsafe-no-fsync=true'") },
    {
      "pod.json": JSON.stringify({
        kind: "Pod",
        spec: { containers: [{ name: "etcd", command: ["sh", "-c", "exec etcd \\\n --unsafe-no-fsync"] }] },
      }),
    },
  ])("finds the flag in case %#", async (files) => {
    const rules = await rulesFor(files);
    expect(rules["flags"]?.evidence).toEqual([expect.stringContaining("--unsafe-no-fsync")]);
    expect(rules["config"]?.evidence).toHaveLength(Object.keys(files).length);
  });

  it("reads the TLS sections of etcd's configuration file", async () => {
    const config = "listen-peer-urls: https://192.0.2.1:2380\n";
    expect((await rulesFor({ config }))["flags"]?.status).toBe("warning");
    const secured = `${config}peer-transport-security:\n  client-cert-auth: true\n`;
    expect((await rulesFor({ config: secured }))["flags"]?.status).toBe("passed");
  });

  it("reports invalid files without quoting them, and a directory without any configuration", async () => {
    const rules = await rulesFor({ "config.yaml": "token: s3cret: [\n", "a.service": "[Service]\n[Unit\n" });
    expect(rules["config"]).toMatchObject({
      status: "warning",
      message: expect.stringMatching(/^2 files of the configuration could not be read/) as string,
    });
    expect(JSON.stringify(rules)).not.toContain("s3cret");
    expect((await rulesFor({ "notes.txt": "hello" }))["config"]?.message).toMatch(/^Nothing in --config/);
  });

  it.each(["22000 # small", '"22000"\t# small'])("uses the quota %j, and warns of the comment", async (value) => {
    const rules = await rulesFor({ "etcd.env": `ETCD_NAME="a # b"\nETCD_QUOTA_BACKEND_BYTES=${value}\n` });
    expect(rules["quota"]?.message).toContain("etcd.env");
    expect(rules["config"]).toMatchObject({
      status: "warning",
      evidence: [
        expect.stringContaining("etcd.env: the comment after ETCD_QUOTA_BACKEND_BYTES, which a shell ignores"),
      ],
    });
  });

  it.each([
    ["etcd.env", "the value of quota-backend-bytes, which is not a number", "ETCD_QUOTA_BACKEND_BYTES=8GB"],
    ["etcd.yaml", "not valid YAML: it is nested more than 64 levels deep", `a: ${"[".repeat(5000)}`],
  ])("names %s and %s", async (name, problem, text) => {
    expect((await rulesFor({ [name]: text }))["config"]?.evidence).toEqual([
      expect.stringContaining(`${name}: ${problem}`),
    ]);
  });

  it("reads a file with many empty lines, beside a large manifest of another kind", async () => {
    const rules = await rulesFor({
      "etcd.env": `${"\n".repeat(400_000)}ETCD_QUOTA_BACKEND_BYTES=22000\n`,
      "plugin.yaml": `kind: CustomResourceDefinition\nspec:\n${"- a\n".repeat(10_000)}`,
    });
    expect(rules["quota"]?.message).toContain("etcd.env");
    expect(rules["config"]?.status).toBe("passed");
  });

  it("refuses a path that does not exist", async () => {
    const configPaths = [join(checks.directory, "missing")];
    await expect(checks.check(backup, { configPaths })).rejects.toThrow(/cannot read .*missing: no such file/);
  });

  it.skipIf(process.platform === "win32")("follows a link to its own directory once", async () => {
    const directory = directoryOf({ "etcd.yaml": manifest(KUBEADM) });
    symlinkSync(directory, join(directory, "self"));
    expect((await checks.check(backup, { configPaths: [directory] })).rules["config"]?.evidence).toHaveLength(1);
  });
});

describe("version", () => {
  it.each([
    ["3.5.2-0", "warning", "7 known bugs that can lose or corrupt data"],
    ["v3.5.22-k3s1-build20250101", "warning", "3 known bugs that"],
    ["3.6.14-0", "warning", "2 known bugs that"],
    ["3.4.45", "info", "no longer supported"],
    ["3.4.3", "warning", "6 known bugs that"],
    ["3.5.35", "warning", "1 known bug that"],
    ["3.7.4", "warning", "1 known bug that"],
    ["3.5.37", "passed", "as of 2027-01-05"],
    ["3.6.18", "passed", "as of 2027-01-05"],
    ["3.7.5", "passed", "as of 2027-01-05"],
    ["3.6.19", "not-checked", "a newer table"],
    ["3.3.27", "info", "no longer supported"],
    ["3.8.0", "not-checked", "a newer table"],
    ["latest", "not-checked", "needs --config"],
  ])("%s gives %s", async (tag, status, text) => {
    const finding = (await rulesFor({ "etcd.yaml": manifest([], tag) }))["version"];
    expect([finding?.status, finding?.message]).toEqual([status, expect.stringContaining(text)]);
  });

  it.each([
    ["3.4.3", "defragmentation can corrupt a member; fixed in 3.4.4", "3.4.45"],
    ["3.4.30", "reads can be stale after the process was paused; fixed in 3.4.42", "3.4.45"],
    ["3.5.21", "a put in a transaction can bypass authorization; fixed in 3.5.30", "3.5.37"],
    ["3.6.9", "a put in a transaction can bypass authorization; fixed in 3.6.11", "3.6.18"],
    ["3.7.1", "a snapshot from the leader can vanish in a crash; fixed in 3.7.2", "3.7.5"],
    ["3.7.3", "a member panics on v2 entries that 3.5 left in its WAL; fixed in 3.7.4", "3.7.5"],
  ])("for %s lists that %s, and advises %s", async (tag, bug, release) => {
    const { evidence, fix, threshold } = (await rulesFor({ "etcd.yaml": manifest([], tag) }))["version"]!;
    expect(evidence).toContain(bug);
    expect(fix).toContain(`Upgrade to ${release} or later`);
    expect(threshold).toContain("as of 2027-01-05");
  });

  it("comes with the flags from a mirror pod, but not from another pod", async () => {
    const spec = specOf(["--force-new-cluster"], "3.5.2-0");
    const statuses = async (annotations: object) => {
      const { rules } = await checks.checkCluster([
        stored("pods/kube-system/etcd-cp1", "Pod", { metadata: { annotations }, spec }),
      ]);
      return [rules["flags"]?.status, rules["version"]?.status];
    };
    expect(await statuses({ "kubernetes.io/config.mirror": "1" })).toEqual(["warning", "warning"]);
    expect(await statuses({})).toEqual(["not-checked", "not-checked"]);
  });
});
