/** All link faults, by name: `fault NAME A B`. */
import * as catalogue from "./catalogue.ts";
import type { LinkFaultEntry } from "./entry.ts";

export type LinkFaultKind = keyof typeof catalogue;

export const linkFaults: Readonly<Record<LinkFaultKind, LinkFaultEntry>> = catalogue;
export const linkFaultKinds: readonly LinkFaultKind[] = (Object.keys(catalogue) as LinkFaultKind[]).sort(
  (a, b) => catalogue[a].at - catalogue[b].at,
);

export function isLinkFault(kind: string): kind is LinkFaultKind {
  return Object.hasOwn(linkFaults, kind);
}
