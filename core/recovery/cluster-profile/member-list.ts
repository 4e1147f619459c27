/** Who the members are: the backup's member list, compared with the mirror pods, the nodes and --config. */
import { BackupError } from "../etcd-files/index.ts";
import {
  hostOf,
  isMemberName,
  isSamePeer,
  type Peer,
  peerOf,
  peersIn,
  plainUrls,
  printable,
  type Settings,
  sharesUrl,
} from "../configuration/index.ts";
import { clientEndpoints } from "./api-servers.ts";
import { etcdOf, type Evidence, nodeAt, type Provenance } from "./evidence.ts";
import { OverrideError, type Overrides } from "./overrides.ts";
import { peersOf } from "./selection.ts";

export interface Listed extends Peer {
  readonly clientUrls: readonly string[];
  readonly isLearner: boolean;
  /** a sentence, if the name had to be made up */
  readonly nameAssumption?: string;
}

interface Stored extends Listed {
  readonly id: string;
  /** false if the backup has no name for it; `name` is then from other evidence, or "" */
  readonly isNamed: boolean;
}

/** nodes: on the control-plane nodes. pods: in pods that a controller creates. hosts: anywhere. */
export type Placement = "nodes" | "pods" | "hosts";

const NAMELESS = "etcd 3.5.1 to 3.5.19 store neither the name nor the promotion of a member that joined";
const SET_MEMBERS = "--set members=NAME=URL,...";

/** Whether these are the member's own settings. */
export function configures(evidence: Evidence, settings: Settings, member: Peer): boolean {
  const peer = peerOf(settings);
  if (isSamePeer(peer, member)) return true;
  const { startedBy } = settings;
  return peer.peerUrls.length === 0 && startedBy?.kind === "pod" && startedBy.node === nodeAt(evidence, member)?.name;
}

/** @throws BackupError if the evidence does not decide who the members are */
export function listMembers(
  evidence: Evidence,
  overrides: Overrides,
  placement: Placement,
  notes: Provenance,
): Listed[] {
  const stored = storedMembers(evidence, notes);
  const given = (peers: readonly Peer[] | undefined, isLearner: boolean): Listed[] =>
    (peers ?? []).map((peer) => ({
      ...peer,
      isLearner,
      clientUrls: stored.findLast((one) => sharesUrl(one, peer))?.clientUrls ?? [],
    }));
  const decided = [...given(overrides.members, false), ...given(overrides.learners, true)];
  const open = stored.filter(
    (one) => !decided.some((peer) => isSamePeer(peer, one)) && (overrides.members === undefined || one.isLearner),
  );
  let found: Listed[];
  if (overrides.members !== undefined) found = open.map((one) => withUsableName(evidence, one));
  else if (stored.length > 0) found = compared(evidence, withoutTwins(evidence, open, notes), placement, notes);
  else found = withoutMemberList(evidence, notes).filter((one) => !decided.some((peer) => isSamePeer(peer, one)));
  const all = [...decided, ...found.filter(({ isLearner }) => !isLearner || overrides.learners === undefined)];
  if (all.every(({ isLearner }) => isLearner)) {
    const message = `no voting member is left. List the voting members with ${SET_MEMBERS}`;
    throw overrides.learners === undefined
      ? new BackupError("invalid", message)
      : new OverrideError(`--set learners: ${message}`);
  }
  return all.sort((a, b) => (a.name < b.name ? -1 : 1));
}

function storedMembers(evidence: Evidence, notes: Provenance): Stored[] {
  const settings = etcdOf([...evidence.mirrored, ...evidence.configured]);
  return evidence.backup.database.metadata.members.flatMap(({ id, name, isLearner, ...urls }) => {
    const member = { name, peerUrls: plainUrls(urls.peerUrls) };
    if (member.peerUrls.length === 0) {
      notes.assumptions.add(
        `The member ${printable(name) || id} is left out, because it has no HTTP or HTTPS peer URL.`,
      );
      return [];
    }
    const namesakes = [
      ...settings.filter((one) => configures(evidence, one, member)).map(peerOf),
      ...settings.flatMap(peersOf).filter((peer) => sharesUrl(peer, member)),
    ];
    const known = name || (namesakes.find((peer) => peer.name !== "")?.name ?? "");
    return { ...member, name: known, id, isNamed: name !== "", isLearner, clientUrls: plainUrls(urls.clientUrls) };
  });
}

const described = ({ id, name, peerUrls }: Stored): string => `${printable(name) || id} at ${peerUrls[0]}`;

function isEndpoint(evidence: Evidence, { peerUrls }: Peer): boolean {
  return clientEndpoints(evidence).some((url) => peerUrls.some((peer) => hostOf(peer) === hostOf(url)));
}

/** A restore with etcdctl 3.4 keeps the old members in the database, beside the new ones. @throws BackupError */
function withoutTwins(evidence: Evidence, stored: readonly Stored[], notes: Provenance): Stored[] {
  const [mirrored, configured] = [etcdOf(evidence.mirrored).map(peerOf), etcdOf(evidence.configured).flatMap(peersOf)];
  const tests: readonly (readonly [reason: string, test: (one: Stored) => boolean])[] = [
    ["its mirror pod has that URL", (one) => mirrored.some((peer) => sharesUrl(peer, one))],
    ["--config has that URL", (one) => configured.some((peer) => sharesUrl(peer, one))],
    [
      "etcd's settings have that name",
      (one) => [...mirrored, ...configured].some(({ name }) => name !== "" && name === one.name),
    ],
    ["the API servers use that address", (one) => isEndpoint(evidence, one)],
    ["a node has that address", (one) => nodeAt(evidence, one) !== undefined],
    ["the other has no name", ({ isNamed }) => isNamed],
  ];
  const kept: Stored[] = [];
  for (const member of stored) {
    const twins = kept.filter((one) => isSamePeer(one, member));
    const stale = twins.map((twin) => {
      if (described(twin) === described(member))
        return member.isLearner || member.clientUrls.length === 0 ? member : twin;
      const both = `lists both ${described(twin)} and ${described(member)}`;
      const [reason, test] = tests.find(([, one]) => one(twin) !== one(member)) ?? [];
      if (test === undefined)
        throw new BackupError(
          "invalid",
          `the backup ${both}, and nothing shows which is current. Pass etcd's files with --config, or list the voting members with ${SET_MEMBERS}`,
        );
      const [current, old] = test(member) ? [member, twin] : [twin, member];
      notes.conflicts.add(`The backup ${both}. ${described(current)} is used, because ${reason}.`);
      return old;
    });
    if (!stale.includes(member)) kept.splice(0, kept.length, ...kept.filter((one) => !twins.includes(one)), member);
  }
  return kept;
}

/** @throws BackupError */
function compared(evidence: Evidence, stored: readonly Stored[], placement: Placement, notes: Provenance): Listed[] {
  const version = evidence.backup.summary.etcdVersion;
  // Up to 3.5, the bucket can list members that were removed long ago.
  const mayBeStale = /^3\.[0-5]$/.test(version);
  const mayLackNames = version === "3.5" || version === "";
  const mirrorOf = (member: Peer): Settings | undefined =>
    etcdOf(evidence.mirrored).find((one) => configures(evidence, one, member));
  const hasMirrors = stored.some(mirrorOf);
  /** What, besides the member list, shows that the member runs. */
  const witnessOf = (member: Stored): string | undefined => {
    if (mirrorOf(member) !== undefined) return "it has a mirror pod";
    if (isEndpoint(evidence, member)) return "the API servers use it";
    if (
      etcdOf(evidence.configured)
        .flatMap(peersOf)
        .some((peer) => isSamePeer(peer, member))
    )
      return "--config lists it";
    const node = nodeAt(evidence, member);
    if (placement === "nodes" && (node?.isControlPlane || node?.marks.includes("node-role.kubernetes.io/etcd")))
      return `the node ${node.name} has its address`;
    return placement === "pods" ? "its URL is that of a pod" : undefined;
  };
  const undecided = stored.filter((one) => !one.isNamed && mayLackNames && !hasMirrors && witnessOf(one) === undefined);
  if (undecided.length > 0) {
    const list = stored.map(({ name, peerUrls }) => `${isMemberName(name) ? name : "NAME"}=${peerUrls[0]}`);
    throw new BackupError(
      "invalid",
      `the backup does not show whether ${undecided.map(described).join(" and ")} can vote: ${NAMELESS}. Compare with etcdctl member list, and list the voting members with --set members=${list.join()}`,
    );
  }
  const listed = stored.flatMap((one): Listed | [] => {
    const witness = witnessOf(one);
    const peer = mirrorOf(one) && peerOf(mirrorOf(one)!);
    let member = one;
    if (!one.isNamed && mayLackNames && witness !== undefined) {
      member = { ...one, isLearner: false };
      notes.conflicts.add(
        `The backup lists ${described(one)} as a ${one.isLearner ? "learner" : "member"} without a name, but ${witness}. It counts as a voting member, because ${NAMELESS}.`,
      );
    } else if (!one.isNamed && mayLackNames && one.isLearner) {
      notes.assumptions.add(
        `${described(one)} is still a learner, because it has no mirror pod, although ${NAMELESS}. ${SET_MEMBERS} decides otherwise.`,
      );
    } else if (!one.isNamed && !one.isLearner && mirrorOf(one) === undefined) {
      notes.assumptions.add(`The member ${described(one)} is left out, because it has never started.`);
      return [];
    } else if (mayBeStale && hasMirrors && !one.isLearner && mirrorOf(one) === undefined) {
      const outcome =
        witness === undefined ? "It is left out, because it was probably removed" : `It is kept, because ${witness}`;
      notes.conflicts.add(
        `The backup lists ${described(one)}, which has no mirror pod. ${outcome}. ${SET_MEMBERS} decides otherwise.`,
      );
      if (witness === undefined) return [];
    }
    if (peer !== undefined && peer.peerUrls.length > 0 && !sharesUrl(peer, one)) {
      notes.conflicts.add(
        `The backup lists ${described(one)}, but its mirror pod says ${peer.peerUrls[0]}, which takes precedence.`,
      );
      member = { ...member, peerUrls: peer.peerUrls };
    }
    return withUsableName(evidence, member);
  });
  notes.sources.add("Member names and URLs are from the backup's member list.");
  if (mayBeStale && !hasMirrors && listed.length > 1)
    notes.assumptions.add(
      `All listed members still exist. A backup of etcd ${version} can list removed ones: compare with etcdctl member list.`,
    );
  return listed;
}

function withUsableName(evidence: Evidence, member: Stored): Listed {
  if (isMemberName(member.name)) return member;
  const node = member.name === "" ? nodeAt(evidence, member)?.name : undefined;
  const isTaken = evidence.backup.database.metadata.members.some(({ name }) => name === node);
  const name = node === undefined || isTaken ? `member-${member.id}` : node;
  const nameAssumption =
    member.name === ""
      ? `The member at ${member.peerUrls[0]} is named ${name}. The backup has no name for it; --set ${name}:name=NAME gives the real one.`
      : `The name "${printable(member.name)}" cannot be used in --initial-cluster, so it is ${name} here.`;
  return { ...member, name, nameAssumption };
}

function withoutMemberList({ mirrored, configured }: Evidence, notes: Provenance): Listed[] {
  // The longest list, because each member that joined later lists more of them.
  const [peers = []] = etcdOf([...mirrored, ...configured])
    .map(({ flags }) => peersIn(flags.get("initial-cluster")))
    .sort((a, b) => b.length - a.length);
  if (peers.length > 0) {
    notes.sources.add("Member names and URLs are from --initial-cluster, because the backup lists no usable member.");
    return peers.map((peer) => ({ ...peer, clientUrls: [], isLearner: false }));
  }
  notes.assumptions.add("There is one member, with etcd's default name and URLs. The backup lists no usable member.");
  return [
    { name: "default", peerUrls: ["http://localhost:2380"], clientUrls: ["http://localhost:2379"], isLearner: false },
  ];
}

/** The member list wins over --initial-cluster, which etcd reads only at a member's first start. */
export function reportUnlisted(evidence: Evidence, members: readonly Peer[], notes: Provenance): void {
  for (const settings of etcdOf(evidence.configured))
    for (const peer of peersOf(settings).filter(({ name, peerUrls }) => name !== "" && peerUrls.length > 0)) {
      const member = members.find((one) => sharesUrl(one, peer)) ?? members.find(({ name }) => name === peer.name);
      if (member?.name === peer.name && sharesUrl(member, peer)) continue;
      const listed = member === undefined ? "does not list it" : `has ${member.name} at ${member.peerUrls[0]}`;
      notes.conflicts.add(
        `--config has ${peer.name} at ${peer.peerUrls[0]}, but the member list ${listed}. The member list is used; ${SET_MEMBERS} decides otherwise.`,
      );
    }
  const hosts = new Set(clientEndpoints(evidence).map(hostOf));
  if (hosts.size > members.length)
    notes.conflicts.add(
      `The API servers use etcd at ${[...hosts].join(", ")}, but the backup has fewer members. The backup is used; ${SET_MEMBERS} decides otherwise.`,
    );
}
