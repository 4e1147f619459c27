/** Real hosts with the layout of On call, and one incident on them: its cause, its observation and its repair. */
import { existsSync, readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { expect, vi } from "vitest";
import { quote } from "../../core/base/text/shell-quote.ts";
import type { Incident, Layout } from "../../core/drills/format/incidents/incident.ts";
import { HAPROXY_CONFIG, haproxyConfig, keepalivedConfig } from "../../core/hosts/apiserver/load-balancer.ts";
import { clueLines, logsWithClue } from "../incidents/clue.ts";
import { type Cluster, type Observation, RESOURCES } from "../incidents/cluster.ts";
import type { DiagnosedCluster } from "../incidents/diagnosed.ts";
import { plainWords, withLabNames } from "../incidents/plain-words.ts";
import { awaitConsequences, isHealthy, settledState, type State } from "../incidents/state.ts";
import { buildCliArchive, cliArchiveIn } from "../installers/cli-archive.ts";
import { HOSTS, type Layout as HostsLayout, type RealHosts } from "./real-hosts.ts";

const ENDPOINT = { host: "10.77.0.100", port: 8443 };
const SYMPTOM = { timeout: 90_000, interval: 1500 };
const COMMAND_S = 15;
const SCRIPT_S = 240;

const balancerScript = (rank: number): string => `
printf %s ${quote(haproxyConfig(ENDPOINT, HOSTS))} > ${HAPROXY_CONFIG}
printf %s ${quote(keepalivedConfig(ENDPOINT, rank))} > /etc/keepalived/keepalived.conf
systemctl unmask haproxy
systemctl enable haproxy keepalived
systemctl restart haproxy keepalived
`;

const hasEveryPod = ({ containers }: State): boolean => !Object.values(containers).join().includes("absent");

export const ON_CALL_HOSTS: HostsLayout = {
  controlPlanes: HOSTS,
  workers: ["w1", "w2"],
  endpoint: `${ENDPOINT.host}:${ENDPOINT.port}`,
  beforeInit: Object.fromEntries(HOSTS.map((host, rank) => [host, balancerScript(rank)])),
};

export function layoutOfHosts(hosts: RealHosts): Layout {
  const { controlPlanes, workers = [] } = hosts.layout;
  return {
    kind: hosts.layout.endpoint === ON_CALL_HOSTS.endpoint ? "virtual-ip" : "load-balancer",
    controlPlanes,
    workers,
    addresses: Object.fromEntries([...controlPlanes, ...workers].map((host) => [host, hosts.address(host)])),
    virtualIp: ENDPOINT.host,
  };
}

export class IncidentHosts implements DiagnosedCluster {
  readonly layout: Layout;

  constructor(private readonly hosts: RealHosts) {
    this.layout = layoutOfHosts(hosts);
  }

  readonly run: Cluster["run"] = async (host, command) => {
    const { status, stdout, stderr } = await this.hosts.attempt(host, `timeout ${COMMAND_S} bash -c ${quote(command)}`);
    return { status, out: stdout, err: stderr };
  };

  /** Gives a new cluster the tools and the application of a lab, and keeps a copy of its disks. */
  async prepare(): Promise<void> {
    const { hosts, layout } = this;
    if (existsSync(join(hosts.directory, "saved"))) return;
    const pause = "$(ctr -n k8s.io images ls -q | grep /pause:)";
    for (const host of Object.keys(layout.addresses))
      await hosts.run(host, `ctr -n k8s.io images tag ${pause} docker.io/library/nginx:1.27`);
    for (const host of HOSTS)
      await hosts.run(host, "cp /proc/$(pgrep -x etcd)/root/usr/local/bin/etcd?tl /usr/local/bin");
    await hosts.run("cp1", `set -e\n${readFileSync(join(RESOURCES, "drills/on-call/setup.sh"), "utf8")}`);
    // An API server with open watches uses all 30 seconds. The line is last, so the manifest's line numbers stay.
    const shortGrace = "sed -i 's/^status: {}/  terminationGracePeriodSeconds: 2\\n&/'";
    for (const host of HOSTS) await hosts.run(host, `${shortGrace} /etc/kubernetes/manifests/kube-apiserver.yaml`);
    await hosts.disks("save");
  }

  /** Returns to the saved disks if an earlier incident has left damage. Empties the journals, and resets back-offs. */
  async reset(): Promise<void> {
    const { hosts, layout } = this;
    await this.restoreIfBroken();
    const restart = "journalctl -q --rotate --vacuum-time=1s; systemctl reset-failed; systemctl restart kubelet";
    const wait = "until curl -sf http://127.0.0.1:10248/healthz; do sleep 0.5; done; sleep 2";
    await Promise.all(Object.keys(layout.addresses).map((host) => hosts.run(host, `${restart}; ${wait}`)));
  }

  /** @returns whether it had to return to the saved disks */
  async restoreIfBroken(): Promise<boolean> {
    const isBroken = !(await this.becomesHealthy(60_000));
    if (isBroken) await this.restore();
    return isBroken;
  }

  /** Installs the command-line archive on every host. INSTALLERS can name a directory that has it. */
  async installArchive(): Promise<void> {
    const { hosts, layout } = this;
    const made = process.env["INSTALLERS"];
    const archive =
      made === undefined ? buildCliArchive(join(hosts.workstationHome, "archive")) : cliArchiveIn(resolve(made));
    const install =
      "rm -rf /opt/quorum-lab-cli && tar -xz -C /opt && ln -sf /opt/quorum-lab-cli/bin/quorum-lab /usr/local/bin";
    for (const host of Object.keys(layout.addresses))
      await hosts.run("workstation", `ssh ${host} ${quote(install)} < ${archive}`);
  }

  async restore(): Promise<void> {
    await this.hosts.disks("restore");
    expect(await this.becomesHealthy(300_000), "the restored cluster is healthy").toBe(true);
  }

  inflict({ host, breakScript }: Incident): Promise<string> {
    return this.script(host, `set -e\n${breakScript}`);
  }

  /** Causes the incident, and waits for its clue and its alert. */
  async observe(incident: Incident, logDirectory?: string): Promise<Observation> {
    const { host, clue, alert, resolved, fingerprint } = incident;
    expect(await this.fires(incident), `${alert.name} fires on a healthy cluster`).toBe(false);
    const earlier = await clueLines(this, incident);
    await this.inflict(incident);
    const line = await vi
      .waitUntil(async () => (await clueLines(this, incident)).find((one) => !earlier.includes(one)), SYMPTOM)
      .catch(() => undefined);
    await awaitConsequences();
    // A kubelet starts a changed pod only after its request to delete the mirror pod has timed out.
    await settledState(this, { steadyMs: 0, limitMs: 50_000, accepts: hasEveryPod });
    const { state, isSettled } = await settledState(this, { steadyMs: 12_000, limitMs: 90_000 });
    const logs = await logsWithClue(this, incident, logDirectory);
    const seen = JSON.stringify(state, null, 1);
    expect(line, `the clue appears: ${clue.text}\n${seen}`).toBeDefined();
    expect(isSettled, `the state is steady: ${seen}`).toBe(true);
    await vi.waitFor(async () => expect(await this.fires(incident), `${alert.name} fires\n${seen}`).toBe(true), 30_000);
    if (resolved !== "") expect((await this.run(host, resolved)).status, `${resolved} before the repair`).not.toBe(0);
    const named = (text: string): string => withLabNames(this.layout, text);
    const place = { host: named(clue.host), command: named(clue.commands.at(-1)!) };
    return { fingerprint, ...state, clue: { ...place, line: plainWords(this.layout, line!), logs } };
  }

  /** Repairs the incident, and confirms that the cluster has recovered. */
  async repair(incident: Incident): Promise<void> {
    const { host, resolved, alert } = incident;
    await this.script(host, incident.repairScript);
    const { state, isSettled } = await settledState(this, { steadyMs: 0, limitMs: 120_000, accepts: isHealthy });
    expect(isSettled, `the cluster recovers: ${JSON.stringify(state, null, 1)}`).toBe(true);
    await vi.waitFor(async () => {
      expect(await this.fires(incident), `${alert.name} fires after the repair`).toBe(false);
      if (resolved !== "") expect(await this.run(host, resolved), resolved).toMatchObject({ status: 0 });
    }, SYMPTOM);
  }

  private async becomesHealthy(limitMs: number): Promise<boolean> {
    return (await settledState(this, { steadyMs: 0, limitMs, accepts: isHealthy })).isSettled;
  }

  private async fires({ other, alert }: Incident): Promise<boolean> {
    return (await this.run(other, alert.fires)).status === 0;
  }

  script(host: string, script: string): Promise<string> {
    return this.hosts.run(host, `timeout ${SCRIPT_S} bash -c ${quote(script)}`);
  }
}
