/** All host faults, by name. */
import * as catalogue from "./catalogue.ts";
import type { DiskFaultEntry, FileFaultEntry, HostFaultEntry } from "./entry.ts";

export type HostFaultKind = keyof typeof catalogue;
type KindsOf<Entry> = { [Kind in HostFaultKind]: (typeof catalogue)[Kind] extends Entry ? Kind : never }[HostFaultKind];
export type DiskFaultKind = KindsOf<DiskFaultEntry>;
export type FileFaultKind = KindsOf<FileFaultEntry>;

export const hostFaults: Readonly<Record<HostFaultKind, HostFaultEntry>> = catalogue;
export const diskFaults: Readonly<Record<DiskFaultKind, DiskFaultEntry>> = catalogue;
export const hostFaultKinds: readonly HostFaultKind[] = (Object.keys(catalogue) as HostFaultKind[]).sort(
  (a, b) => catalogue[a].at - catalogue[b].at,
);
export const diskFaultKinds = hostFaultKinds.filter((kind): kind is DiskFaultKind => hostFaults[kind].does === "disk");
export const fileFaultKinds = hostFaultKinds.filter(
  (kind): kind is FileFaultKind => hostFaults[kind].does === "damage",
);

export function isHostFault(kind: string): kind is HostFaultKind {
  return Object.hasOwn(hostFaults, kind);
}
