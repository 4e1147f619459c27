/** All host faults, by name. */
import * as catalog from "./catalog.ts";
import type { DiskFaultEntry, FileFaultEntry, HostFaultEntry } from "./entry.ts";

export type HostFaultKind = keyof typeof catalog;
type KindsOf<Entry> = { [Kind in HostFaultKind]: (typeof catalog)[Kind] extends Entry ? Kind : never }[HostFaultKind];
export type DiskFaultKind = KindsOf<DiskFaultEntry>;
export type FileFaultKind = KindsOf<FileFaultEntry>;

export const hostFaults: Readonly<Record<HostFaultKind, HostFaultEntry>> = catalog;
export const diskFaults: Readonly<Record<DiskFaultKind, DiskFaultEntry>> = catalog;
export const hostFaultKinds: readonly HostFaultKind[] = (Object.keys(catalog) as HostFaultKind[]).sort(
  (a, b) => catalog[a].at - catalog[b].at,
);
export const diskFaultKinds = hostFaultKinds.filter((kind): kind is DiskFaultKind => hostFaults[kind].does === "disk");
export const fileFaultKinds = hostFaultKinds.filter(
  (kind): kind is FileFaultKind => hostFaults[kind].does === "damage",
);

export function isHostFault(kind: string): kind is HostFaultKind {
  return Object.hasOwn(hostFaults, kind);
}
