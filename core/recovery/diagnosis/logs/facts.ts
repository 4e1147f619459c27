/** What a record says about its member. Fixes contain these facts, so a truncated or unusual value is left out. */
import { field } from "./reading/fields.ts";

export interface Facts {
  readonly name?: string;
  /** hexadecimal */
  readonly id?: string;
  readonly clusterId?: string;
  readonly version?: string;
  readonly dataDirectory?: string;
  readonly walDirectory?: string;
  /** separated by commas */
  readonly peerUrls?: string;
  /** their IDs, separated by spaces */
  readonly voters?: string;
  readonly peerCertificate?: string;
  readonly serverCertificate?: string;
  /** "k3s" or "rke2", if one of them runs this member. Advice uses the platform of the whole input instead. */
  readonly distribution?: string;
}

const PATH = /^(?!-)(?!.*\.\.\.)[\p{L}\d_ ./@+:-]{2,512}$/u;

/** For each fact: zap's field, its place in other records, and its valid values. */
const SOURCES: Readonly<Record<keyof Facts, readonly [name: string, elsewhere: RegExp, valid: RegExp]>> = {
  name: ["name", /(?:^|: )name = (\S{1,253})$/, /^\w[\w.-]{0,252}$/],
  id: [
    "local-member-id",
    /(?:starting member|restart of member|member(?= \w{8,16} has already)) (\w{8,16}) /,
    /^[\da-f]{8,16}$/,
  ],
  clusterId: ["cluster-id", / in cluster ([\da-f]{8,16})\b/, /^[\da-f]{8,16}$/],
  version: ["etcd-version", /etcd Version: (\S{5,32})/, /^\d\.\d{1,2}\.[\w.+-]{1,28}$/],
  // Unlike "data dir =", this line shows by its end that it was not cut off.
  dataDirectory: ["data-dir", /member dir = (.{1,512})\/member$/, PATH],
  walDirectory: ["wal-dir", /dedicated WAL dir = (.{1,512})$/, PATH],
  peerUrls: ["(?:initial-)?advertise-peer-urls", /advertise peer URLs = (\S{1,1024})$/, /^https?:[\w.:/,[\]-]+:\d+$/],
  voters: ["", /configuration voters=\(([\da-f ]{1,512})\)/, /./],
  peerCertificate: ["", /peer ?TLS.{1,20}cert = ([^,]{1,512}),/, PATH],
  serverCertificate: ["", /[cC]lient ?TLS.{1,20}cert = ([^,]{1,512}),/, PATH],
  distribution: ["", /\/rancher\/(k3s|rke2)\//, /./],
};

export function factOf(text: string, fact: keyof Facts): string | undefined {
  const [name, elsewhere, valid] = SOURCES[fact];
  const value = (name !== "" && field(text, name)) || elsewhere.exec(text)?.[1];
  return value !== undefined && valid.test(value) ? value : undefined;
}

export function factsOf(text: string): Facts {
  // K3s and RKE2 first start a temporary etcd on a copy, with another address.
  if (text.includes("/db/etcd-tmp")) {
    const distribution = factOf(text, "distribution");
    return distribution === undefined ? {} : { distribution };
  }
  const facts = (Object.keys(SOURCES) as (keyof Facts)[]).map((fact) => [fact, factOf(text, fact)]);
  return Object.fromEntries(facts.filter(([, value]) => value !== undefined)) as Facts;
}

/** The ID of the other member, or the name of the alarm, that a record is about; "" if there is none. */
export function topicOf(text: string): string {
  const match =
    /(?:peer-id(?:-from)?": ?"|(?:remote|removed)-member-id": ?"|peer-server-name": ?"|peer[ []|remote\[|(?:of|find|from removed) member )([\da-f]{8,16})\b|(NOSPACE|CORRUPT)/.exec(
      text,
    );
  return match?.[1] ?? match?.[2] ?? "";
}
