/** A write request as admission sees it, and the lookups that admission can make in the rest of the server. */
import type { KubeObject } from "../../schema/index.ts";
import type { Modify } from "../storage/resource-store.ts";
import type { ServedType } from "../served-type.ts";
import type { WriteContext } from "../registry/writes.ts";

export interface Write {
  readonly operation: "CREATE" | "UPDATE" | "DELETE";
  readonly type: ServedType;
  readonly subresource: string;
  /** as it is to be, and changed in place; of a deletion, as it is */
  readonly object: KubeObject;
  /** undefined where it is made */
  readonly old: KubeObject | undefined;
  readonly context: WriteContext;
}

export interface Lookups {
  /** @returns undefined where there is none */
  find(group: string, plural: string, namespace: string, name: string): Promise<KubeObject | undefined>;
  /** From the store: what was written a moment ago counts. */
  list(group: string, plural: string, namespace: string): Promise<readonly KubeObject[]>;
  /** From the watch cache, for what every write has to look at. */
  cached(group: string, plural: string): Promise<readonly KubeObject[]>;
  changeQuota(quota: KubeObject, dryRun: boolean, make: Modify): Promise<void>;
}

/** "a", or "[a, b]", as Go's aggregate of errors. */
export const aggregate = (texts: readonly string[]): string =>
  texts.length === 1 ? texts[0]! : `[${texts.join(", ")}]`;
