/** Rules on the members' etcd versions: skew, and releases with known bugs. */
import { knownBugs, notChecked, type Result } from "../../findings/index.ts";
import type { Cluster } from "../cluster.ts";

const RELEASE = /^3\.(\d+)\.\d+/;

/** The names of the members by version, oldest first. */
function byVersion(cluster: Cluster): [version: string, names: string][] {
  const { answers } = cluster;
  const namesOf = (version: string): string[] =>
    answers.filter(({ status }) => status.version === version).map((answer) => cluster.label(answer));
  return [...new Set(answers.map(({ status }) => status.version))]
    .sort((a, b) => a.localeCompare(b, "en", { numeric: true }))
    .map((one) => [one, namesOf(one).join(", ")]);
}

export function versionSkew(cluster: Cluster): Result {
  const versions = byVersion(cluster);
  const target = cluster.answers.map(({ status }) => status.downgradeTo).find(Boolean);
  if (target !== undefined && versions.length === 1)
    return {
      status: "info",
      message: `A downgrade to ${target} is enabled, and the checked members still run ${versions[0]![0]}.`,
      fix: `Finish the downgrade to ${target}, one member at a time.`,
    };
  if (cluster.answers.length < 2) return notChecked("Version skew", "two members");
  if (versions.length === 1)
    return { status: "passed", message: `${cluster.answers.length} members run etcd ${versions[0]![0]}.` };
  const minors = versions.flatMap(([one]) => RELEASE.exec(one)?.[1] ?? []).map(Number);
  const skew = Math.max(...minors) - Math.min(...minors);
  return {
    status: skew > 1 ? "error" : skew === 1 ? "warning" : "info",
    message: `The members run different ${skew > 0 ? "minor" : "patch"} versions.`,
    evidence: versions.map(([one, names]) => `${one}: ${names}`),
    threshold: "one minor version apart, and only during an upgrade or downgrade (etcd's upgrade guides)",
    fix: `${skewFix(target, minors)}, one member at a time.`,
  };
}

/** Only etcd 3.6 and later report a downgrade. */
function skewFix(target: string | undefined, minors: readonly number[]): string {
  if (target !== undefined) return `Finish the downgrade to ${target}`;
  if (new Set(minors).size <= 1) return "Bring all members to the same release";
  return Math.max(...minors) >= 6 ? "Finish the upgrade" : "Finish the upgrade or downgrade";
}

export function version(cluster: Cluster): Result {
  const results = byVersion(cluster).flatMap(([one, names]) => {
    const release = RELEASE.exec(one)?.[0];
    return release === undefined ? [] : [knownBugs(release, names)];
  });
  // The oldest version is not always the worst: 3.4.40 has no data bug in the table, and 3.5.2 has.
  const having = (wanted: Result["status"]): Result | undefined => results.find(({ status }) => status === wanted);
  return (
    having("warning") ??
    having("info") ??
    having("not-checked") ??
    results[0] ??
    notChecked("Known bugs", "a release of etcd 3")
  );
}
