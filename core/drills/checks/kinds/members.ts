/** The `members` check: the voters, learners, names, hosts, zones and peer ports in the member list. */
import { plural } from "../../../base/text/numbers.ts";
import type { ClusterInspector, MemberRow } from "../cluster-inspector.ts";
import type { CheckKind } from "../kind.ts";
import { all, bad, type Evaluate, list, type Verdict } from "../verdict.ts";

/** A member may have any name, so its host is taken from its peer URL, as the host `from` resolves it. */
function hostOf({ peerUrls: [url = ""] }: MemberRow, from: string, inspector: ClusterInspector): string {
  return inspector.hostAt(from, URL.parse(url)?.hostname ?? "") ?? url;
}

function checkZones(voters: readonly MemberRow[], wanted: number, inspector: ClusterInspector): Verdict | undefined {
  const zones = inspector
    .zones()
    .filter(({ hosts }) => voters.some((row) => hosts.includes(hostOf(row, hosts[0]!, inspector))))
    .map(({ name }) => name);
  return zones.length >= wanted
    ? undefined
    : bad(
        `the voters are in ${zones.length === 0 ? "no zone" : list(zones)}; they should be in ${plural(wanted, "zone")}`,
      );
}

function checkHosts(
  rows: readonly MemberRow[],
  wanted: readonly string[],
  inspector: ClusterInspector,
): Verdict | undefined {
  const hosts = rows.map((row) => hostOf(row, wanted[0]!, inspector)).sort();
  return hosts.join() === [...wanted].sort().join()
    ? undefined
    : bad(`the members are on ${list(hosts)}; they should be on ${list(wanted)}`);
}

function checkPeerPort(rows: readonly MemberRow[], port: number): Verdict | undefined {
  const url = rows.flatMap(({ peerUrls }) => peerUrls).find((one) => URL.parse(one)?.port !== String(port));
  return url === undefined ? undefined : bad(`the member list has the peer URL ${url}; its port should be ${port}`);
}

/** Whether the member that a host had at the start of the attempt is still listed. */
function hasOriginal(rows: readonly MemberRow[], host: string, inspector: ClusterInspector): boolean {
  return inspector.starts(host).some(({ initial, member }) => initial && rows.some(({ id }) => id === member));
}

function checkKept(
  rows: readonly MemberRow[],
  hosts: readonly string[],
  inspector: ClusterInspector,
): Verdict | undefined {
  const removed = hosts.filter((host) => !hasOriginal(rows, host, inspector));
  return removed.length === 0 ? undefined : bad(`the original member on ${list(removed)} was removed from the cluster`);
}

function checkReplaced(
  rows: readonly MemberRow[],
  hosts: readonly string[],
  inspector: ClusterInspector,
): Verdict | undefined {
  const kept = hosts.filter((host) => hasOriginal(rows, host, inspector));
  return kept.length === 0
    ? undefined
    : bad(`the original member on ${list(kept)} has not been removed from the cluster`);
}

function checkPromoted(
  rows: readonly MemberRow[],
  hosts: readonly string[],
  inspector: ClusterInspector,
): Verdict | undefined {
  const promoted = rows.filter(
    ({ id, learner }) =>
      !learner && inspector.events().some(({ kind, subject }) => kind === "learner" && subject === id),
  );
  const others = hosts.filter((host) => !promoted.some(({ id }) => id === inspector.starts(host).at(-1)?.member));
  return others.length === 0 ? undefined : bad(`the member on ${list(others)} was not promoted from a learner`);
}

const evaluate: Evaluate = async (args, inspector) => {
  const rows = await inspector.members();
  const voters = rows.filter((row) => !row.learner);
  const learners = rows.filter((row) => row.learner);
  const started = rows.filter((row) => row.name !== "");
  const names = started.map((row) => row.name).sort();
  const output = `${plural(voters.length, "voter")}${learners.length > 0 ? `, ${plural(learners.length, "learner")}` : ""}: ${list(rows.map((row) => (row.name === "" ? `${row.id} (not started)` : row.name)))}`;
  return all(
    [
      args.has("voters") && voters.length !== args.number("voters")
        ? bad(`${output}; there should be ${plural(args.number("voters"), "voter")}`)
        : undefined,
      args.has("learners") && learners.length !== args.number("learners")
        ? bad(`${output}; there should be ${plural(args.number("learners"), "learner")}`)
        : undefined,
      args.has("started") && started.length !== args.number("started")
        ? bad(`${started.length} of ${rows.length} members are started; ${args.number("started")} should be`)
        : undefined,
      args.has("names") && names.join() !== [...args.words("names")].sort().join()
        ? bad(`members are ${list(names)}; they should be ${list(args.words("names"))}`)
        : undefined,
      args.has("hosts") ? checkHosts(rows, args.words("hosts", inspector.hosts), inspector) : undefined,
      args.has("zones") ? checkZones(voters, args.number("zones"), inspector) : undefined,
      args.has("peer-port") ? checkPeerPort(rows, args.number("peer-port")) : undefined,
      args.has("replaced") ? checkReplaced(rows, args.words("replaced", inspector.hosts), inspector) : undefined,
      args.has("kept") ? checkKept(rows, args.words("kept", inspector.hosts), inspector) : undefined,
      args.has("promoted") ? checkPromoted(rows, args.words("promoted", inspector.hosts), inspector) : undefined,
      args.has("without") && rows.some((row) => args.words("without").some((one) => one === row.name || one === row.id))
        ? bad(`${list(args.words("without"))} is still a member`)
        : undefined,
    ],
    output,
  );
};

export const kind: CheckKind = {
  name: "members",
  takes: {
    voters: "number",
    learners: "number",
    started: "number",
    names: "words",
    without: "words",
    hosts: "hosts",
    zones: "number",
    "peer-port": "number",
    replaced: "hosts",
    kept: "hosts",
    promoted: "hosts",
  },
  evaluate,
};
