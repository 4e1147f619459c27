/** The commands that edit settings and unpack backups, in real bash with GNU tools, on files in a temporary directory. */
import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { parse } from "yaml";
import type { BackupContainer } from "../../core/contract/backups.ts";
import type { EtcdService } from "../../core/contract/rehearsal.ts";
import { unpack } from "../../core/rehearsal/procedure/backup-file.ts";
import { lacksSwitch, removeSwitch, setSettings } from "../../core/rehearsal/procedure/etcd-settings.ts";
import { HOST_DIRECTORY } from "../../core/rehearsal/procedure/shell.ts";
import { run } from "../peers/harness/run.ts";
import { ODD_NAME, runbookInput } from "./runbook-harness/inputs.ts";
import { environmentOf, serviceOf } from "./runbook-harness/unit-file.ts";

const hasGnu = spawnSync("bash", ["-c", "sed --version && tar --version && cp --version"]).status === 0;
const root = mkdtempSync(join(tmpdir(), "runbook-"));
afterAll(() => rmSync(root, { recursive: true, force: true }));

function bash(home: string, commands: string): Promise<unknown> {
  const script = `systemctl() { :; }\n${commands.replaceAll(HOST_DIRECTORY, "copies")}`;
  return run("bash", ["-c", script], { cwd: home, env: { PATH: process.env["PATH"], HOME: home } });
}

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
  function install(form: EtcdService["form"], text: string): { home: string; file: string; service: EtcdService } {
    const home = mkdtempSync(join(root, "host-"));
    const file = join(home, form === "manifest" ? "it's.stopped" : "it's", "etcd");
    mkdirSync(dirname(file));
    writeFileSync(file, text);
    const path = join(home, "it's/etcd");
    return { home, file, service: form === "manifest" ? { form, path } : { form, path, unit: "etcd", user: "" } };
  }

  it.each(FILES)("sets each once and keeps the others: %s, %s", async (_, form, text) => {
    const { home, file, service } = install(form, text);
    const settings = (): Pairs => READERS[form](readFileSync(file, "utf8")).sort();
    const joining = { "initial-cluster": `${ODD_NAME}=https://[fd00::1]:2380`, "initial-cluster-state": "existing" };
    const expected = Object.entries({ ...joining, "initial-cluster-token": "t", "listen-peer-urls": "u" }).sort();
    for (const commands of [setSettings(service, joining), setSettings(service, { "force-new-cluster": true })])
      await bash(home, `${commands} &&\n${commands}`);
    expect(settings()).toEqual([["force-new-cluster", "true"], ...expected]);
    await expect(bash(home, lacksSwitch(service, "force-new-cluster"))).rejects.toThrow("ended with 1");
    await bash(home, `${removeSwitch(service, "force-new-cluster")} && ${lacksSwitch(service, "force-new-cluster")}`);
    expect(settings()).toEqual(expected);
    expect(readFileSync(join(home, "copies/etcd.~1~"), "utf8")).toBe(text);
  });

  it("fails if the flags are in another file", async () => {
    const { home, service } = install("flags", "ExecStart=/usr/local/bin/start-etcd\n");
    await expect(bash(home, setSettings(service, { "force-new-cluster": true }))).rejects.toThrow("ended with 1");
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
