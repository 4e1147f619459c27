/** The `members` check: the voters, learners, names, hosts, zones and peer ports in the member list. */
import * as v from "valibot";
import { plural } from "../../../base/text/numbers.ts";
import type { ClusterInspector, MemberRow } from "../cluster-inspector.ts";
import { number, words } from "../fields.ts";
import { polledKind } from "../kind.ts";
import { hostsIn } from "../queries.ts";
import { all, bad, list, type Verdict } from "../verdict.ts";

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

export const kind = polledKind({
  name: "members",
  runs: "often",
  args: ({ hosts }) =>
    v.object({
      voters: v.optional(number),
      learners: v.optional(number),
      started: v.optional(number),
      names: v.optional(words),
      without: v.optional(words),
      hosts: v.optional(hosts),
      zones: v.optional(number),
      "peer-port": v.optional(number),
      replaced: v.optional(hosts),
      kept: v.optional(hosts),
      promoted: v.optional(hosts),
    }),
  async evaluate(args, inspector): Promise<Verdict> {
    const rows = await inspector.members();
    const voters = rows.filter((row) => !row.learner);
    const learners = rows.filter((row) => row.learner);
    const started = rows.filter((row) => row.name !== "");
    const names = started.map((row) => row.name).sort();
    const output = `${plural(voters.length, "voter")}${learners.length > 0 ? `, ${plural(learners.length, "learner")}` : ""}: ${list(rows.map((row) => (row.name === "" ? `${row.id} (not started)` : row.name)))}`;
    return all(
      [
        args.voters !== undefined && voters.length !== args.voters
          ? bad(`${output}; there should be ${plural(args.voters, "voter")}`)
          : undefined,
        args.learners !== undefined && learners.length !== args.learners
          ? bad(`${output}; there should be ${plural(args.learners, "learner")}`)
          : undefined,
        args.started !== undefined && started.length !== args.started
          ? bad(`${started.length} of ${rows.length} members are started; ${args.started} should be`)
          : undefined,
        args.names !== undefined && names.join() !== [...args.names].sort().join()
          ? bad(`members are ${list(names)}; they should be ${list(args.names)}`)
          : undefined,
        args.hosts !== undefined ? checkHosts(rows, hostsIn(args.hosts, inspector), inspector) : undefined,
        args.zones !== undefined ? checkZones(voters, args.zones, inspector) : undefined,
        args["peer-port"] !== undefined ? checkPeerPort(rows, args["peer-port"]) : undefined,
        args.replaced !== undefined ? checkReplaced(rows, hostsIn(args.replaced, inspector), inspector) : undefined,
        args.kept !== undefined ? checkKept(rows, hostsIn(args.kept, inspector), inspector) : undefined,
        args.promoted !== undefined ? checkPromoted(rows, hostsIn(args.promoted, inspector), inspector) : undefined,
        args.without?.some((one) => rows.some((row) => one === row.name || one === row.id))
          ? bad(`${list(args.without)} is still a member`)
          : undefined,
      ],
      output,
    );
  },
});
