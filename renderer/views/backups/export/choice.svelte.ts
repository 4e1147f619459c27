/** What the export dialog selects. It begins with what its tab shows, which cannot change while it is open. */
import type { BackupSearch, BackupSelection } from "../../../../core/contract/backups/selection.ts";
import type { HelmReleaseName } from "../../../../core/contract/backups/state.ts";
import type { TimelineRow } from "../../../../core/contract/backups/timeline.ts";
import type { Inspection } from "../inspection.svelte.ts";

export type Scope = "keys" | "deletion" | "search" | "namespace" | "labels" | "helm" | "prefix";

export class ExportChoice {
  scope = $state<Scope>("search");
  /** "": none is chosen yet. null: all. */
  namespace = $state<string | null>("");
  /** separated by commas or spaces, each as TYPE or TYPE/NAME */
  types = $state("");
  labels = $state("");
  release = $state.raw<HelmReleaseName | null>(null);
  prefix = $state("");
  readonly keys: readonly string[];
  readonly before: TimelineRow | undefined;
  /** how many keys without Kubernetes the change deleted, if there were several; otherwise 0 */
  readonly deletedKeys: number = 0;
  /** the revision with which the dialog begins; null: the newest */
  readonly revision: number | null = null;
  readonly #search: BackupSearch;
  /** "" unless `keys` is the object that is shown */
  readonly #objectName: string;

  /** @param before the change to undo, instead of what the Objects tab shows */
  constructor({ search, opened, selected, isKubernetes, contents }: Inspection, before?: TimelineRow) {
    this.#search = search;
    this.before = before;
    if (before !== undefined) {
      this.keys = [before.key];
      this.revision = before.revision - 1;
      this.#objectName = before.name;
      if (before.resource === "" && before.cascade > 0) this.deletedKeys = 1 + before.cascade;
      this.#undo(before);
      return;
    }
    const row = opened?.row;
    const isNamespace = row?.resource === "namespaces";
    this.keys = selected.size > 0 ? [...selected] : row === undefined ? [] : [row.key];
    this.#objectName = this.keys.length === 1 && this.keys[0] === row?.key ? row!.name : "";
    // A value can be older than the history. It is then also the value at the history's first revision.
    if (opened?.revision !== undefined && this.keys.includes(opened.row.key))
      this.revision = Math.max(opened.revision, contents?.backup.compactRevision ?? 0);
    this.namespace = (isNamespace ? row.name : row?.namespace) || (search.namespace ?? "");
    if (search.kind.endsWith("/")) this.prefix = search.kind + (search.namespace ?? "");
    if (this.keys.length > 0) this.scope = isNamespace && this.#objectName !== "" ? "namespace" : "keys";
    else if (search.text !== "" || search.show === "deleted") this.scope = "search";
    else if (this.prefix !== "") this.scope = "prefix";
    else if (search.kind === "") this.scope = isKubernetes ? "namespace" : "prefix";
  }

  /** Deleting a namespace or a definition deletes all of its objects. */
  #undo({ change, resource, namespace, name, cascade }: TimelineRow): void {
    const isDeletion = change === "deleting" || change === "deleted";
    this.scope = isDeletion && resource === "namespaces" ? "namespace" : this.deletedKeys > 0 ? "deletion" : "keys";
    this.namespace = resource === "namespaces" ? name : namespace;
    if (isDeletion && cascade > 0 && resource === "customresourcedefinitions.apiextensions.k8s.io") {
      this.scope = "labels";
      this.types = name;
    }
  }

  /** null while a field has yet to be filled in */
  get selection(): BackupSelection | null {
    const { scope, namespace, release, prefix } = this;
    if (scope === "keys") return { keys: this.keys };
    if (scope === "deletion") return { deletedAt: this.before!.revision };
    if (scope === "search") return { search: this.#search };
    if (scope === "helm") return release && { namespace: release.namespace, helmRelease: release.name };
    if (scope === "prefix") return prefix === "" ? null : { prefixes: [prefix] };
    const where = { namespace: namespace ?? "", allNamespaces: !namespace };
    if (scope === "namespace") return namespace === "" ? null : where;
    const targets = [...this.types.matchAll(/([^\s,/]+)(?:\/([^\s,]+))?/g)].map(([, type, name]) => ({
      type: type!,
      name,
    }));
    const labels = this.labels.trim();
    return targets.length === 0 && labels === "" ? null : { ...where, targets, labels };
  }

  /** The name of the YAML file, which needs no quotes in a shell. */
  fileName(backupName: string): string {
    const subjects: Partial<Record<Scope, string>> = {
      keys: this.#objectName,
      namespace: this.namespace ?? "",
      helm: this.release?.name ?? "",
    };
    const subject = subjects[this.scope] || `${backupName.split(".")[0]}-objects`;
    const stem = subject.replace(/[^\w.-]+/g, "-").replace(/^[.-]+/, "");
    return `${stem.slice(0, 100) || "objects"}.yaml`;
  }
}
