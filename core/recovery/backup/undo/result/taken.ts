/** Finds the names, addresses and ports that an object would get back, and that another object has by now. */
import type { BackupObjectName } from "../../../../contract/backups/report.ts";
import type { KubeObject } from "../../../../kubernetes/schema/index.ts";
import { at, listAt, textAt } from "../../../../kubernetes/server/objects/kube-object.ts";
import { remove } from "../../extract/clean.ts";
import { DEFINITIONS } from "../../objects/resources.ts";
import { subjectOf } from "../draft.ts";
import type { NamedObject, PlannedCluster } from "./planned-cluster.ts";
import type { Problem } from "./problem.ts";

interface Holding {
  /** such as "node port 30080" */
  readonly text: string;
  /** Only for what the API server allocates, and so never gives to two objects. */
  readonly remove?: () => void;
}

const HOLDINGS = new Map<string, (object: KubeObject) => Holding[]>([
  ["services", addressesOf],
  ["ingresses.networking.k8s.io", routesOf],
  [DEFINITIONS, namesOf],
]);

function addressesOf({ spec }: KubeObject): Holding[] {
  const ports = listAt(spec, "ports");
  const nodePort = (holder: unknown, field: string): Holding[] =>
    Number(at(holder, field)) > 0
      ? [{ text: `node port ${textAt(holder, field)}`, remove: () => remove(holder, [field]) }]
      : [];
  const texts = (...values: unknown[]): string[] =>
    [...new Set(values)].filter((ip) => typeof ip === "string").filter((ip) => ip !== "" && ip !== "None");
  return [
    ...texts(at(spec, "clusterIP"), ...listAt(spec, "clusterIPs")).map((ip) => ({
      text: `cluster IP ${ip}`,
      remove: () => remove(spec, ["clusterIP", "clusterIPs"]),
    })),
    ...nodePort(spec, "healthCheckNodePort"),
    ...ports.flatMap((port) => nodePort(port, "nodePort")),
    ...texts(at(spec, "loadBalancerIP"), ...listAt(spec, "externalIPs")).flatMap((ip) =>
      ports.map((port) => ({ text: `address ${ip}, port ${textAt(port, "port")}/${textAt(port, "protocol")}` })),
    ),
  ];
}

function routesOf({ spec, metadata }: KubeObject): Holding[] {
  const name = textAt(spec, "ingressClassName") || metadata.annotations?.["kubernetes.io/ingress.class"];
  return listAt(spec, "rules").flatMap((rule) =>
    listAt(rule, "http.paths").map((path) => ({
      text: `route ${textAt(rule, "host") || "*"}${textAt(path, "path") || "/"}${name ? ` of the class ${name}` : ""}`,
    })),
  );
}

function namesOf({ spec }: KubeObject): Holding[] {
  const names = ["kind", "singular", "plural"].map((field) => textAt(spec, `names.${field}`));
  return [...names, ...listAt(spec, "names.shortNames").map(String)]
    .filter((name) => name !== "")
    .map((name) => ({ text: `name ${name} in the group ${textAt(spec, "group")}` }));
}

export class Taken {
  private readonly known = new WeakMap<KubeObject, ReadonlySet<string>>();

  constructor(private readonly cluster: PlannedCluster) {}

  problems(subject: NamedObject, now: KubeObject | undefined): Problem[] {
    const { resource } = subject.name;
    return this.gained(subject, now).flatMap(({ text, remove: isAllocated }): Problem[] => {
      const holder = this.holderOf(subject.name, text, (key) => this.cluster.object(key));
      if (holder === undefined || (!isAllocated && this.heldEarlier(holder, text))) return [];
      const problem = { id: text, text: `Its ${text} belongs to ${subjectOf(holder)} by now.` };
      if (!isAllocated) return [{ ...problem, kind: "broken" }];
      const removeFrom = (object: KubeObject): void => {
        for (const one of HOLDINGS.get(resource)!(object)) if (one.text === text) one.remove!();
      };
      return [{ ...problem, kind: "allocated", removeFrom }];
    });
  }

  /** The keys of the objects that have its addresses in the copy, so that their steps must run first. */
  earlierHolders(subject: NamedObject, now: KubeObject | undefined): string[] {
    return this.gained(subject, now).flatMap(
      ({ text }) => this.holderOf(subject.name, text, (key) => this.cluster.inCopy(key))?.key ?? [],
    );
  }

  private gained({ name, object }: NamedObject, now: KubeObject | undefined): Holding[] {
    return (HOLDINGS.get(name.resource)?.(object) ?? []).filter(({ text }) => !this.holds(name, now, text));
  }

  private holderOf(
    { key, resource }: BackupObjectName,
    text: string,
    read: (key: string) => KubeObject | undefined,
  ): BackupObjectName | undefined {
    return this.cluster.names(resource).find((other) => other.key !== key && this.holds(other, read(other.key), text));
  }

  /** Two objects can share a route on purpose, as a canary does. */
  private heldEarlier(holder: BackupObjectName, text: string): boolean {
    const { backup, request } = this.cluster.draft;
    const entry = backup.objects.entry(holder.key, request.changes[0]!.revision - 1);
    return entry?.deletedAt === 0 && this.holds(holder, backup.objects.read(entry.record).object, text);
  }

  private holds({ resource }: BackupObjectName, object: KubeObject | undefined, text: string): boolean {
    if (object === undefined) return false;
    if (!this.known.has(object))
      this.known.set(object, new Set(HOLDINGS.get(resource)!(object).map((one) => one.text)));
    return this.known.get(object)!.has(text);
  }
}
