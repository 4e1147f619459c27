/** The option `--set [MEMBER:]KEY=VALUE`, which decides a fact about the cluster whatever the evidence says. */
import type { ControlPlaneProfile, EtcdService } from "../../contract/rehearsal/state.ts";
import { BackupError } from "../etcd-files/index.ts";
import {
  absolutePath,
  isHost,
  isLoopback,
  isMemberName,
  isUnitName,
  isUserName,
  type Peer,
  peersIn,
  plainUrls,
  printable,
  urlsIn,
} from "../configuration/index.ts";

/** A wrong key, member or value. */
export class OverrideError extends BackupError {
  constructor(message: string) {
    super("invalid", message);
  }
}

interface ValueType<T> {
  /** continues "the value must be ..." */
  readonly wanted: string;
  /** @returns undefined if the text is not valid */
  readonly parse: (text: string) => T | undefined;
}

const matching = (wanted: string, test: (text: string) => boolean): ValueType<string> => ({
  wanted,
  parse: (text) => (test(text) ? text : undefined),
});
const countOf = (list: string): number => list.split(",").length;
const isLoginHost = (host: string): boolean => isHost(host) && !isLoopback(host);

function parsePeers(text: string): Peer[] | undefined {
  const peers = peersIn(text);
  return new Set(peers.flatMap(({ peerUrls }) => peerUrls)).size === countOf(text) ? peers : undefined;
}

const PATH: ValueType<string> = { wanted: "an absolute path other than /", parse: absolutePath };
const PEERS = "a list such as a=https://10.0.0.1:2380,b=https://10.0.0.2:2380, with each URL once";

const FOR_ANY_MEMBER = {
  "data-dir": PATH,
  "wal-dir": { wanted: `${PATH.wanted}, or empty`, parse: (text: string) => (text === "" ? "" : absolutePath(text)) },
  "client-url": {
    wanted: "one HTTP or HTTPS URL",
    parse: (text: string) => (countOf(text) === 1 ? plainUrls([text])[0] : undefined),
  },
  cacert: PATH,
  cert: PATH,
  key: PATH,
};
const FOR_ONE_MEMBER = {
  name: matching("a name without commas and equals signs", isMemberName),
  "peer-urls": {
    wanted: "HTTP or HTTPS URLs, separated by commas",
    parse: (text: string) => (new Set(urlsIn(text)).size === countOf(text) ? urlsIn(text).join() : undefined),
  },
  host: matching("a host name or an address, but not a loopback address", isLoginHost),
};
const FOR_MEMBERS = { ...FOR_ANY_MEMBER, ...FOR_ONE_MEMBER };
export type MemberKey = keyof typeof FOR_MEMBERS;

export interface Overrides {
  /** in the order given; `member` is undefined for all members */
  readonly forMembers: { readonly member: string | undefined; readonly key: MemberKey; readonly value: string }[];
  members?: readonly Peer[];
  learners?: readonly Peer[];
  /** as the last of `unit` and the four kinds of file implies */
  isStaticPod?: boolean;
  file?: Pick<EtcdService, "form" | "path">;
  unit?: string;
  owner?: string;
  etcdVersion?: string;
  controlPlaneHosts?: readonly string[];
  controlPlane?: ControlPlaneProfile["form"];
}

type ClusterFacts = Omit<Overrides, "forMembers">;

function fact<T>({ wanted, parse }: ValueType<T>, toFacts: (value: T) => ClusterFacts): ValueType<ClusterFacts> {
  return {
    wanted,
    parse(text) {
      const value = parse(text);
      return value === undefined ? undefined : toFacts(value);
    },
  };
}

const settingsFile = (form: EtcdService["form"]): ValueType<ClusterFacts> =>
  fact(PATH, (path) => ({ file: { form, path }, isStaticPod: form === "manifest" }));

const FOR_CLUSTER: Readonly<Record<string, ValueType<ClusterFacts>>> = {
  members: fact({ wanted: PEERS, parse: parsePeers }, (members) => ({ members })),
  learners: fact(
    { wanted: `${PEERS}, or empty`, parse: (text) => (text === "" ? [] : parsePeers(text)) },
    (learners) => ({ learners }),
  ),
  unit: fact(matching("the name of a systemd service", isUnitName), (unit) => ({
    unit: unit.replace(/\.service$/, ""),
    isStaticPod: false,
  })),
  owner: fact(matching("a user name or ID", isUserName), (owner) => ({ owner })),
  "etcd-version": fact(
    matching("a version such as 3.5.21 or 3.5", (text) => /^v?3\.\d{1,2}(\.\d{1,3})?$/.test(text)),
    (version) => ({ etcdVersion: version.replace(/^v/, "") }),
  ),
  "control-plane-hosts": fact(
    matching("host names or addresses, separated by commas, but no loopback address", (text) =>
      text.split(",").every(isLoginHost),
    ),
    (hosts) => ({ controlPlaneHosts: [...new Set(hosts.split(","))] }),
  ),
  "control-plane": fact(
    {
      wanted: "static-pods or units",
      parse: (text) => (["static-pods", "units"] as const).find((one) => one === text),
    },
    (controlPlane) => ({ controlPlane }),
  ),
  manifest: settingsFile("manifest"),
  "flags-file": settingsFile("flags"),
  "environment-file": settingsFile("environment"),
  "config-file": settingsFile("yaml"),
};

const KEYS = [
  `For all members, or with MEMBER: for one: ${Object.keys(FOR_ANY_MEMBER).join(", ")}.`,
  `Only with MEMBER: ${Object.keys(FOR_ONE_MEMBER).join(", ")}.`,
  `For the cluster: ${Object.keys(FOR_CLUSTER).join(", ")}.`,
].join(" ");

/** @param texts the values of --set, in order @throws OverrideError */
export function parseOverrides(texts: readonly string[]): Overrides {
  const overrides: Overrides = { forMembers: [] };
  for (const text of texts) {
    const [, target, value = ""] = /^([^=]*)=(.*)$/s.exec(text) ?? [];
    // The value is not quoted, because a URL can have a password in it.
    const refuse = (why: string): never => {
      throw new OverrideError(`--set ${printable(target ?? text)}: ${why}`);
    };
    if (target === undefined) return refuse(`expected [MEMBER:]KEY=VALUE. ${KEYS}`);
    // The runbook prints these options.
    if (/:\/\/[^/,]*@/.test(value)) refuse("a URL must not have a user name or password");
    const colon = target.lastIndexOf(":");
    const [member, key] = [colon < 0 ? undefined : target.slice(0, colon), target.slice(colon + 1)];
    const parsed = <T>({ wanted, parse }: ValueType<T>): T => parse(value) ?? refuse(`the value must be ${wanted}`);
    if (isMemberKey(key)) {
      if (member === undefined && Object.hasOwn(FOR_ONE_MEMBER, key))
        refuse(`name the member, as in MEMBER:${key}=VALUE`);
      overrides.forMembers.push({ member, key, value: parsed(FOR_MEMBERS[key]) });
    } else if (!Object.hasOwn(FOR_CLUSTER, key)) refuse(`no such key. ${KEYS}`);
    else if (member !== undefined) refuse(`${key} applies to the whole cluster, so leave out the member`);
    else Object.assign(overrides, parsed(FOR_CLUSTER[key]!));
  }
  return overrides;
}

const isMemberKey = (key: string): key is MemberKey => Object.hasOwn(FOR_MEMBERS, key);

export type MemberOverrides = Partial<Record<MemberKey, string>>;

/**
 * A renamed member is known by both names: the runbook shows the new one, and so does a later `--set members`.
 * @returns what is set for each of `names` @throws OverrideError
 */
export function overridesByMember({ forMembers }: Overrides, names: readonly string[]): MemberOverrides[] {
  const all = names.map((): MemberOverrides => ({}));
  const newName = (member: string): string =>
    forMembers.findLast((one) => one.member === member && one.key === "name")?.value ?? "";
  const find = (member: string): MemberOverrides | undefined =>
    all[names.indexOf(member)] ?? all.find(({ name }) => name === member) ?? all[names.indexOf(newName(member))];
  for (const { member, key, value } of forMembers) {
    const named = member === undefined ? undefined : find(member);
    if (member !== undefined && named === undefined)
      throw new OverrideError(
        `--set ${printable(member)}:${key}: no such member. The members are ${names.join(", ")}.`,
      );
    for (const one of named === undefined ? all : [named]) one[key] = value;
  }
  return all;
}
