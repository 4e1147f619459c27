/** The report on hosts that were observed: their chains, and their broken links in order. */
import { CHAIN, type ChainReport, LINK_TITLES } from "../../../contract/diagnosis/chain.ts";
import type { Cause, DiagnosisReport } from "../../../contract/diagnosis/report.ts";
import { plural } from "../../../base/text/numbers.ts";
import { evidenceStep } from "../../procedures/index.ts";
import { KEEP_DATA } from "../advice/common.ts";
import { Inputs } from "../inputs.ts";
import { type Options, reportOf } from "../report.ts";
import { compareHosts } from "./compare.ts";
import { ExaminedHost, type Finding } from "./model/examined-host.ts";
import { HostFacts, wholeWord } from "./model/host-facts.ts";
import type { Transcript } from "./observe/transcript.ts";
import { storedFindings, withAges } from "./stored-findings.ts";
import { chainOf, walk } from "./walk.ts";

const NO_RESET =
  "Do not run `kubeadm reset`, delete etcd's data or restore a snapshot: that loses data, and fixes nothing.";

export interface Observed {
  readonly transcript: Transcript;
  /** on the host itself: the report on etcd's whole log and its data directory */
  readonly ofEtcd?: DiagnosisReport | undefined;
}

/** @param others the report on the logs and data directories that were given too */
export async function chainReport(
  observed: readonly Observed[],
  options: Options,
  others?: DiagnosisReport,
): Promise<DiagnosisReport> {
  const hosts = observed.map(({ transcript }) => new ExaminedHost(new HostFacts(transcript)));
  const reports: DiagnosisReport[] = [];
  for (const [at, host] of hosts.entries()) {
    reports.push(observed[at]!.ofEtcd ?? (await reportOnLogs(host, options)));
    host.loggedCauses = reports[at]!.causes;
  }
  const outcomes = hosts.map(walk);
  compareHosts(hosts);
  const chains = hosts.map((host, at) => chainOf(host, outcomes[at]!));
  const rank = ({ link, isElsewhere }: Finding): number => CHAIN.indexOf(link) + (isElsewhere ? CHAIN.length : 0);
  // What a host sees of another host's fault adds nothing to that host's own observations.
  const broken = hosts.filter(({ findings }) => findings.some(({ isElsewhere }) => !isElsewhere));
  const isEcho = (host: ExaminedHost, { isElsewhere, summary }: Finding): boolean =>
    isElsewhere === true && broken.some((other) => other !== host && wholeWord(other.facts.name).test(summary));
  const found = hosts
    .flatMap((host) => host.findings.map((finding) => ({ host, finding })))
    .filter(({ host, finding }) => !isEcho(host, finding))
    .sort((a, b) => rank(a.finding) - rank(b.finding));
  const causes = [...found.map(({ host, finding }) => causeOf(host, finding)), ...(others?.causes ?? [])];
  const all = [...reports, ...(others ? [others] : [])];
  const id = options.platform ?? hosts[0]!.platform;
  const [first] = reports;
  const platform =
    first?.platform?.id === id && first?.host
      ? first?.platform
      : id && { id, from: options.platform ? "" : `the host ${hosts[0]!.facts.name}` };
  const isInside = causes.length === 0 && hosts[0]!.distribution !== undefined;
  return {
    verdict: verdictOf(chains, causes[0]),
    chains,
    causes,
    symptoms: all.flatMap(({ symptoms }, at) => (hosts[at] === undefined || hosts[at].distribution ? symptoms : [])),
    ...(platform && { platform }),
    ...(first?.host && { host: first.host }),
    ...(isInside && { next: evidenceStep("members", id) }),
    logs: all.flatMap(({ logs }, at) =>
      hosts[at] === undefined || found.some((one) => one.host === hosts[at] && one.finding.advice) ? logs : [],
    ),
    directories: all.flatMap(({ directories }) => directories),
    ...(others?.comparison && { comparison: others.comparison }),
    notes: [],
  };
}

/** The rules for etcd's logs, on the lines that were observed. */
async function reportOnLogs(host: ExaminedHost, options: Options): Promise<DiagnosisReport> {
  const { facts, distribution } = host;
  const { seen } = facts;
  const unit = distribution?.unit.name ?? host.get("etcd")?.unit?.name;
  const sections = [
    ...seen.all("log").filter(({ title }) => distribution !== undefined || title[1]?.includes("/etcd/")),
    ...(unit === undefined ? [] : seen.all("journal", unit)),
  ];
  const platform = options.platform ?? host.platform;
  const inputs = new Inputs(options);
  try {
    for (const {
      title: [kind, name = ""],
      lines,
    } of sections)
      if (lines.length > 0)
        await inputs.add({ name: kind === "log" ? name : `journalctl -u ${name}`, text: lines.join("\n") });
    const data = host.get("etcd")?.pathOf("data-dir");
    const report = await reportOf(
      inputs,
      { ...options, platform },
      data === undefined ? undefined : { from: "", isActive: true, data, logs: [] },
    );
    const situation = {
      platform,
      name: host.get("etcd")?.setting("name"),
      dataDirectory: data,
      kubernetes: host.isKubeadm || undefined,
    };
    // The lines are only the end of each log, so their numbers would mislead.
    const causes = withAges(report, facts).causes.map((cause) => ({
      ...cause,
      evidence: cause.evidence.map(({ line: _, ...rest }) => rest),
    }));
    return { ...report, causes, ...storedFindings(seen, causes, situation) };
  } finally {
    inputs.close();
  }
}

function causeOf(host: ExaminedHost, { link, id, summary, place, evidence, fix, advice }: Finding): Cause {
  const harmless = {
    members: [],
    dataAtRisk: "unknown",
    risk: "This problem does not damage stored data.",
    harmless: true,
    avoid: host.get("etcd") === undefined ? [] : [host.isKubeadm ? NO_RESET : KEEP_DATA],
    drill: host.isKubeadm ? "on-call" : "",
  } as const;
  return { id, summary, evidence, ...(advice ?? harmless), fix, link, host: host.facts.name, ...(place && { place }) };
}

function verdictOf(chains: readonly ChainReport[], first: Cause | undefined): string {
  if (first !== undefined)
    return first.link === undefined ? first.summary : `${first.host!}, ${LINK_TITLES[first.link]}: ${first.summary}`;
  const names = new Intl.ListFormat("en").format(chains.map(({ host }) => host));
  const unseen = chains.flatMap(({ links }) => links).filter(({ state }) => state !== "working").length;
  const warnings = chains.flatMap((chain) => chain.warnings).length;
  const state =
    unseen === 0
      ? `Healthy: every link works on ${names}.`
      : `No broken link was found on ${names}, but ${plural(unseen, "link was", "links were")} not seen to work.`;
  return warnings === 0 ? state : `${state} See ${plural(warnings, "warning")}.`;
}
