/** Each member's host, client URL, directories and certificates. */
import type { ClusterProfile, MemberProfile } from "../../contract/rehearsal/state.ts";
import { hostOf, isHost, isLoopback, isSamePeer, printable, type Settings, urlsIn } from "../configuration/index.ts";
import { apiServerHosts, clientEndpoints } from "./api-servers.ts";
import { etcdOf, type Evidence, nodeAt, type Provenance } from "./evidence.ts";
import { MemberFiles } from "./member-files.ts";
import { configures, type Listed } from "./member-list.ts";
import { OverrideError, type Overrides, overridesByMember } from "./overrides.ts";

/**
 * @param isStaticPod whether etcd is known or assumed to run as kubeadm runs it
 * @param hostNotes for the notes on names and hosts; `notes` gets those on client URLs and files
 * @throws OverrideError
 */
export function describeMembers(
  evidence: Evidence,
  listed: readonly Listed[],
  overrides: Overrides,
  isStaticPod: boolean,
  hostNotes: Provenance,
  notes: Provenance,
): Pick<ClusterProfile, "members" | "learners"> {
  const all = etcdOf([...evidence.mirrored, ...evidence.configured]);
  const sets = overridesByMember(
    overrides,
    listed.map(({ name }) => name),
  );
  const profiles = listed.map((found, at): MemberProfile => {
    const set = sets[at]!;
    const peerUrls = set["peer-urls"]?.split(",") ?? found.peerUrls;
    const member = { ...found, name: set.name ?? found.name, peerUrls };
    if (set.name === undefined && found.nameAssumption !== undefined) hostNotes.assumptions.add(found.nameAssumption);
    const own = all.filter((one) => configures(evidence, one, member) || configures(evidence, one, found));
    const host = set.host ?? hostFor(evidence, member, own, listed.length, hostNotes);
    const clientUrl = set["client-url"] ?? clientUrlOf(evidence, member, own, listed.length, notes);
    const files = new MemberFiles(evidence, { ...member, host }, own, set, notes);
    const usesTls = clientUrl.startsWith("https:");
    if (!usesTls && (set.cacert ?? set.cert ?? set.key) !== undefined)
      notes.conflicts.add(
        `Not used: the certificates that --set gives ${member.name}, because ${clientUrl} has no TLS.`,
      );
    return {
      name: member.name,
      host,
      peerUrls,
      clientUrl,
      dataDir: files.dataDir(),
      walDir: files.walDir(),
      tls: usesTls ? files.tls(isStaticPod) : null,
    };
  });
  const twin = profiles.find((one, at) => profiles.slice(0, at).some((other) => isSamePeer(one, other)));
  if (twin !== undefined)
    throw new OverrideError(`two members have the name or a peer URL of ${twin.name}. Give each its own with --set`);
  if (new Set(profiles.map(({ host }) => host)).size < profiles.length)
    hostNotes.assumptions.add(
      "Each member has a host of its own, although several have the same address in the backup.",
    );
  return {
    members: profiles.filter((_, at) => !listed[at]!.isLearner),
    learners: profiles.filter((_, at) => listed[at]!.isLearner),
  };
}

const isRemote = (url: string): boolean => !isLoopback(hostOf(url));

function hostFor(
  evidence: Evidence,
  member: Listed,
  own: readonly Settings[],
  count: number,
  notes: Provenance,
): string {
  const { name, peerUrls, clientUrls } = member;
  const addresses = [...peerUrls, ...clientUrls];
  const known = [
    ...own.map(({ startedBy }) => (startedBy?.kind === "pod" ? startedBy.node : "")),
    nodeAt(evidence, member)?.name ?? "",
    ...addresses.map(hostOf),
  ].find((host) => isHost(host) && !isLoopback(host));
  if (known !== undefined) return known;
  // Only an API server on the same machine can reach such a member.
  const { hosts } = apiServerHosts(evidence);
  const isBeside = count === 1 && hosts.length === 1;
  const host = isBeside ? hosts[0]! : `host-of-${name.replace(/[^\w.-]/g, "-").slice(0, 200)}`;
  notes.assumptions.add(
    `${name} has only loopback addresses, so ${isBeside ? `its host is that of the API server, ${host}` : `${host} stands for its host`}. --set ${name}:host=HOST gives the real one.`,
  );
  return host;
}

function clientUrlOf(
  evidence: Evidence,
  member: Listed,
  own: readonly Settings[],
  count: number,
  notes: Provenance,
): string {
  const advertised = ({ flags }: Settings): string[] => urlsIn(flags.get("advertise-client-urls"));
  const claimOf = (one: Settings) => ({ source: printable(one.source), urls: advertised(one) });
  const [used, ...others] = [
    ...own.filter((one) => evidence.mirrored.includes(one)).map(claimOf),
    { source: "the backup's member list", urls: member.clientUrls },
    ...own.filter((one) => !evidence.mirrored.includes(one)).map(claimOf),
  ].filter(({ urls }) => urls.length > 0);
  const peer = member.peerUrls.find(isRemote) ?? member.peerUrls[0]!;
  const atPeer = (url: string): string => url.replace(/\/\/.*:/, () => `//${new URL(peer).hostname}:`);
  if (used === undefined) {
    const endpoint = clientEndpoints(evidence).find((url) => hostOf(url) === hostOf(peer));
    if (endpoint !== undefined) return endpoint;
    const [like = peer.replace(/\d+$/, "2379")] = etcdOf([...evidence.mirrored, ...evidence.configured]).flatMap(
      advertised,
    );
    notes.assumptions.add(`Members serve clients on port ${like.split(":").at(-1)} of their peer address.`);
    return atPeer(like);
  }
  const url = used.urls.find(isRemote) ?? used.urls[0]!;
  for (const { source, urls } of others.filter((other) => !other.urls.includes(url)))
    notes.conflicts.add(
      `${member.name} serves clients at ${url} according to ${used.source}, which is used, but ${source} says ${urls[0]}. --set ${member.name}:client-url=URL decides otherwise.`,
    );
  // The runbook asks each member from the other members' hosts.
  if (count === 1 || isRemote(url) || !isRemote(peer)) return url;
  notes.assumptions.add(`${member.name} also serves clients at ${atPeer(url)}, although it advertises only ${url}.`);
  return atPeer(url);
}
