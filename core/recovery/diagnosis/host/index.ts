/** Finds the logs and the data directory of this host's etcd, and adds them to the inputs. */
import type { HostReport } from "../../../contract/diagnosis/report.ts";
import { BackupError, type Task } from "../../etcd-files/index.ts";
import { argument } from "../../findings/index.ts";
import { LOCATIONS, MANIFESTS, POD_LOGS } from "../../procedures/index.ts";
import type { DiagnosisInput, Inputs } from "../inputs.ts";
import { ConfiguredEtcd } from "./configured.ts";
import type { Host } from "./host.ts";
import type { Installation } from "./installation.ts";
import { findProcesses } from "./processes.ts";

const DEFAULT_DATA = LOCATIONS.systemd.data;
const NOT_FOUND = `found no etcd on this host, and no kubelet. It looked for a static pod (${MANIFESTS}, ${POD_LOGS}), the unit etcd.service, K3s, RKE2, k0s, a process named etcd, and ${DEFAULT_DATA}.`;
const NAME_THEM =
  "Run it on a host of the cluster, or name logs or data directories. For a piped log, run `quorum-lab diagnose -`.";
const NEEDS_ROOT = "Run it as root, for example with sudo.";

export interface ReadHost {
  readonly installation: Installation;
  readonly report: HostReport;
}

/** @throws BackupError if nothing was read; or the signal's reason */
export async function readHost(host: Host, inputs: Inputs, task: Task): Promise<ReadHost> {
  const { installations, notRead: others } = await findInstallations(host, task);
  const [installation] = installations;
  const reader = new Reader(host, inputs, task);
  if (installation !== undefined) await reader.add(installation);
  const notRead = [...reader.notRead, ...others, ...deniedPaths(host)];
  if (installation === undefined || inputs.logs.length + inputs.members.length === 0) {
    const finding = installation ? `found etcd from ${installation.from}, but no log or data of it.` : NOT_FOUND;
    const all = [host.denied.size > 0 ? "cannot read etcd's logs or data on this host." : finding, ...notRead];
    const next = host.denied.size > 0 ? [] : [installation?.note ?? [], NAME_THEM].flat();
    throw new BackupError("not-found", [...all, ...next].join(" "));
  }
  if (installation.note !== undefined) inputs.notes.push(installation.note);
  return { installation, report: { from: installation.from, read: reader.read, notRead } };
}

/**
 * A host can have several, such as a package that was installed for its etcdctl. Their logs and files must not be mixed.
 * @returns the most likely one first, and a sentence about each of the others
 */
async function findInstallations(
  host: Host,
  task: Task,
): Promise<{ installations: Installation[]; notRead: string[] }> {
  const configured = new ConfiguredEtcd(host, task);
  const [ofKubernetes, ofSystemd] = [await configured.ofKubernetes(), await configured.ofSystemd()];
  const known = [...ofKubernetes, ...ofSystemd].map(({ data }) => data);
  const { inUse, found, elsewhere } = findProcesses(host, known);
  const all = [...ofKubernetes, ...found, ...ofSystemd];
  // Root may be needed to see the data.
  const hasData = ({ data }: Installation): boolean => host.has(`${data}/member`) || host.denied.has(`${data}/member`);
  // The first that applies decides. A static pod counts even without data, or while a stray etcd has its port.
  const signs: readonly ((one: Installation) => boolean)[] = [
    (one) => one.isActive && ofKubernetes.includes(one) && (hasData(one) || one.platform === "kubeadm"),
    (one) => found.includes(one) || (one.isActive && inUse.includes(one.data)),
    hasData,
    (one) => one.isActive,
    () => true,
  ];
  const rank = (one: Installation): number => signs.findIndex((applies) => applies(one));
  const installations = (all.length > 0 ? all : inDefaultDirectory(host).filter(hasData)).sort(
    (a, b) => rank(a) - rank(b),
  );
  const others = installations.filter((one) => one.data !== installations[0]!.data && hasData(one));
  return {
    installations,
    notRead: [
      ...others.map(
        ({ data, from }) => `${data} belongs to another etcd, found from ${from}. To diagnose it, name it.`,
      ),
      ...elsewhere.map(
        ({ pid, data }) =>
          `The etcd of process ${pid} runs in a container, where its data is in ${data}. To diagnose it, name its volume and its log.`,
      ),
    ],
  };
}

/** Packages use a directory in it, such as `default`. */
function inDefaultDirectory(host: Host): Installation[] {
  const directories = host.has(`${DEFAULT_DATA}/member`) ? [DEFAULT_DATA] : host.list(DEFAULT_DATA);
  return directories.map((data) => ({ from: `the directory ${data}`, isActive: false, data, logs: [] }));
}

function deniedPaths({ denied }: Host): string[] {
  const all = [...denied];
  const tops = all.filter((path) => !all.some((other) => path.startsWith(`${other}/`)));
  const shown = tops.length > 3 ? [...tops.slice(0, 3), "and more"] : tops;
  return all.length === 0 ? [] : [`Permission denied: ${shown.join(", ")}. ${NEEDS_ROOT}`];
}

class Reader {
  readonly read: string[] = [];
  readonly notRead: string[] = [];

  constructor(
    private readonly host: Host,
    private readonly inputs: Inputs,
    private readonly task: Task,
  ) {}

  async add({ data, wal, logs, unit }: Installation): Promise<void> {
    const { host } = this;
    for (const log of logs) await this.path(log);
    if (unit !== undefined) await this.journal(unit);
    else if (logs.length === 0 && host.denied.size === 0)
      this.notRead.push(`No log was found. Pipe it into \`quorum-lab diagnose - ${argument(data)}\`.`);
    // Not the whole data directory, in which people keep backups and old copies.
    const member = `${data}/member`;
    if (host.list(member).length > 0) {
      await this.path(member);
      if (wal !== undefined && host.list(wal).length > 0) await this.path(wal);
    } else if (!host.denied.has(member))
      this.notRead.push(
        `${member} is missing or empty. If this member has run before, check that its volume is mounted.`,
      );
  }

  private async journal(unit: string): Promise<void> {
    const name = `journalctl -u ${unit}`;
    const journal = await this.host.journal(unit, this.task.signal);
    const advice = process.getuid?.() === 0 || this.host.denied.size > 0 ? "" : ` ${NEEDS_ROOT}`;
    if ("text" in journal) await this.input({ name, text: journal.text });
    else this.notRead.push(`${name}: ${journal.problem}.${advice}`);
  }

  private path(name: string): Promise<void> {
    return this.input({ name, path: this.host.real(name) });
  }

  /** The kubelet removes logs at any time, and one unreadable input does not spoil the others. */
  private async input(input: DiagnosisInput & { readonly name: string }): Promise<void> {
    try {
      await this.inputs.add(input);
      this.read.push(input.name);
    } catch (error) {
      if (!(error instanceof BackupError)) throw error;
      this.notRead.push(error.message.replace(/\.?$/, "."));
    }
  }
}
