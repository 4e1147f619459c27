/** The cases that no incident has. Each changes some sections of what a real, healthy control-plane host showed. */
import { globSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import * as fc from "fast-check";
import { describe, expect, it, onTestFinished } from "vitest";
import type { DiagnosisReport } from "../../core/contract/diagnosis/report.ts";
import { diagnose, diagnosisText, observationScript } from "../../core/recovery/diagnosis/index.ts";
import { BackupError } from "../../core/recovery/etcd-files/index.ts";
import { realObservations } from "./real-observations.ts";

const observed = realObservations();
const HEALTHY = observed["kubelet-removed-flag.repaired"]!;
const NOW = Number(/^@ time\n\|(\d+)/m.exec(HEALTHY)![1]) * 1000;
const REFUSED = ["curl: (7) Failed to connect"];

/** Replaces the output of each section whose title matches, or removes those sections. */
function changed(text: string, title: RegExp, lines?: readonly string[], status = 0): string {
  const sections = text.split(/^(?=@ )/m);
  const replaced = (head: string): string => (lines ? `${head}\n|${[...lines, status].join("\n|")}\n` : "");
  expect(
    sections.some((one) => title.test(one.slice(2, one.indexOf("\n")))),
    String(title),
  ).toBe(true);
  return sections
    .map((one) => (title.test(one.slice(2, one.indexOf("\n"))) ? replaced(one.split("\n")[0]!) : one))
    .join("");
}

const added = (text: string, title: string, ...lines: string[]): string =>
  text.replace(/^@ end$/m, `@ ${title}\n|${[...lines, 0].join("\n|")}\n@ end`);
const reportOn = (...texts: string[]): Promise<DiagnosisReport> =>
  diagnose(texts.map((text) => ({ name: "host.txt", text })));
const statesOf = ({ chains }: DiagnosisReport): Record<string, string> =>
  Object.fromEntries(chains![0]!.links.map(({ link, state }) => [link, state]));
const idsOf = ({ causes }: DiagnosisReport): string[] => causes.map(({ id }) => id);
const REQUESTS =
  /^(?:health|probe|metrics|members|kubeadm-objects|store|backend|as|server|token-keys|secrets|node|nodes)\b/;
const renamed = (name: string): string =>
  changed(HEALTHY, /^hostname$/, [name]).replace("--config=", "--hostname-override=cp1 $&");
const withSwap = (text: string): string =>
  changed(text.replace("failSwapOn: false", ""), /^swap$/, ["Filename Type", "/swapfile file"]);

describe("the chain of a host", () => {
  it("begins with the verdict, and has one line for each link", async () => {
    const text = diagnosisText(await reportOn(HEALTHY));
    expect(text).toMatch(/^Healthy: every link works on cp1\..*\n\ncp1, at .*\n(?: {2}.* {2}working.*\n){9}/);
  });

  it("calls an empty etcd broken, because the cluster had issued the kubelet's certificate", async () => {
    const empty = changed(HEALTHY, /^kubeadm-objects/, ["HTTP/2 200", "", '{"header":{"revision":"9"}}']);
    expect(
      (await reportOn(changed(empty, /^as /, ["Error from server (Forbidden): forbidden"], 1))).causes,
    ).toMatchObject([{ id: "member-data-lost", link: "etcd", dataAtRisk: expect.not.stringMatching("no$") }]);
  });

  it("reports independent faults, in the order of the chain", async () => {
    const broken = changed(observed["haproxy-wrong-check-path.broken"]!, /^blocks$/, [
      "Filesystem",
      "/dev/sda 1000 1000 0 100% /var",
    ]);
    expect(idsOf(await reportOn(broken))).toEqual(["disk-full", "load-balancer-wrong"]);
  });

  it("only warns of a fault that a working program meets at its next start", async () => {
    const { causes, chains } = await reportOn(withSwap(HEALTHY));
    expect([causes, chains![0]!.warnings[0]]).toEqual([[], expect.stringMatching(/^Swap is on.*next start/)]);
    expect(idsOf(await reportOn(changed(withSwap(HEALTHY), /^health kubelet/, REFUSED, 7)))).toEqual(["swap-enabled"]);
  });

  it("names a link that it cannot explain, and quotes its last distinct errors", async () => {
    const line = (seconds: number, text: string): string =>
      `${new Date(NOW - seconds * 1000).toISOString()} stderr F E0108 10:00:00.000000       1 a.go:1] ${text}`;
    const log = [line(900, "long ago"), line(9, "flux 1"), line(8, "capacitor"), line(7, "flux 2")];
    const broken = changed(changed(HEALTHY, /^health kube-scheduler/, REFUSED, 7), /^log .*\/kube-scheduler\//, log);
    const [cause] = (await reportOn(broken)).causes;
    expect(cause).toMatchObject({
      link: "controllers",
      evidence: [{ text: "flux 2", ageSeconds: 7 }, { text: "capacitor" }, {}, {}],
    });
  });

  it.each<[string, string, (text: string) => string]>([
    [
      "host-out-of-memory",
      "host",
      (text) => changed(text, /^memory$/, ["MemTotal: 900000 kB", "MemAvailable: 20000 kB"]),
    ],
    ["disk-error", "host", (text) => changed(text, /^mounts$/, ["/dev/sdb /var/lib/etcd ext4 ro,relatime 0 0"])],
    ["clock-drift", "host", (text) => text.replace(/^\|date: .*$/gm, "|date: Mon, 01 Jan 2024 00:00:00 GMT")],
    ["address-changed", "host", (text) => text.replace("inet 10.77.0.11/", "inet 10.77.0.91/")],
    [
      "manifest-missing",
      "manifests",
      (text) => text.replace(/^\|\/etc\/kubernetes\/manifests\/kube-scheduler\.yaml(\|.*)?\n/gm, ""),
    ],
    [
      "kubeconfig-invalid",
      "certificates",
      (text) => text.replace("current-context: system:kube-scheduler@", "current-context: other@"),
    ],
    [
      "component-certificate-unreadable",
      "certificates",
      (text) =>
        changed(text, /^file .*admin\.conf$/, [
          "current-context: c",
          "contexts: [{name: c, context: {cluster: c, user: u}}]",
          "clusters: [{name: c, cluster: {server: 'https://10.77.0.100:8443'}}]",
          "users: [{name: u, user: {client-certificate-data: eA==}}]",
        ]),
    ],
    ["cluster-forced", "etcd", (text) => text.replace("|    - etcd\n", "$&|    - --force-new-cluster\n")],
    [
      "peer-address-wrong",
      "etcd",
      (text) => text.replace("listen-peer-urls=https://10.77.0.11:2380", "listen-peer-urls=https://127.0.0.1:2380"),
    ],
    ["peer-unreachable", "etcd", (text) => text.replace(/(etcd_network_active_peers\S+) 1/g, "$1 0")],
    [
      "firewall-blocks",
      "api-server",
      (text) => changed(text, /^firewall$/, ["-A INPUT -i eth0 -p tcp -m tcp --dport 6443 -j DROP"]),
    ],
    ["no-leader", "controllers", (text) => text.replace(/("name":"kube-scheduler".*"renewTime":")\d{4}/, "$12020")],
  ])("finds %s", async (id, link, change) => {
    expect((await reportOn(change(HEALTHY))).causes[0]).toMatchObject({ id, link });
  });

  it("says that a host without the kubelet's files has not joined, and does not ask for a pod network", async () => {
    const reset = observed["hosts-entry-lost.repaired"]!.replace(
      /^(\|\S+\/(?:config\.yaml|kubelet\.conf))\|regular.*/gm,
      "$1|missing",
    );
    expect(idsOf(await reportOn(changed(reset, /^runtime /, ['"reason": "NetworkPluginNotReady"'])))).toEqual([
      "node-not-joined",
    ]);
  });

  it("blames a route that discards the packets to the endpoint", async () => {
    const worker = observed["hosts-entry-lost.repaired"]!;
    const cutOff = changed(
      worker,
      /^as /,
      ["Unable to connect to the server: dial tcp 10.77.0.100:8443: i/o timeout"],
      1,
    );
    expect(idsOf(await reportOn(added(cutOff, "dead-routes", "blackhole 10.77.0.96/28")))).toEqual(["route-blocks"]);
    expect(idsOf(await reportOn(added(cutOff, "dead-routes", "blackhole 10.244.1.0/26")))).toEqual([
      "endpoint-unreachable",
    ]);
  });

  it("does not blame a firewall that lets the cluster's hosts in", async () => {
    const rules = [
      "-A INPUT -s 10.77.0.0/24 -p tcp -m tcp --dport 6443 -j ACCEPT",
      "-A INPUT -p tcp -m tcp --dport 6443 -j DROP",
    ];
    expect(idsOf(await reportOn(changed(HEALTHY, /^firewall$/, rules)))).toEqual([]);
  });

  it("does not blame a port's rule after a rule for the whole network, or a full root that is read-only", async () => {
    const rules = ["-A INPUT -s 10.77.0.0/24 -j ACCEPT", "-A INPUT -p tcp -m tcp --dport 10250 -j DROP"];
    const full = changed(
      changed(HEALTHY, /^mounts$/, ["image / erofs ro 0 0", "/dev/sda /var xfs rw 0 0"]),
      /^blocks$/,
      ["Filesystem", "image 9 9 0 100% /"],
    );
    expect(idsOf(await reportOn(changed(full, /^firewall$/, rules)))).toEqual([]);
  });

  it("passes no link whose request was not sent", async () => {
    const report = await reportOn(changed(changed(HEALTHY, REQUESTS), /^mode$/, ["offline"]));
    expect(report.verdict).toMatch(/^No broken link was found on cp1, but 5 links were not seen to work/);
    expect(statesOf(report)).toMatchObject({ certificates: "working", etcd: "not-checked", endpoint: "not-checked" });
  });

  it("does not take an alarm from an old line of the log when it sends no request", async () => {
    const line = `${new Date(NOW - 180_000).toISOString()} stderr F {"level":"warn","ts":"${new Date(NOW - 180_000).toISOString()}","caller":"etcdserver/a.go:1","msg":"alarm raised","alarm":"NOSPACE"}`;
    const offline = changed(changed(HEALTHY, REQUESTS), /^log .*\/etcd\//, [line]);
    expect(idsOf(await reportOn(line))).toEqual(["nospace"]);
    expect(idsOf(await reportOn(offline))).toEqual([]);
  });

  it("checks only the host and the unit of K3s, and prints no command of kubeadm", async () => {
    const bare = changed(HEALTHY, /^(?:unit|file|pem|log|manifests|paths)\b/);
    const unit = (state: string): string => added(bare, "unit k3s", `ActiveState=${state}`, "UnitFileState=enabled");
    expect(Object.values(statesOf(await reportOn(unit("active"))))).toEqual([
      "working",
      ...Array<string>(8).fill("not-checked"),
    ]);
    const text = diagnosisText(await reportOn(unit("failed")));
    expect([text.includes("k3s.service"), text.includes("kubeadm")]).toEqual([true, false]);
    const microk8s = added(bare, "paths", "/var/snap/microk8s|directory|1|1|755");
    expect(diagnosisText(await reportOn(microk8s))).toContain("MicroK8s is not supported");
  });
});

describe("collected files", () => {
  it("gives the same verdict after a banner, CRLF, UTF-16 and gzip", async () => {
    const directory = mkdtempSync(join(tmpdir(), "collected-"));
    onTestFinished(() => rmSync(directory, { recursive: true }));
    const text = observed["apiserver-unknown-flag.broken"]!;
    const forms = [
      `Welcome\n${text}`,
      text.replaceAll("\n", "\r\n"),
      Buffer.from(`\uFEFF${text}`, "utf16le"),
      gzipSync(text),
    ];
    for (const form of forms) {
      writeFileSync(join(directory, "host.txt"), form);
      expect((await diagnose([{ path: directory }])).verdict).toBe((await reportOn(text)).verdict);
    }
  });

  it.each([
    ["cut off", HEALTHY.slice(0, -100), /cut off/],
    ["the script itself", observationScript(false), /is the script that observes/],
    ["from a later release", HEALTHY.replace("format 1", "format 2"), /format 2. Upgrade/],
    ["not collected as root", HEALTHY.replace("@ user\n|0", "@ user\n|1000"), /not collected as root/],
  ])("refuses a file that is %s", (_, text, message) => expect(reportOn(text)).rejects.toThrow(message));

  it("gives a report or a clear refusal for any damaged file", async () => {
    const texts = Object.values(observed).map((text) => text.split("\n"));
    const damage = fc.array(
      fc.tuple(fc.nat(), fc.nat(80), fc.constantFrom("", "|", "[", ":", " ", "://", "\\", "(", "-1")),
      { minLength: 100, maxLength: 300 },
    );
    const property = fc.asyncProperty(fc.nat(texts.length - 1), damage, async (which, changes) => {
      const lines = [...texts[which]!];
      for (const [at, column, text] of changes) {
        const line = 20 + ((at * 7919) % (lines.length - 30));
        lines[line] = lines[line]!.slice(0, column) + text;
      }
      await reportOn(lines.join("\n")).then(diagnosisText, (error: unknown) =>
        expect(error).toBeInstanceOf(BackupError),
      );
    });
    await fc.assert(property, { numRuns: 15, endOnFailure: true });
  });

  it("uses only the newest file of a host", async () => {
    const { verdict, notes } = await reportOn(HEALTHY, observed["kubelet-removed-flag.broken"]!);
    expect([verdict, notes]).toEqual([
      expect.stringMatching(/^Healthy/),
      ["Only the newest observations of cp1 were used."],
    ]);
  });

  it("takes no command from a file", async () => {
    const text = observed["etcd-database-corrupt.broken"]!.replace(
      '"dataAtRisk"',
      '"fix":[{"text":"x","command":"rm -r /"}],$&',
    );
    expect(text).toContain("rm -r /");
    const report = await reportOn(text);
    expect([report.causes[0]!.id, JSON.stringify(report).includes("rm -r /")]).toEqual(["database-corrupt", false]);
  });

  it("finds two owners of the virtual IP, unless the address has moved between the observations", async () => {
    const since = (seconds: number): string =>
      changed(renamed("cp2"), /^journal keepalived/, [
        `${new Date(NOW + seconds * 1000).toISOString()} cp2 Keepalived_vrrp[1]: (a) Entering MASTER STATE`,
      ]);
    expect((await reportOn(HEALTHY, since(-60))).verdict).toContain("Both cp1 and cp2 have the virtual IP");
    expect(idsOf(await reportOn(HEALTHY, since(60)))).toEqual([]);
  });

  it("finds the host whose etcd belongs to another cluster", async () => {
    const other = renamed("cp3").replaceAll(/"cluster_id":"\d+"/g, '"cluster_id":"7"');
    const { causes, chains } = await reportOn(HEALTHY, renamed("cp2"), other);
    expect([chains!.length, causes[0]]).toMatchObject([3, { id: "cluster-id-mismatch", host: "cp3" }]);
  });
});

it("documents every cause of a link", () => {
  const read = (path: string): string => readFileSync(new URL(`../../${path}`, import.meta.url), "utf8");
  const pages = read("docs/reference/examining-a-host.md") + read("docs/reference/repairing-a-cluster.md");
  const sources = globSync("../../core/recovery/diagnosis/chain/**/*.ts", { cwd: import.meta.dirname });
  const ids = sources.flatMap(
    (path) => readFileSync(join(import.meta.dirname, path), "utf8").match(/(?<=\bid: ")[a-z-]+/g) ?? [],
  );
  expect(ids.length).toBeGreaterThan(40);
  expect(ids.filter((id) => !pages.includes(`\`${id}\``))).toEqual([]);
});
