/** The commands that read and edit settings and unpack backups, in real bash with GNU tools, on files in a temporary directory. */
import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { hostname, tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { parse } from "yaml";
import type { BackupContainer } from "../../core/contract/backups/report.ts";
import type { EtcdService } from "../../core/contract/rehearsal/state.ts";
import { unpack } from "../../core/recovery/runbook/procedure/backup-file.ts";
import { preflightDefinitions } from "../../core/recovery/runbook/procedure/preflight/index.ts";
import { quote } from "../../core/recovery/runbook/procedure/shell.ts";
import { run } from "../peers/harness/run.ts";
import { ODD_NAME, runbookInput } from "./runbook-harness/inputs.ts";
import { environmentOf, serviceOf } from "./runbook-harness/unit-file.ts";

const hasGnu = spawnSync("bash", ["-c", "sed --version && tar --version && cp --version"]).status === 0;
const root = mkdtempSync(join(tmpdir(), "runbook-"));
afterAll(() => rmSync(root, { recursive: true, force: true }));

/** `systemctl cat` prints the file "unit". */
async function bash(home: string, commands: string): Promise<string> {
  const script = `systemctl() { [ "$1" != cat ] || { echo "# $HOME/unit"; cat unit; }; }\n${commands}`;
  return (await run("bash", ["-c", script], { cwd: home, env: { PATH: process.env["PATH"], HOME: home } })).stdout;
}

const withFunctions = (service: EtcdService, commands: string): string =>
  `${preflightDefinitions(runbookInput({ service }))}\n${commands}`;

type Pairs = (readonly [string, string])[];

function flagPairs(words: readonly string[]): Pairs {
  return words.flatMap((word, index) => {
    const [, name, value] = /^--([^=]+)(?:=(.*))?$/.exec(word) ?? [];
    const next = words[index + 1] ?? "--";
    return name === undefined ? [] : [[name, value ?? (next.startsWith("--") ? "true" : next)] as const];
  });
}

const READERS: Record<EtcdService["form"], (text: string) => Pairs> = {
  manifest: (text) =>
    flagPairs((parse(text) as { command: string[] }).command.map((word) => word.replaceAll("$$", "$"))),
  flags: (text) => flagPairs(serviceOf(text).command),
  environment: (text) =>
    Object.entries(environmentOf(text.replaceAll("\\\n", ""))).map(([name, value]) => [
      name.slice("ETCD_".length).toLowerCase().replaceAll("_", "-"),
      value,
    ]),
  yaml: (text) => Object.entries(parse(text) as object).map(([name, value]) => [name, String(value)]),
};

const FILES: [string, EtcdService["form"], string][] = [
  [
    "kubeadm's",
    "manifest",
    "command:\n- etcd\n- --initial-cluster=a=b\n- --listen-peer-urls=u\n- --initial-cluster-token=t\n",
  ],
  [
    "quoted, with CRLF",
    "manifest",
    `command:\r\n  - etcd\r\n  - "--listen-peer-urls=u"\r\n  - '--initial-cluster-state=new'\r\n  - --force-new-cluster\r\n  - --initial-cluster-token=t\r\n`,
  ],
  ["one line", "flags", "ExecStart=/bin/etcd --initial-cluster-token=t --listen-peer-urls=u --initial-cluster=a=b\n"],
  [
    "values as words",
    "flags",
    "ExecStart=/bin/etcd \\\n  --initial-cluster-token t \\\n  --listen-peer-urls u \\\n  --initial-cluster 'a=b' \\\n  --initial-cluster-state new\nRestart=always\n",
  ],
  [
    "quoted",
    "flags",
    `ExecStart=/bin/etcd "--listen-peer-urls=u" --initial-cluster="a a=b" --force-new-cluster=false --initial-cluster-token=t`,
  ],
  [
    "no last line break",
    "environment",
    "# ETCD_FORCE_NEW_CLUSTER=false\nETCD_INITIAL_CLUSTER_TOKEN=t\nETCD_LISTEN_PEER_URLS=u",
  ],
  [
    "continued lines",
    "environment",
    `ETCD_INITIAL_CLUSTER="a=b,\\\nc=d,\\\ne=f"\nETCD_INITIAL_CLUSTER_TOKEN=t\nETCD_LISTEN_PEER_URLS=u\nETCD_INITIAL_CLUSTER_STATE=new\n`,
  ],
  ["no last line break", "yaml", "---\ninitial-cluster-token: t\nlisten-peer-urls: u"],
  [
    "a folded value",
    "yaml",
    "initial-cluster: >-\n  a=b,\n  c=d\ninitial-cluster-state: new\ninitial-cluster-token:\n  t\nforce-new-cluster: false\nlisten-peer-urls: u\n",
  ],
];

describe.runIf(hasGnu)("editing settings (needs bash and GNU tools)", () => {
  function install(
    form: EtcdService["form"],
    text: string,
  ): { file: string; run: (commands: string) => Promise<string> } {
    const home = mkdtempSync(join(root, "host-"));
    const file = join(
      home,
      { manifest: "it's.stopped/etcd", flags: "unit", environment: "it's", yaml: "etcd.yml" }[form],
    );
    mkdirSync(dirname(file), { recursive: true });
    const reads = form === "yaml" ? `ExecStart=/bin/etcd --config-file ${file}` : `EnvironmentFile=${file}`;
    writeFileSync(join(home, "unit"), `${reads}\n`);
    writeFileSync(file, text);
    const service: EtcdService =
      form === "manifest" ? { form, path: join(home, "it's/etcd") } : { form, path: file, unit: "etcd", user: "" };
    return { file, run: (commands) => bash(home, withFunctions(service, commands)) };
  }

  it.each(FILES)("sets each once and keeps the others: %s, %s", async (_, form, text) => {
    const host = install(form, text);
    const settings = (): Pairs => READERS[form](readFileSync(host.file, "utf8")).sort();
    const joining = { "initial-cluster": `${ODD_NAME}=https://[fd00::1]:2380`, "initial-cluster-state": "existing" };
    const expected = Object.entries({ ...joining, "initial-cluster-token": "t", "listen-peer-urls": "u" }).sort();
    const set = Object.entries({ ...joining, "force-new-cluster": "true" }).map(
      ([name, value]) => `set_setting ${name} ${quote(value)}`,
    );
    await host.run(["can_edit_settings", ...set, ...set].join(" && "));
    expect(settings()).toEqual([["force-new-cluster", "true"], ...expected]);
    await expect(host.run("has_setting force-new-cluster ''")).rejects.toThrow("has force-new-cluster=true");
    await host.run("remove_setting force-new-cluster && has_setting force-new-cluster ''");
    expect(settings()).toEqual(expected);
  });

  it.each<[string, EtcdService["form"], string]>([
    ["the flags are in a script", "flags", "ExecStart=/usr/local/bin/start-etcd\n"],
    ["the flags are in one string", "manifest", "command:\n- sh\n- -c\n- etcd --listen-peer-urls=u\n"],
    ["the file is JSON", "yaml", '{\n  "listen-peer-urls": "u"\n}\n'],
  ])("refuses if %s", async (_, form, text) => {
    await expect(install(form, text).run("can_edit_settings")).rejects.toThrow("cannot add a setting");
  });
});

describe.runIf(hasGnu)("reading settings (needs bash and GNU tools)", () => {
  /** @param files by name; "@" stands for their directory. The first is a unit or a manifest. */
  async function read(files: Readonly<Record<string, string>>): Promise<Record<string, string>> {
    const home = mkdtempSync(join(root, "host-"));
    for (const [name, text] of Object.entries(files)) writeFileSync(join(home, name), text.replaceAll("@", home));
    const service = { form: "flags", path: "/none", unit: "etcd", user: "" } as const;
    const source = "unit" in files ? "etcd" : `${home}/manifest`;
    const lines = await bash(home, withFunctions(service, `read_settings ${source}; echo "$SETTINGS"`));
    return Object.fromEntries(
      lines
        .replaceAll(home, "@")
        .split("\n")
        .map((line) => line.split(/=(.*)/).slice(0, 2)),
    );
  }

  it.each<[string, Record<string, string>, Record<string, string>]>([
    [
      "a unit whose file overrides its variables, with specifiers and more flags in a variable",
      {
        unit: 'Environment=ETCD_NAME=%H "ETCD_DATA_DIR=/var/lib/%p/default"\nEnvironmentFile=-@/none\nEnvironmentFile=-@/env\nUser=etcd\nExecStart=/usr/bin/etcd $DAEMON_ARGS\n',
        env: '# ETCD_DATA_DIR=/old\r\nETCD_WAL_DIR="/wal/"\r\nDAEMON_ARGS="--quota-backend-bytes 5"\r\n',
      },
      {
        name: hostname(),
        "data-dir": "/var/lib/etcd/default",
        "wal-dir": "/wal",
        "quota-backend-bytes": "5",
        ".user": "etcd",
        ".file": "environment-file=@/env",
      },
    ],
    [
      "a unit that starts a shell, with a relative directory",
      {
        unit: 'WorkingDirectory=/var/lib/etcd/\nEnvironmentFile=@/env\nExecStart=/bin/bash -c "GOMAXPROCS=2 /usr/bin/etcd --name=\\"${NODE}\\" --data-dir=\\"${DIR}\\""\n',
        env: "NODE=a\nDIR=./data\n",
      },
      { name: "a", "data-dir": "/var/lib/etcd/data" },
    ],
    [
      "a drop-in that replaces the command",
      {
        unit: "ExecStart=/bin/etcd --name a --wal-dir /a\n\n# /drop-in.conf\nExecStart=\nExecStart=/bin/etcd \\\n# comment\n  --name b --listen-peer-urls u\n",
      },
      { name: "b", "data-dir": "/b.etcd", ".file": "flags-file=/drop-in.conf" },
    ],
    [
      "a unit that starts a container",
      {
        unit: "ExecStart=/usr/bin/docker run --name etcd -v /srv/etcd:/data -e ETCD_DATA_DIR=/data/db image etcd --name a\n",
      },
      { name: "a", "data-dir": "/srv/etcd/db" },
    ],
    [
      "a configuration file, which replaces flags and variables",
      {
        unit: "Environment=ETCD_WAL_DIR=/ignored\nExecStart=/bin/etcd --config-file=@/etcd.yml\n",
        "etcd.yml": "name: 'a b' # comment\ndata-dir: /data # comment\nclient-transport-security:\n  name: nested\n",
      },
      { name: "a b", "data-dir": "/data", "wal-dir": "", ".file": "config-file=@/etcd.yml" },
    ],
    [
      "a manifest whose volume is elsewhere on the host",
      {
        manifest:
          "spec:\n  containers:\n  - command:\n    - etcd\n    - --data-dir=/var/lib/etcd\n    - --name=$(NODE)\n    env:\n    - name: NODE\n      value: a\n    volumeMounts:\n    - mountPath: /var/lib/etcd\n      name: data\n    - name: lib\n      mountPath: /var/lib\n  volumes:\n  - name: lib\n    hostPath:\n      path: /other\n  - hostPath:\n      path: /var/lib/etcd-restored\n      type: Directory\n    name: data\n",
      },
      { name: "a", "data-dir": "/var/lib/etcd-restored" },
    ],
  ])("reads %s", async (_, files, expected) => {
    expect(await read(files)).toMatchObject(expected);
  });
});

describe.runIf(hasGnu)("guards for what the test hosts cannot have (needs bash and GNU tools)", () => {
  const output = (commands: string): Promise<string> =>
    bash(
      root,
      `${preflightDefinitions(runbookInput({ etcdVersion: "3.5.4" }))}\nuse_member 1\n{ ${commands}; } 2>&1; echo "status $?"`,
    );

  it.each([
    ["3.5.9", "DIFFERS"],
    ["3.5.10", "same"],
  ])("etcdutl %s, and the first release that can bump a revision: %s", async (version, verdict) => {
    const printed = await output(`etcdutl() { echo "etcdutl version: ${version}"; }; compare_tools`);
    expect(printed).toMatch(new RegExp(`^${verdict} +etcdutl: ${version}`, "m"));
  });

  it.each<[string, string, RegExp]>([
    ["a block for another kind of host", "PASSED=$RUNBOOK; checked $RUNBOOK learner", /is for a learner host/],
    ["a quorum that cannot be ruled out", "listens() { :; }; ask() { false; }; quorum_is_lost", /may have a quorum/],
    [
      "a second learner",
      'can_edit_settings() { :; }; others_have_quorum() { :; }; ask_others() { echo "1, started, x, http://x:2380, , true"; }; can_join',
      /allows one learner/,
    ],
    [
      "members of two clusters",
      'listens() { :; }; ask() { printf \'"%s" : %s\\n\' Leader 1 Revision 9999 ClusterID "$1"; }; agree a b',
      /b and a are not in one cluster/,
    ],
    ["a CORRUPT alarm", "etcdctl() { echo memberID:1 alarm:CORRUPT; }; has_no_alarm CORRUPT", /has an alarm/],
    ["a control plane that still runs", "pgrep() { echo 1 kube-apiserver; }; control_plane_has_stopped", /still run/],
  ])("refuses %s", async (_, commands, pattern) => {
    expect(await output(commands)).toMatch(new RegExp(`REFUSED: .*${pattern.source}.*\nstatus 1\n$`));
  });

  it.each<[string, string, RegExp]>([
    ["a user without a password", "ETCDCTL_USER=root", /DIFFERS +password/],
    [
      "a wrong password",
      'listens() { :; }; ask() { echo "Error: etcdserver: authentication failed" >&2; false; }',
      /DIFFERS +credentials/,
    ],
  ])("reports %s", async (_, commands, pattern) => {
    expect(await output(`${commands}; compare_members`)).toMatch(pattern);
  });
});

describe.runIf(hasGnu)("unpacking (needs bash and GNU tools)", () => {
  it.each<[string, BackupContainer[], string, string]>([
    ["-a: b.gz", ["gzip", "gzip"], "", "gzip < db | gzip > './-a: b.gz'"],
    ["backups", ["gzip"], "day/etcd.gz", "mkdir -p backups/day && gzip < db > backups/day/etcd.gz"],
    ["a.tar", ["tar", "gzip"], "$(x)\n'.gz", `gzip < db > $'$(x)\\n\\'.gz' && tar -cf a.tar ./*.gz`],
    ["backups", ["gzip", "tar"], "a.tgz/db", "mkdir backups && tar -czf backups/a.tgz db"],
    ["outer", ["tar", "gzip", "tar"], "a.tar.gz/db", "tar -czf a.tar.gz db && tar -cf outer a.tar.gz"],
  ])("gets the database out of %s (%j)", async (name, containers, entry, pack) => {
    const home = mkdtempSync(join(root, "workstation-"));
    const { commands } = unpack(runbookInput({}, { name, containers, entry }).backup.file)[0]!.actions[0]!;
    await bash(home, `echo data > db && ${pack} && rm db && ${commands} && ${commands}`);
    expect(readFileSync(join(home, "etcd-recovery/unpacked.db"), "utf8")).toBe("data\n");
  });
});
