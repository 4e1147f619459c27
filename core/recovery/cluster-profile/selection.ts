/** Chooses, among the mirror pods and the files of --config, the settings of the etcd that the backup came from. */
import { basename } from "node:path";
import { BackupError } from "../etcd-files/index.ts";
import {
  isUnitName,
  type Peer,
  peerOf,
  peersIn,
  plainUrls,
  printable,
  type Settings,
  sharesUrl,
  urlsIn,
} from "../configuration/index.ts";
import { etcdOf, type Evidence, type Provenance } from "./evidence.ts";
import type { Overrides } from "./overrides.ts";

/** How well settings fit the backup's members. A name says less than a URL: two clusters on a host can share names. */
const FIT = { other: -1, unknown: 0, byName: 1, byUrl: 2 } as const;

/** That member, and those of its --initial-cluster. */
export const peersOf = (settings: Settings): Peer[] => [
  peerOf(settings),
  ...peersIn(settings.flags.get("initial-cluster")),
];

/** Without ".service"; undefined unless a unit starts it. */
export function unitOf({ startedBy }: Settings): string | undefined {
  if (startedBy?.kind !== "unit") return undefined;
  const name = /^(.*?)\.service(\.d\/|$)/.exec(startedBy.file)?.[1] ?? "";
  return isUnitName(name) ? name : "etcd";
}

/**
 * @param isStaticPod as an option has decided
 * @returns the evidence without the settings of other clusters, each of which is reported
 * @throws BackupError if several units fit
 */
export function selectSettings(
  evidence: Evidence,
  overrides: Overrides,
  isStaticPod: boolean | undefined,
  notes: Provenance,
): Evidence {
  const members = knownPeers(evidence, overrides);
  const fit = (settings: Settings): number => fitOf(settings, members);
  let mirrored = etcdOf(evidence.mirrored);
  let configured = withConfigFiles(etcdOf(evidence.configured));
  const without = (all: Settings[], test: (one: Settings) => boolean, why: (one: Settings) => string): Settings[] => {
    for (const one of all.filter(test))
      notes.conflicts.add(
        `Not used: ${[one.source, ...(one.parts ?? [])].map(printable).join(" with ")}, because ${why(one)}.`,
      );
    return all.filter((one) => !test(one));
  };
  const notListed = (one: Settings): string => {
    const { name, peerUrls } = peersOf(one).find((peer) => peer.name !== "" || peer.peerUrls.length > 0)!;
    return `the backup has no member ${[name, ...peerUrls.slice(0, 1)].filter(Boolean).join(" at ")}`;
  };
  // A node keeps its mirror pod after its member is removed, and that pod's --initial-cluster names the others.
  mirrored = without(
    mirrored,
    (one) => fitAmong([peerOf(one)], members) === FIT.other,
    (one) => `${notListed(one)}. If it is a member, list all of them with --set members=NAME=URL,..`,
  );

  const isListedUrl = (one: Settings): boolean => members.some((member) => sharesUrl(peerOf(one), member));
  const listedNames = mirrored.filter(isListedUrl).map((one) => peerOf(one).name);
  mirrored = without(
    mirrored,
    (one) => peerOf(one).peerUrls.length > 0 && !isListedUrl(one) && listedNames.includes(peerOf(one).name),
    () => "another mirror pod has that member's name and its peer URL",
  );

  if (configured.some((one) => unitOf(one) !== undefined && unitOf(one) === overrides.unit))
    configured = without(
      configured,
      (one) => (unitOf(one) ?? overrides.unit) !== overrides.unit,
      () => `--set names the unit ${overrides.unit}`,
    );
  const isChosen = (one: Settings): boolean => overrides.unit !== undefined && unitOf(one) === overrides.unit;
  const best = Math.max(...configured.map(fit));
  const isOtherCluster = (one: Settings): boolean =>
    fit(one) === FIT.other ||
    (fit(one) === FIT.byName && best === FIT.byUrl && peersOf(one).some(({ peerUrls }) => peerUrls.length > 0));
  configured = without(
    configured,
    (one) => isOtherCluster(one) && !isChosen(one),
    (one) =>
      `${notListed(one)}. It configures ${/events/.test(basename(one.source) + peerOf(one).name) ? "the events cluster" : "another cluster"}, which this runbook does not cover`,
  );
  const starters = configured.filter(({ startedBy }) => startedBy !== undefined);
  if (starters.some((one) => fit(one) > FIT.unknown))
    configured = without(
      configured,
      (one) => starters.includes(one) && fit(one) === FIT.unknown && !isChosen(one),
      () => "it names none of the backup's members, and another file does",
    );

  const isPod = ({ startedBy }: Settings): boolean => startedBy?.kind === "pod";
  const isUnit = (one: Settings): boolean => unitOf(one) !== undefined;
  if (isStaticPod === false) {
    const why = (): string => "an option says that etcd is not a static pod";
    if (configured.some(isUnit))
      [mirrored, configured] = [without(mirrored, isPod, why), without(configured, isPod, why)];
  } else if (isStaticPod === true || mirrored.length > 0)
    configured = without(
      configured,
      // The unit of K3s or RKE2 starts the vendor's program, and has no member's name.
      (one) => isUnit(one) && (isStaticPod === true || fit(one) > FIT.unknown),
      (one) =>
        `etcd is a static pod according to ${isStaticPod ? "an option" : "the mirror pods"}. --set unit=${unitOf(one)} decides otherwise`,
    );
  const candidates = new Set(
    configured.flatMap((one) => (isUnit(one) ? `--set unit=${unitOf(one)}` : isPod(one) ? "--set manifest=PATH" : [])),
  );
  if (candidates.size > 1 && mirrored.length === 0 && overrides.unit === undefined && isStaticPod !== true)
    throw new BackupError(
      "invalid",
      `the files of --config start etcd in ${candidates.size} ways, and the backup's members do not show which is theirs. Choose with ${[...candidates].join(" or ")}`,
    );
  const others = (all: readonly Settings[]): Settings[] => all.filter(({ program }) => program !== "etcd");
  return {
    ...evidence,
    mirrored: [...mirrored, ...others(evidence.mirrored)],
    configured: [...configured.sort((a, b) => fit(b) - fit(a)), ...others(evidence.configured)],
  };
}

function knownPeers({ backup }: Evidence, { members = [], learners = [], forMembers }: Overrides): Peer[] {
  return [
    ...backup.database.metadata.members.map(({ name, peerUrls }) => ({ name, peerUrls: plainUrls(peerUrls) })),
    ...members,
    ...learners,
    ...forMembers.map(({ key, value }) => ({
      name: key === "name" ? value : "",
      peerUrls: key === "peer-urls" ? urlsIn(value) : [],
    })),
  ];
}

const fitOf = (settings: Settings, members: readonly Peer[]): number => fitAmong(peersOf(settings), members);

function fitAmong(peers: readonly Peer[], members: readonly Peer[]): number {
  if (peers.some((peer) => members.some((member) => sharesUrl(peer, member)))) return FIT.byUrl;
  if (peers.some(({ name }) => name !== "" && members.some((member) => member.name === name))) return FIT.byName;
  const usable = members.filter(({ peerUrls }) => peerUrls.length > 0);
  // A name alone may be that of a member which the backup stores without one.
  const namesCount = usable.every(({ name }) => name !== "");
  const isSpecific = peers.some(({ name, peerUrls }) => peerUrls.length > 0 || (namesCount && name !== ""));
  return isSpecific && usable.length > 0 ? FIT.other : FIT.unknown;
}

/** Joins each unit or pod that has --config-file with that file. A copy is recognized by its name, or as the only one. */
function withConfigFiles(all: readonly Settings[]): Settings[] {
  const files = all.filter(({ isConfigFile }) => isConfigFile);
  const readers = all.filter(({ flags }) => flags.has("config-file"));
  const joined = new Set<Settings>();
  const result = all.flatMap((one) => {
    if (!readers.includes(one)) return one;
    const named = files.filter(({ source }) => basename(source) === basename(one.flags.get("config-file")!));
    const own = named.length === 0 && files.length === 1 && readers.length === 1 ? files : named;
    for (const file of own) joined.add(file);
    if (own.length === 0) return one;
    return own.map(({ source, flags }) => ({
      ...one,
      flags: new Map([...flags, ...one.flags]),
      parts: [...(one.parts ?? []), source],
    }));
  });
  return result.filter((one) => !joined.has(one));
}
