/** Finds out why a control plane is down: on a host, or from its collected observations, logs and data directories. */
import { runHostScript } from "../../base/platform/host-process/host-script.ts";
import { rootIn } from "../../base/platform/confinement/server-process.ts";
import type { DiagnosisReport } from "../../contract/diagnosis/report.ts";
import { BackupError } from "../etcd-files/index.ts";
import { chainReport } from "./chain/index.ts";
import { ExaminedHost } from "./chain/model/examined-host.ts";
import { HostFacts } from "./chain/model/host-facts.ts";
import { observationScript } from "./chain/observe/script.ts";
import { Transcript } from "./chain/observe/transcript.ts";
import { withAges, withFindings } from "./chain/stored-findings.ts";
import { type DiagnosisInput, Inputs } from "./inputs.ts";
import { type Options, reportOf, reportOnOwnEtcd } from "./report.ts";

const NEEDS_ROOT =
  "cannot read the settings and logs of this host's control plane. Run it as root, for example with sudo.";

/** @throws BackupError if an input cannot be opened or none is of use; or the signal's reason */
export async function diagnose(given: readonly DiagnosisInput[], options: Options = {}): Promise<DiagnosisReport> {
  const inputs = new Inputs(options);
  try {
    for (const input of given) await inputs.add(input);
    const { logs, members, transcripts, notes } = inputs;
    if (logs.length + members.length + transcripts.length === 0) throw new BackupError("unsupported", notes.join(" "));
    if (transcripts.length === 0) return await reportOf(inputs, options);
    for (const transcript of transcripts)
      requireRoot(
        new ExaminedHost(new HostFacts(transcript)),
        "these observations were not collected as root. Collect them again, as in `ssh HOST sudo sh`.",
      );
    const { newest, ignored } = newestOfEachHost(transcripts);
    const others = logs.length + members.length > 0 ? await reportOf(inputs, options) : undefined;
    const report = await chainReport(
      newest.map((transcript) => ({ transcript })),
      options,
      others,
    );
    return { ...report, notes: [...ignored, ...(others?.notes ?? notes)] };
  } finally {
    inputs.close();
  }
}

/** An earlier file can show a fault that has been repaired since. */
function newestOfEachHost(all: readonly Transcript[]): { newest: Transcript[]; ignored: string[] } {
  const byHost = [...Map.groupBy(all, (one) => one.text("hostname"))];
  return {
    newest: byHost.map(([, own]) => own.reduce((a, b) => (Number(b.text("time")) >= Number(a.text("time")) ? b : a))),
    ignored: byHost.flatMap(([host, own]) =>
      own.length > 1 ? `Only the newest observations of ${host} were used.` : [],
    ),
  };
}

export interface Examination {
  readonly report: DiagnosisReport;
  /** the text for `diagnose FILE`, without keys, tokens or data */
  readonly collected: string;
}

/** Examines the host of this process. @throws BackupError if it has nothing to examine; or the signal's reason */
export async function diagnoseHost(options: Options & { readonly isOffline: boolean }): Promise<Examination> {
  if (process.platform !== "linux" && rootIn(process.env) === undefined)
    throw new BackupError(
      "unsupported",
      "only a Linux host can be examined. Run it on the cluster's host, or name collected files, logs or data directories.",
    );
  const { stdout } = await runHostScript(observationScript(options.isOffline), options.signal);
  const seen = Transcript.parse(stdout).withRedactedLogs();
  const host = new ExaminedHost(new HostFacts(seen));
  requireRoot(host, NEEDS_ROOT);
  const ofEtcd = await readEtcd(host, options);
  const transcript = ofEtcd === undefined ? seen : withFindings(seen, ofEtcd);
  const report = await chainReport([{ transcript, ofEtcd }], options);
  const own = { from: `the host ${host.facts.name}`, read: [], notRead: [] };
  return { report: { ...report, host: report.host ?? own }, collected: transcript.toString() };
}

/** Files that a user cannot see would look as if they were missing. */
function requireRoot(host: ExaminedHost, message: string): void {
  const hasControlPlane = host.all("kubelet", "etcd", "kube-apiserver").length > 0 || host.distribution !== undefined;
  if (hasControlPlane && host.facts.seen.text("user") !== "0") throw new BackupError("not-found", message);
}

/** Reading a large data directory takes long, and says nothing about a member that works. */
async function readEtcd(host: ExaminedHost, options: Options): Promise<DiagnosisReport | undefined> {
  if (host.get("etcd")?.state === "working") return undefined;
  try {
    return withAges(await reportOnOwnEtcd(options), host.facts);
  } catch (error) {
    const hasLinks =
      host.all("kubelet", "etcd", "kube-apiserver", "haproxy").length > 0 ||
      host.distribution !== undefined ||
      host.facts.has("/var/snap/microk8s");
    if (error instanceof BackupError && hasLinks) return undefined;
    throw error;
  }
}
