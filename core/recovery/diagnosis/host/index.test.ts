/** `diagnose` without arguments, on directory trees with the layouts of hosts. test/real-hosts has real ones. */
import { copyFileSync, mkdirSync, mkdtempSync, symlinkSync, writeFileSync } from "node:fs";
import { hostname } from "node:os";
import { dirname, join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { TestBackups } from "../../backup/testing/backups.ts";
import type { DiagnosisReport } from "../../../contract/diagnosis/report.ts";
import { reportOnOwnEtcd } from "../report.ts";
import { failure, sample, start } from "../testing/logs.ts";
import { diagnosisText } from "../text.ts";
import { Host } from "./host.ts";

const backups = new TestBackups();
afterAll(() => backups.close());

const LOG = [start(0, "m1", { "data-dir": "/var/lib/etcd" }), failure(1, "walpb: crc mismatch")].join("\n");
const POD = "/var/log/pods/kube-system_etcd-m1_0123/etcd";
const MANIFEST = "/etc/kubernetes/manifests/etcd.yaml";
const UNITS = "/etc/systemd/system";

const manifest = (hostPath: string): string => `kind: Pod
spec:
  containers:
    - name: etcd
      command: [etcd, --data-dir=/var/lib/etcd, --cert-file=/etc/kubernetes/pki/etcd/server.crt]
      volumeMounts: [{ name: data, mountPath: /var/lib/etcd }]
  volumes: [{ name: data, hostPath: { path: ${hostPath} } }]
`;
const unit = (...lines: string[]): string => ["[Service]", ...lines, ""].join("\n");

interface Tree {
  readonly files?: Readonly<Record<string, string>>;
  /** data directories, each with a database and no WAL */
  readonly data?: readonly string[];
  readonly links?: Readonly<Record<string, string>>;
  /** by unit */
  readonly journals?: Readonly<Record<string, string>>;
}

/** Its links name the host's paths, as those in /proc do. */
class TreeHost extends Host {
  override link(path: string): string | undefined {
    return super.link(path)?.replace(this.real(""), "");
  }
}

async function hostWith({ files = {}, data = [], links = {}, journals = {} }: Tree): Promise<Host> {
  const root = mkdtempSync(join(backups.directory, "host-"));
  const made = (path: string): string => (mkdirSync(dirname(root + path), { recursive: true }), root + path);
  const database = await backups.snapshot([["a", "1"]], { digest: false });
  for (const [path, text] of Object.entries(files)) writeFileSync(made(path), text);
  for (const directory of data) copyFileSync(database, made(`${directory}/member/snap/db`));
  for (const [path, target] of Object.entries(links))
    symlinkSync(target.startsWith("/") ? root + target : target, made(path));
  return new TreeHost(root, async (name) =>
    journals[name] === undefined ? { problem: "it shows no entries" } : { text: journals[name] },
  );
}

const reportOn = async (tree: Tree): Promise<DiagnosisReport> => reportOnOwnEtcd({}, await hostWith(tree));
const commandsOf = ({ causes }: DiagnosisReport): string =>
  causes.flatMap(({ fix }) => fix.map(({ command }) => command)).join("\n");

describe.skipIf(process.platform === "win32")("diagnose without arguments", () => {
  it("reads a static pod's logs and the host path of its volume, which the fix uses too", async () => {
    const report = await reportOn({
      files: {
        [MANIFEST]: manifest("/data/restored"),
        "/root/etcd.yaml": manifest("/var/lib/etcd"),
        [`${POD}/0.log`]: LOG,
        "/var/log/pods/kube-system_etcd-backup_45/backup/0.log": LOG,
      },
      data: ["/data/restored", "/data/restored/old", "/var/lib/etcd"],
    });
    expect(report.host).toEqual({
      from: `the manifest ${MANIFEST}`,
      read: [POD, "/data/restored/member"],
      notRead: [],
    });
    expect(report.directories.map(({ path }) => path)).toEqual(["/data/restored"]);
    expect(commandsOf(report)).toContain("mv /data/restored/member ");
    expect(commandsOf(report)).not.toContain("/var/lib/etcd");
    expect(diagnosisText(report)).toContain(
      `\nPlatform: kubeadm, detected from the manifest ${MANIFEST}\nRead: ${POD}\n`,
    );
  });

  it.each(["/etc/kubernetes/manifests.stopped", "/etc/kubernetes", "/etc/kubernetes/off", "/root", "/tmp"])(
    "finds a manifest that was moved to %s",
    async (directory) => {
      const report = await reportOn({ files: { [`${directory}/etcd.yaml`]: manifest("/data") }, data: ["/data"] });
      expect(report).toMatchObject({ platform: { id: "kubeadm" }, host: { read: ["/data/member"] } });
      expect(report.notes.join()).toContain(`The kubelet does not run etcd, because ${directory}/etcd.yaml is not in`);
    },
  );

  it("reads the kubelet's journal if the pod has no log, and says that `member` is missing", async () => {
    const journals = { kubelet: sample("kubeadm/kubelet-crash-loop") };
    const report = await reportOn({ files: { [MANIFEST]: manifest("/data") }, journals });
    expect(report.verdict).toMatch(/keeps restarting etcd/);
    expect(report.host).toMatchObject({
      read: ["journalctl -u kubelet"],
      notRead: [expect.stringMatching(/^\/data\/member is missing.*mounted/)],
    });
  });

  it("says that a manifest is not valid YAML", async () => {
    const files = { [MANIFEST]: manifest("/var/lib/etcd").replace("      command", "     command") };
    const report = await reportOn({ files, data: ["/var/lib/etcd"] });
    expect(report.notes.join()).toContain(`${MANIFEST} is not a valid manifest`);
  });

  it("names the usual data directory if the manifest has another, and warns that a journal has old incidents", async () => {
    const journals = { kubelet: sample("kubeadm/kubelet-crash-loop") };
    const report = await reportOn({ files: { [MANIFEST]: manifest("/new") }, data: ["/var/lib/etcd"], journals });
    expect(report.notes.join()).toMatch(/\/var\/lib\/etcd also has a member's files.*hostPath.*earlier incidents/);
  });

  it("does not take the empty database of a failed join for a lost WAL", async () => {
    const { causes, directories } = await reportOn({
      files: {
        [MANIFEST]: manifest("/data"),
        [`${POD}/0.log`]: sample("kubeadm/etcd-cannot-join"),
        "/data/member/snap/db": "",
      },
    });
    expect(directories).toMatchObject([{ starts: "as-new-member" }]);
    expect(causes.map(({ id }) => id)).toEqual(["member-not-added"]);
  });

  it.each<[string, Tree["files"], string]>([
    ["a flag", { [`${UNITS}/etcd.service`]: unit("ExecStart=/bin/etcd --data-dir /a/%H") }, `/a/${hostname()}`],
    [
      "an environment file",
      {
        "/lib/systemd/system/etcd.service": unit("EnvironmentFile=-/etc/default/%p", "ExecStart=/bin/etcd"),
        "/etc/default/etcd": "ETCD_DATA_DIR=/b\n",
      },
      "/b",
    ],
    [
      "a drop-in with a configuration file",
      {
        "/lib/systemd/system/etcd.service": unit("ExecStart=/bin/etcd --data-dir=/unused"),
        [`${UNITS}/etcd.service.d/a.conf`]: unit("ExecStart=", "ExecStart=/bin/etcd --config-file=/etc/e.yml"),
        "/etc/e.yml": "data-dir: /c\ninitial-cluster: m1=http://m1:2380\n",
      },
      "/c",
    ],
    [
      "the drop-in that systemd applies last",
      {
        "/usr/lib/systemd/system/etcd.service": unit("ExecStart=/bin/etcd"),
        "/usr/lib/systemd/system/etcd.service.d/10-defaults.conf": unit("Environment=ETCD_DATA_DIR=/unused"),
        "/usr/lib/systemd/system/etcd.service.d/z.conf": unit("Environment=ETCD_DATA_DIR=/hidden"),
        "/run/systemd/system/etcd.service.d/z.conf": "",
        [`${UNITS}/etcd.service.d/override.conf`]: unit("Environment=ETCD_DATA_DIR=/e"),
      },
      "/e",
    ],
    [
      "the last of its environment files",
      {
        [`${UNITS}/etcd.service`]: unit("EnvironmentFile=/etc/default/etcd", "ExecStart=/bin/etcd"),
        [`${UNITS}/service.d/a.conf`]: unit("EnvironmentFile=/etc/sys*/etcd"),
        "/etc/default/etcd": "ETCD_DATA_DIR=/unused\n",
        "/etc/sysconfig/etcd": "ETCD_DATA_DIR=/f\n",
      },
      "/f",
    ],
    [
      "no setting",
      { [`${UNITS}/etcd.service`]: unit("WorkingDirectory=/d", "ExecStart=/bin/etcd") },
      "/d/default.etcd",
    ],
  ])("takes a unit's data directory from %s", async (_, files = {}, data) => {
    const report = await reportOn({ files, data: [data], journals: { etcd: LOG } });
    expect(report).toMatchObject({
      platform: { id: "systemd" },
      host: { read: ["journalctl -u etcd", `${data}/member`] },
    });
    expect(report.logs).toMatchObject([{ file: "journalctl -u etcd", member: "m1" }]);
  });

  it.each<[string, string, Tree["files"], string, string[]]>([
    ["k3s", "k3s", {}, "/var/lib/rancher/k3s/server/db/etcd", []],
    ["k3s", "k3s", { "/etc/rancher/k3s/config.yaml": "data-dir: /k\n" }, "/k/server/db/etcd", []],
    ["rke2", "rke2-server", { [`${POD}/0.log`]: LOG }, "/var/lib/rancher/rke2/server/db/etcd", [POD]],
    ["k0s", "k0scontroller", {}, "/var/lib/k0s/etcd", []],
    [
      "k0s",
      "k0scontroller",
      { [`${UNITS}/k0scontroller.service`]: unit("ExecStart=k0s --data-dir=/z") },
      "/z/etcd",
      [],
    ],
  ])("finds %s, case %#", async (id, name, files, data, pods) => {
    const report = await reportOn({
      files: { [`${UNITS}/${name}.service`]: unit(`ExecStart=/bin/${id} server`), ...files },
      data: [data],
      journals: { [name]: LOG },
    });
    expect(report.platform?.id).toBe(id);
    expect(report.host).toMatchObject({ read: [...pods, `journalctl -u ${name}`, `${data}/member`], notRead: [] });
  });

  const running = (data: string): Tree => ({
    files: { "/proc/7/comm": "etcd\n", "/proc/7/cgroup": "0::/system.slice/store.service\n" },
    links: { "/proc/7/fd/2": "socket:[1]", "/proc/7/fd/8": `${data}/member/snap/db` },
  });

  it("finds a process by its open files, and prefers it to a manifest that was put away", async () => {
    const { files, links } = running("/srv/e");
    const report = await reportOn({
      files: { ...files, "/root/etcd.yaml": manifest("/var/lib/etcd") },
      links: links!,
      data: ["/srv/e", "/var/lib/etcd"],
      journals: { store: LOG },
    });
    expect(report.host).toEqual({
      from: "the process 7",
      read: ["journalctl -u store", "/srv/e/member"],
      notRead: [expect.stringMatching(/^\/var\/lib\/etcd belongs to another etcd/)],
    });
  });

  it("prefers a static pod without data to a package's etcd that runs, and does not mix their logs", async () => {
    const { files, links } = running("/var/lib/etcd/default");
    const report = await reportOn({
      files: {
        ...files,
        [MANIFEST]: manifest("/var/lib/etcd"),
        [`${POD}/0.log`]: LOG,
        [`${UNITS}/etcd.service`]: unit("ExecStart=/bin/etcd --data-dir=/var/lib/etcd/default"),
      },
      links: links!,
      data: ["/var/lib/etcd/default"],
      journals: { etcd: LOG },
    });
    expect(report.host?.read).toEqual([POD]);
    expect(report.host?.notRead.join()).toContain("/var/lib/etcd/default belongs to another etcd");
  });

  it("does not take the path in a container for a path on the host", async () => {
    const host = await hostWith({ ...running("/volume"), data: ["/volume", "/etcd-data"] });
    host.link = (path) => (path.endsWith("/8") ? "/etcd-data/member/snap/db" : undefined);
    await expect(reportOnOwnEtcd({}, host)).rejects.toThrow(/process 7 runs in a container.* name its volume/);
  });

  it("falls back on the default directory, and says how to add the log", async () => {
    const { host } = await reportOn({ data: ["/var/lib/etcd"] });
    expect(host?.notRead).toEqual(["No log was found. Pipe it into `quorum-lab diagnose - /var/lib/etcd`."]);
  });

  it("says what it looked for, if it finds nothing", async () => {
    await expect(reportOn({})).rejects.toThrow(
      /^found no etcd on this host, and no kubelet. It looked for .*`quorum-lab diagnose -`/,
    );
    await expect(reportOn({ files: { [MANIFEST]: manifest("/data") } })).rejects.toThrow(
      /^found etcd from the manifest .* no log or data.*journalctl -u kubelet: it shows no entries.*\/data\/member is missing/,
    );
  });
});
