/** Which changes a history lists. */
import type { BackupObjectName } from "../../../contract/backups/report.ts";
import { BackupError } from "../../etcd-files/index.ts";
import type { KubeObject } from "../../../kubernetes/schema/index.ts";
import { selects } from "../../../kubernetes/server/http/list-options.ts";
import {
  type ObjectStore,
  parseSelectors,
  resolveTargets,
  type Selectors,
  type TargetWords,
} from "../../backup/index.ts";

export interface HistoryFilter {
  /** with its Namespace object; undefined: all */
  readonly namespace?: string | undefined;
  readonly targets?: TargetWords | undefined;
  readonly keyPrefixes?: readonly string[] | undefined;
  /** A change is listed if these selectors match the object before or after it. */
  readonly labels?: string | undefined;
  readonly fields?: string | undefined;
  /** the changes after the first revision, up to the second */
  readonly after?: number | undefined;
  readonly until?: number | undefined;
  /** Also list leases, events and status updates. */
  readonly routine?: boolean | undefined;
}

export class ChangeFilter {
  readonly hasSelectors: boolean;
  /** It names types or keys, which are then listed even if they are routine. */
  readonly isExplicit: boolean;
  /** by resource; undefined: all its objects */
  private readonly names = new Map<string, Set<string | undefined>>();
  /** by resource, and under "" for all others */
  private readonly selectors = new Map<string, Selectors>();

  /** @throws BackupError */
  constructor(
    objects: ObjectStore,
    private readonly filter: HistoryFilter,
  ) {
    const { targets = [], keyPrefixes = [], labels = "", fields = "" } = filter;
    this.hasSelectors = labels + fields !== "";
    this.isExplicit = targets.length + keyPrefixes.length > 0;
    if (targets.length === 0 && fields !== "") throw new BackupError("invalid", "a field selector needs a TYPE");
    const { namespace } = filter;
    const has = (resource: string, scope: object): boolean =>
      objects.list(resource, { ...scope, show: "all" }).length > 0;
    if (namespace !== undefined && !has("namespaces", { name: namespace }))
      if (!objects.storedResources.some((resource) => has(resource, { namespace })))
        throw new BackupError("not-found", `the history has no namespace "${namespace}"`);
    this.selectors.set("", parseSelectors(undefined, labels, ""));
    for (const { type, name } of resolveTargets(objects, targets)) {
      const resource = type.resource.storedAs;
      this.names.set(resource, (this.names.get(resource) ?? new Set()).add(name));
      this.selectors.set(resource, parseSelectors(type, labels, fields));
    }
  }

  matchesName({ key, resource, namespace, name }: BackupObjectName): boolean {
    const { namespace: wanted, keyPrefixes = [] } = this.filter;
    if (keyPrefixes.length > 0) return keyPrefixes.some((prefix) => key.startsWith(prefix));
    if (this.names.size === 0) return wanted === undefined || wanted === (resource === "namespaces" ? name : namespace);
    const names = this.names.get(resource);
    // As in kubectl, a namespace does not exclude a cluster-scoped type.
    const isInScope = wanted === undefined || namespace === "" || namespace === wanted;
    return isInScope && names !== undefined && (names.has(undefined) || names.has(name));
  }

  selects(resource: string, object: KubeObject): boolean {
    return !this.hasSelectors || selects(this.selectors.get(resource) ?? this.selectors.get("")!, object);
  }
}
