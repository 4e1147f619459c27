/** All link faults, by name: `fault NAME A B`. */
import * as catalog from "./catalog.ts";
import type { LinkFaultEntry } from "./entry.ts";

export { stallWaitMs } from "../../../base/probe/faults.ts";

export type LinkFaultKind = keyof typeof catalog;

export const linkFaults: Readonly<Record<LinkFaultKind, LinkFaultEntry>> = catalog;
export const linkFaultKinds: readonly LinkFaultKind[] = (Object.keys(catalog) as LinkFaultKind[]).sort(
  (a, b) => catalog[a].at - catalog[b].at,
);

export function isLinkFault(kind: string): kind is LinkFaultKind {
  return Object.hasOwn(linkFaults, kind);
}
