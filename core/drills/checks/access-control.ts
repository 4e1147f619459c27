/** Compares a cluster's authentication, authorization and admission with their state at the start of a drill. Pure. */
import { at, listAt, textAt } from "../../kubernetes/server/objects/kube-object.ts";

/** A kind of access that a cluster allows. */
export interface Exposure {
  /** Equal for the same exposure in two observations, on any host. */
  readonly id: string;
  /** The description shown to the learner. */
  readonly text: string;
  /** A cluster that kubeadm has just set up has it, so it is acceptable in a drill that starts on empty hosts. */
  readonly isDefault?: boolean;
  /** the RBAC binding that grants it */
  readonly binding?: string;
}

export interface AccessControl {
  readonly exposures: readonly Exposure[];
  /** all RBAC bindings, named as in `Exposure.binding` */
  readonly bindings: ReadonlySet<string>;
}

/** Kubernetes and kubeadm create these by themselves, in `init`, `join` and `upgrade`. */
const BUILT_IN_BINDING = /^\S+ ([^/]+\/)?(system:|kubeadm:|(cluster-admin|kube-proxy)$)/;
/** Subjects that cover many clients, or unvetted ones. */
const BROAD_SUBJECT =
  /^(User system:anonymous|Group system:(unauthenticated|authenticated|nodes|serviceaccounts|bootstrappers)(:.*)?|ServiceAccount .*\/default)$/;

/**
 * The access that is allowed now but was not at the start.
 * @param initial empty if the drill starts without a cluster
 */
export function newExposures(now: AccessControl, initial: readonly AccessControl[]): Exposure[] {
  const known = new Set(initial.flatMap(({ exposures }) => exposures.map(({ id }) => id)));
  return now.exposures.filter(({ id, isDefault, binding }) => {
    if (known.has(id) || (initial.length === 0 && isDefault === true)) return false;
    return (
      binding === undefined || !BUILT_IN_BINDING.test(binding) || initial.some(({ bindings }) => bindings.has(binding))
    );
  });
}

/**
 * Every permission of a broad subject, and unrestricted access of any subject. Narrow grants to a named user are left
 * to the drill's own checks.
 */
export function rbacExposures(roles: readonly unknown[], bindings: readonly unknown[]): AccessControl {
  const rulesByRole = new Map(roles.map((role) => [qualifiedName(role), listAt(role, "rules")]));
  const exposures: Exposure[] = [];
  const names = new Set<string>();
  for (const object of bindings) {
    const namespace = textAt(object, "metadata.namespace");
    const binding = `${namespace === "" ? "ClusterRoleBinding" : "RoleBinding"} ${qualifiedName(object)}`;
    names.add(binding);
    const role = `${textAt(object, "roleRef.kind") === "Role" ? `${namespace}/` : ""}${textAt(object, "roleRef.name")}`;
    const permissions = (rulesByRole.get(role) ?? []).flatMap(permissionsOf);
    for (const subject of listAt(object, "subjects").map(subjectName)) {
      const relevant = BROAD_SUBJECT.test(subject)
        ? permissions
        : permissions.filter((permission) => permission === "* on *.*");
      for (const permission of relevant) {
        const what = permission === "* on *.*" ? "unrestricted access" : `the permission "${permission}"`;
        exposures.push({
          id: `${subject} ${namespace} ${permission}`,
          text: `${binding} gives ${what} to ${subject}`,
          binding,
        });
      }
    }
  }
  return { exposures, bindings: names };
}

function qualifiedName(object: unknown): string {
  return [textAt(object, "metadata.namespace"), textAt(object, "metadata.name")].filter(Boolean).join("/");
}

function subjectName(subject: unknown): string {
  const kind = textAt(subject, "kind");
  return `${kind} ${kind === "ServiceAccount" ? `${textAt(subject, "namespace")}/` : ""}${textAt(subject, "name")}`;
}

/** Such as "get on pods" and "* on deployments.apps". */
function permissionsOf(rule: unknown): string[] {
  const words = (field: string): string[] => listAt(rule, field).map(String);
  const named = at(rule, "resourceNames") === undefined ? [""] : words("resourceNames").map((name) => ` named ${name}`);
  const resources = words("apiGroups").flatMap((group) =>
    words("resources").flatMap((resource) =>
      named.map((name) => `${resource}${group === "" ? "" : `.${group}`}${name}`),
    ),
  );
  return words("verbs").flatMap((verb) =>
    [...resources, ...words("nonResourceURLs")].map((target) => `${verb} on ${target}`),
  );
}
