/** Finds the entry of a check kind by its name. */
import type { FinalKind } from "./final-kind.ts";
import type { ArgsOf, PolledKind } from "./kind.ts";
import * as catalog from "./kinds/catalog.ts";

export type CheckKind = PolledKind | FinalKind;

type Catalog = typeof catalog;
export type ArgsByName = { readonly [Name in keyof Catalog]: ArgsOf<Catalog[Name]> };
export type PolledName = { [Name in keyof Catalog]: Catalog[Name] extends PolledKind ? Name : never }[keyof Catalog];

export const polledKindNamed = (name: PolledName): PolledKind => catalog[name];

export const checkKinds: ReadonlyMap<string, CheckKind> = new Map(
  Object.values<CheckKind>(catalog).map((kind) => [kind.name, kind]),
);

export const isPolled = (kind: CheckKind): kind is PolledKind => kind.runs === "often" || kind.runs === "seldom";
