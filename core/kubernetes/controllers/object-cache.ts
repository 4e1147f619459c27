/** A watch-fed cache of one resource, indexed by name, controller, labels and node, like an informer's store. Pure. */
import type { KubeObject } from "../schema/index.ts";
import { textAt } from "../server/objects/kube-object.ts";

export type Labels = Readonly<Record<string, string>>;

const keyOf = ({ metadata }: KubeObject): string => `${metadata.namespace ?? ""}/${metadata.name ?? ""}`;
const labelTerms = (namespace: string, labels: Labels): string[] =>
  Object.entries(labels).map(([name, value]) => `${namespace}/${name}=${value}`);

/** An object's index keys: its controller's UID, its namespace, each label within that namespace, and a pod's node. */
function termsOf(object: KubeObject): string[] {
  const { namespace = "", labels = {}, ownerReferences = [] } = object.metadata;
  return [
    ...(object.kind === "Pod" ? [`node ${textAt(object, "spec.nodeName")}`] : []),
    ...ownerReferences.filter(({ controller }) => controller === true).map(({ uid }) => `uid ${uid}`),
    `${namespace}/`,
    ...labelTerms(namespace, labels),
  ];
}

export class ObjectCache {
  private readonly objects = new Map<string, KubeObject>();
  private readonly byTerm = new Map<string, Map<string, KubeObject>>();
  /** the lists of `onNode`, by term */
  private readonly lists = new Map<string, readonly KubeObject[]>();

  all(): KubeObject[] {
    return [...this.objects.values()];
  }

  get(namespace: string, name: string): KubeObject | undefined {
    return this.objects.get(`${namespace}/${name}`);
  }

  ownedBy(owner: KubeObject): KubeObject[] {
    return this.found(`uid ${owner.metadata.uid ?? ""}`);
  }

  /** @param name "" for the pods that have no node @returns the same list until one of its pods changes */
  onNode(name: string): readonly KubeObject[] {
    const term = `node ${name}`;
    if (!this.lists.has(term)) this.lists.set(term, this.found(term));
    return this.lists.get(term)!;
  }

  /** The objects in a namespace that have all these labels. */
  labelled(namespace: string, labels: Labels): KubeObject[] {
    const size = (term: string): number => this.byTerm.get(term)?.size ?? 0;
    const [rarest = `${namespace}/`] = labelTerms(namespace, labels).sort((a, b) => size(a) - size(b));
    return this.found(rarest).filter(({ metadata }) =>
      Object.entries(labels).every(([name, value]) => metadata.labels?.[name] === value),
    );
  }

  set(object: KubeObject): void {
    const [key, terms] = [keyOf(object), termsOf(object)];
    // the object keeps its position under unchanged index keys
    this.unlist(key, terms);
    this.objects.set(key, object);
    for (const term of terms) {
      this.lists.delete(term);
      this.byTerm.set(term, (this.byTerm.get(term) ?? new Map<string, KubeObject>()).set(key, object));
    }
  }

  delete(object: KubeObject): void {
    this.unlist(keyOf(object), []);
    this.objects.delete(keyOf(object));
  }

  private found(term: string): KubeObject[] {
    return [...(this.byTerm.get(term)?.values() ?? [])];
  }

  private unlist(key: string, but: readonly string[]): void {
    const before = this.objects.get(key);
    for (const term of before === undefined ? [] : termsOf(before)) {
      this.lists.delete(term);
      const listed = this.byTerm.get(term);
      if (!but.includes(term) && listed?.delete(key) === true && listed.size === 0) this.byTerm.delete(term);
    }
  }
}
