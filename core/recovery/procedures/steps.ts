/** What the steps of all platforms share. Commands have a placeholder in capitals for what is not known. */
import { quote } from "../../base/text/shell-quote.ts";
import type { FixStep } from "../../contract/diagnosis/report.ts";
import type { MemberFacts } from "./situation.ts";

export const ETCD_GUIDE = "https://etcd.io/docs/v3.6/op-guide";

/** With the time, so that a second attempt does not move files into the directory of the first. */
const OLD = ".old-$(date +%s)";

export const step = (text: string, command = ""): FixStep => ({ text, command });
export const sentences = (...all: readonly string[]): string => all.filter((one) => one !== "").join(" ");
export const onlyIf = (when: string, steps: readonly FixStep[]): FixStep[] => steps.map((one) => ({ ...one, when }));

export const subject = ({ name, id }: MemberFacts): string => name || (id ? `member ${id}` : "the member");
export const voters = (members: readonly MemberFacts[] = []): MemberFacts[] =>
  members.filter(({ isLearner }) => !isLearner);

/** Stops at the first failure without `set -e`, which would close an interactive shell. */
export function chain(...commands: readonly string[]): string {
  return commands.filter((command) => command !== "").join(" &&\n");
}

/** One command on several lines. */
export function continued(...lines: readonly string[]): string {
  return lines.filter((line) => line !== "").join(" \\\n  ");
}

/** @param path a shell word */
export const keepAsOld = (path: string): string => `if [ -e ${path} ]; then mv ${path} ${path}${OLD}; fi`;

/** @param path a shell word */
export const keepCopy = (path: string): string => `cp -a ${path} ${path}${OLD}`;

/** For a procedure that has no checked steps. @param what completes "To ..." */
export const follow = (what: string, page: string): FixStep[] => [step(`To ${what}, follow ${page}`)];

/** The host in a URL or in HOST:PORT. */
export function hostOf(address: string): string {
  const authority = address.replace(/^\w+:\/\//, "").replace(/\/.*/s, "");
  return /^\[(.*)\]/.exec(authority)?.[1] ?? authority.replace(/^([^:]*):\d+$/, "$1");
}

/** The hosts of Kubernetes have no Node.js, so their output is read on the operator's computer. */
export function overSsh(host: string | undefined, command: string, user = "root"): string {
  return `ssh ${quote(`${user}@${host ?? "HOST"}`)} ${quote(command)}`;
}

export const diagnosed = (command: string): string => `${command} | quorum-lab diagnose -`;

/** For a member that serves its metrics on localhost only. The limits are from https://etcd.io/docs/v3.5/faq/#performance. */
export function latencyFromMetrics(host: string | undefined): FixStep {
  return step(
    "Read the disk's latency from etcd's metrics. 99% of the count should be in the bucket of 0.008 s for wal_fsync, and of 0.032 s for backend_commit.",
    `${overSsh(host, "curl -s http://127.0.0.1:2381/metrics")} |\n  grep -E '^etcd_disk_(wal_fsync|backend_commit)_duration_seconds_(bucket|count)'`,
  );
}

/** @param endpoint a shell word */
export function latencyFromCheck(endpoint: string): FixStep {
  return step(
    "Check the disk's latency in the members' metrics. With TLS, add --cacert, --cert and --key.",
    `quorum-lab check --endpoints ${endpoint} --cluster`,
  );
}
