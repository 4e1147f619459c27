/** A real etcd cluster on test hosts: what a test does to it, and observes of it, without the runbook. */
import { join } from "node:path";
import { vi } from "vitest";
import { parse } from "yaml";
import { realKubectl } from "../../kube/real-kubectl.ts";
import { run } from "../../peers/harness/run.ts";
import { QUORUM_LAB } from "../../shell/quorum-lab.ts";
import { COMPONENTS, ipv4, ipv6, MANIFESTS, unit, UNITS } from "./host-files.ts";
import type { Layout, TestMember } from "./layouts.ts";
import { WORKSTATION } from "./markdown-steps.ts";
import { HOME, TestHosts } from "./test-hosts.ts";

export const PATIENCE = { timeout: 300_000, interval: 300 };
/** The stand-in creates it when a real kubelet would block: etcd's manifest went while the API server ran. */
export const KUBELET_BLOCKED = "/var/run/kubelet-blocked";

export interface Listed {
  readonly ID: string;
  readonly name: string;
  readonly peerURLs: string[];
  readonly isLearner?: boolean;
}

export class TestCluster {
  readonly hosts: TestHosts;
  readonly voters: readonly TestMember[];

  /** Every data directory is a mount point. */
  constructor(readonly layout: Layout) {
    const { members, otherHosts = [] } = layout;
    this.voters = members.filter(({ isLearner }) => isLearner !== true);
    this.hosts = new TestHosts([
      ...[...members.map(({ host }) => host), ...otherHosts].map((name, index) => ({
        name,
        addresses: [`${ipv4(index)}/24`, `${ipv6(index)}/64`],
        mounts: index < members.length ? [`'${members[index]!.dataDir}'`] : [],
      })),
      { name: WORKSTATION, addresses: ["10.20.0.100/24"], mounts: [] },
    ]);
  }

  async start(): Promise<void> {
    const { layout, hosts } = this;
    const real = async (): Promise<Record<string, string>> => ({
      "kube-apiserver": `${layout.kubernetes!}/kube-apiserver`,
      kubectl: (await run("bash", ["-c", 'command -v "$0"', realKubectl.program])).stdout.trim(),
      "quorum-lab": QUORUM_LAB,
    });
    const programs = layout.hasRealKubernetes === true ? await real() : { kubectl: "/bin/true" };
    await hosts.start(layout.etcd, {
      ...programs,
      ...(layout.kubernetes && { kubeadm: `${layout.kubernetes}/kubeadm` }),
    });
    await layout.install(this);
    await this.etcdctl(0, "put before backup");
    // A new cluster has the version 3.0 for its first seconds, and a snapshot would say so.
    const { host, clientUrl, tls } = layout.members[0]!;
    const files = tls === null ? "" : `--cacert ${tls.ca} --cert ${tls.cert} --key ${tls.key}`;
    await this.until(host, `curl -sg ${files} '${clientUrl}/version' | grep 'cluster":"3\\.[4-9]'`);
  }

  async startUnit(host: string, name: string, text: string): Promise<void> {
    this.hosts.write(host, `${UNITS}/${name}.service`, text);
    await this.hosts.run(host, `systemctl daemon-reload && systemctl enable ${name} && systemctl start ${name}`);
  }

  async startKubelet(host: string): Promise<void> {
    const links = COMPONENTS.map((name) => `ln -sf /bin/sleep /var/idle/${name}`);
    await this.hosts.run(host, [`mkdir -p /var/idle ${MANIFESTS}`, ...links].join(" && "));
    await this.startUnit(host, "kubelet", unit(["kubelet"]));
    await this.until(host, `[ "$(ls /var/run/pod-*.pid | wc -l)" = "$(ls ${MANIFESTS} | wc -l)" ]`);
  }

  /** What a kubelet would publish for a static pod. */
  mirrorPod(host: string, name: string): object {
    const pod = parse(this.hosts.read(host, `${MANIFESTS}/${name}.yaml`)) as { spec: object };
    const annotations = { "kubernetes.io/config.mirror": "hash" };
    const metadata = { name: `${name}-${host}`, namespace: "kube-system", annotations };
    return { ...pod, metadata, spec: { ...pod.spec, nodeName: host } };
  }

  /** Repeats the commands until they succeed. */
  until(host: string, commands: string): Promise<string> {
    return vi.waitFor(() => this.hosts.run(host, commands), PATIENCE);
  }

  /** It ignores the variables that the runbook has exported. */
  etcdctlLine({ clientUrl, tls }: TestMember): string {
    const files = tls === null ? "" : `--cacert ${tls.ca} --cert ${tls.cert} --key ${tls.key}`;
    const user = this.layout.password === undefined ? "" : `--user 'root:${this.layout.password}'`;
    return `env -i "PATH=$PATH" etcdctl --endpoints '${clientUrl}' ${files} ${user}`;
  }

  /** Tries until the member answers. */
  etcdctl(index: number, args: string): Promise<string> {
    const member = this.layout.members[index]!;
    return this.until(member.host, `${this.etcdctlLine(member)} ${args}`);
  }

  async value(index: number, key: string): Promise<string> {
    return (await this.etcdctl(index, `get ${key} --print-value-only`)).trim();
  }

  /** The IDs are strings, because JSON's numbers would round them. */
  async memberList(index: number): Promise<Listed[]> {
    const json = (await this.etcdctl(index, "member list -w json")).replace(/"ID":(\d+)/g, '"ID":"$1"');
    return (JSON.parse(json) as { members: Listed[] }).members;
  }

  /** Saves a snapshot on the workstation. @returns where this process finds it */
  async backUp(name: string): Promise<string> {
    await this.etcdctl(0, `snapshot save ${HOME}/taken.db`);
    const [from, to] = [this.hosts.path(this.voters[0]!.host, HOME), this.hosts.path(WORKSTATION, `${HOME}/${name}`)];
    await run("cp", [join(from, "taken.db"), to]);
    return to;
  }

  /** Stops a member as its operator would, until `startMember`. */
  async stopMember(index: number): Promise<void> {
    const { unit: name, settingsFile } = this.layout;
    const { host } = this.layout.members[index]!;
    if (name !== undefined) await this.hosts.run(host, `systemctl stop ${name}`);
    else
      await this.until(
        host,
        `{ mv ${settingsFile} ${HOME}/held.yaml; [ ! -e /var/run/pods/etcd ] && ! pgrep -x etcd && rm -f ${KUBELET_BLOCKED}; } 2> /dev/null`,
      );
  }

  async startMember(index: number): Promise<void> {
    const { unit: name, settingsFile } = this.layout;
    const command = name === undefined ? `mv ${HOME}/held.yaml ${settingsFile}` : `systemctl start ${name}`;
    await this.hosts.run(this.layout.members[index]!.host, command);
  }

  /** Runs commands while the member is stopped, and starts it again. `$data` is its data directory. */
  async whileStopped(index: number, commands: string): Promise<void> {
    const { host, dataDir } = this.layout.members[index]!;
    await this.stopMember(index);
    await this.hosts.run(host, `data='${dataDir}' && ${commands}`);
    await this.startMember(index);
  }

  /** The member keeps crashing. `repair` undoes it. */
  corrupt(index: number): Promise<void> {
    return this.whileStopped(index, 'cp -p "$data/member/snap/db" intact.db && seq 10000 > "$data/member/snap/db"');
  }

  repair(index: number): Promise<void> {
    return this.whileStopped(index, 'cat intact.db > "$data/member/snap/db"');
  }

  /** The member starts again without data. */
  wipe(index: number): Promise<void> {
    const { walDir } = this.layout.members[index]!;
    return this.whileStopped(index, `rm -r "$data/member" ${walDir && `'${walDir}'`}`);
  }

  /** Every etcd process with its start time, and the identity of every database and settings file. */
  async fingerprint(): Promise<string[]> {
    const { members, settingsFile } = this.layout;
    const of = ({ host, dataDir }: TestMember): Promise<string> =>
      this.hosts.run(
        host,
        `pgrep -a '^(etcd|kube-)'; stat -c '%n %i' '${dataDir}'/member* /var/lib/etcd*/member/snap/db; cksum ${settingsFile}; true`,
      );
    return Promise.all(members.map(of));
  }
}
