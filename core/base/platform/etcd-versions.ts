/** Which etcd our programs are. There is one program for all versions: where they differ, it asks which one it is to be. */

/** The versions that one can choose, the usual one first. */
export const ETCD_MINORS = ["3.7", "3.6"] as const;
export type EtcdMinor = (typeof ETCD_MINORS)[number];

/** What the programs call themselves as each. */
export const ETCD_RELEASES: Readonly<Record<EtcdMinor, string>> = { "3.7": "3.7.4", "3.6": "3.6.14" };
export const ETCD_VERSION = ETCD_RELEASES[ETCD_MINORS[0]];

/**
 * Names a release for etcd, etcdctl and etcdutl alike, as the program files and images of a lab's hosts do. A 3.5 is a 3.6 in all but
 * what upgrades and downgrades go by: what it announces, which schema it writes and which data it refuses.
 */
export const VERSION_VARIABLE = "QUORUM_LAB_ETCD_VERSION";

export const isEtcdMinor = (text: unknown): text is EtcdMinor => ETCD_MINORS.some((minor) => minor === text);

/** Whether the programs can be this release, such as "3.6.5". */
const canBe = (version: string): boolean => /^3\.[567]\.\d+$/.test(version);

export function versionIn(env: Readonly<Record<string, string | undefined>>): string {
  const named = env[VERSION_VARIABLE] ?? "";
  return canBe(named) ? named : ETCD_VERSION;
}

/** "3.7" of "3.7.4" */
export const minorOf = (version: string): string => version.split(".", 2).join(".");

export const isSince37 = (version: string): boolean => Number(version.split(".")[1]) >= 7;

/** Whether a program of this version knows what 3.`minor` changed in the database's schema. Such changes are kept from 3.6 on. */
export const knowsSchemaOf = (minor: number, version: string): boolean =>
  minor === 6 || (minor === 7 && isSince37(version));
