/**
 * Warnings for fields of a pod or pod template that are valid but deprecated or probably unintended (kubernetes
 * pkg/api/pod, warnings).
 */
import { at, numberAt, textAt } from "../objects/kube-object.ts";
import {
  annotationsIn,
  below,
  claimSpec,
  driversIn,
  itemsOf,
  keysIn,
  NODE_LABELS,
  nodeLabel,
  nodeTerm,
  OLD_POD_DRIVERS,
  type Warnings,
  wholeBytes,
} from "./fields.ts";

const REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution";
const PREFERRED = "preferredDuringSchedulingIgnoredDuringExecution";
const IN_BYTES = ["memory", "ephemeral-storage"];
const SECCOMP = 'non-functional in v1.27+; use the "seccompProfile" field instead';
const SYSCTLS = 'non-functional in v1.11+; use the "sysctls" field instead';
const OLD_ANNOTATIONS = {
  "scheduler.alpha.kubernetes.io/critical-pod": 'non-functional in v1.16+; use the "priorityClassName" field instead',
  "security.alpha.kubernetes.io/sysctls": SYSCTLS,
  "security.alpha.kubernetes.io/unsafe-sysctls": SYSCTLS,
};

/** @param path of the template; "" for a pod. The order is Kubernetes' own. */
export function* podWarnings(pod: unknown, path: string): Warnings {
  const spec = at(pod, "spec");
  const here = below(path, "spec");
  yield* placement(spec, here);
  yield* annotationsIn(pod, path, OLD_ANNOTATIONS);
  for (const [volume, place] of itemsOf(spec, "volumes", here)) {
    yield* driversIn(volume, place, OLD_POD_DRIVERS);
    yield* claimSpec(at(volume, "ephemeral.volumeClaimTemplate.spec"), `${place}.ephemeral.volumeClaimTemplate.spec`);
  }
  for (const [alias, place] of repeated(itemsOf(spec, "hostAliases", here), "ip"))
    yield `${place}.ip: duplicate ip ${quoted(alias, "ip")}`;
  const secrets = itemsOf(spec, "imagePullSecrets", here);
  for (const [secret, place] of repeated(secrets, "name"))
    yield `${place}.name: duplicate name ${quoted(secret, "name")}`;
  for (const [secret, place] of secrets)
    if (textAt(secret, "name") === "") yield `${place}.name: invalid empty name ""`;
  for (const resource of IN_BYTES) yield* wholeBytes(spec, "overhead", resource, here);
  if (!secured(spec, "seccompProfile"))
    yield* annotationsIn(pod, path, { "seccomp.security.alpha.kubernetes.io/pod": SECCOMP });
  const containers = ["initContainers", "containers"].flatMap((field) => itemsOf(spec, field, here));
  for (const [container, place] of containers) {
    yield* annotationsIn(pod, path, annotationsFor(container, spec));
    for (const resource of IN_BYTES)
      for (const field of ["resources.limits", "resources.requests"])
        yield* wholeBytes(container, field, resource, place);
    yield* hiddenVariables(container, place);
  }
  const allPorts = containers.flatMap(([container, place]) => itemsOf(container, "ports", place));
  yield* ports(allPorts);
  for (const [port, place] of repeated(allPorts, "name")) {
    const [, first] = allPorts.find(([other]) => textAt(other, "name") === textAt(port, "name"))!;
    if (textAt(port, "name") !== "")
      yield `${place}: duplicate port name ${quoted(port, "name")} with ${first}, services and probes that select ports by name will use ${first}`;
  }
  if (numberAt(spec, "terminationGracePeriodSeconds", 0) < 0)
    yield `${here}.terminationGracePeriodSeconds: must be >= 0; negative values are invalid and will be treated as 1`;
  for (const affinity of ["affinity.podAffinity", "affinity.podAntiAffinity"]) {
    for (const [term, place] of itemsOf(spec, `${affinity}.${REQUIRED}`, here)) yield* choosesPods(term, place);
    for (const [term, place] of itemsOf(spec, `${affinity}.${PREFERRED}`, here))
      yield* choosesPods(at(term, "podAffinityTerm"), `${place}.podAffinityTerm`);
  }
}

type Items = ReturnType<typeof itemsOf>;

const quoted = (value: unknown, field: string): string => JSON.stringify(textAt(value, field));
const secured = (value: unknown, profile: string): boolean => at(value, `securityContext.${profile}`) !== undefined;

/** The items that repeat an earlier item's value in this field. */
function repeated(items: Items, field: string): Items {
  const seen = new Set<string>();
  return items.filter(([item]) => seen.size === seen.add(textAt(item, field)).size);
}

function* placement(spec: unknown, path: string): Warnings {
  yield* keysIn(at(spec, "nodeSelector"), NODE_LABELS, (key) => `${path}.nodeSelector[${key}]`);
  for (const [term, place] of itemsOf(spec, `affinity.nodeAffinity.${REQUIRED}.nodeSelectorTerms`, path))
    yield* nodeTerm(term, place);
  for (const [term, place] of itemsOf(spec, `affinity.nodeAffinity.${PREFERRED}`, path))
    yield* nodeTerm(at(term, "preference"), `${place}.preference`);
  for (const [constraint, place] of itemsOf(spec, "topologySpreadConstraints", path)) {
    yield* nodeLabel(constraint, "topologyKey", place);
    yield* choosesPods(constraint, place);
  }
}

function* choosesPods(term: unknown, path: string): Warnings {
  if (at(term, "labelSelector") === undefined)
    yield `${path}.labelSelector: a null labelSelector results in matching no pod`;
}

/** An annotation alongside its replacement field may be intended for older clusters. */
function annotationsFor(container: unknown, spec: unknown): Record<string, string> {
  const name = textAt(container, "name");
  const advice: Record<string, string> = {};
  if (!secured(container, "seccompProfile")) advice[`container.seccomp.security.alpha.kubernetes.io/${name}`] = SECCOMP;
  if (!secured(container, "appArmorProfile") && !secured(spec, "appArmorProfile"))
    advice[`container.apparmor.security.beta.kubernetes.io/${name}`] =
      'deprecated since v1.30; use the "appArmorProfile" field instead';
  return advice;
}

/** `PATH: $(PATH):/opt` extends the previous definition, and is intentional. */
function* hiddenVariables(container: unknown, path: string): Warnings {
  for (const [variable, place] of repeated(itemsOf(container, "env", path), "name")) {
    const [value, earlier] = [textAt(variable, "value"), `$(${textAt(variable, "name")})`];
    if (value === earlier || !value.includes(earlier))
      yield `${place}: hides previous definition of ${quoted(variable, "name")}, which may be dropped when using apply`;
  }
}

/** The containers of a pod share its ports. */
function* ports(all: Items): Warnings {
  const known = new Map<string, { readonly address: string; readonly outer: number; readonly place: string }[]>();
  for (const [port, place] of all) {
    const [address, outer, inner, protocol] = [
      textAt(port, "hostIP"),
      numberAt(port, "hostPort", 0),
      textAt(port, "containerPort"),
      textAt(port, "protocol"),
    ];
    if (address !== "" && outer === 0)
      yield `${place}: hostIP set without hostPort: {Name:${textAt(port, "name")} HostPort:0 ContainerPort:${inner} Protocol:${protocol} HostIP:${address}}`;
    const others = known.get(`${inner}/${protocol}`) ?? [];
    for (const other of others) {
      if (other.outer === outer && other.address === address)
        yield `${place}: duplicate port definition with ${other.place}`;
      else if (other.outer === 0 || outer === 0) yield `${place}: overlapping port definition with ${other.place}`;
      else if (other.outer === outer && [address, other.address].includes(""))
        yield `${place}: dangerously ambiguous port definition with ${other.place}`;
    }
    others.push({ address, outer, place });
    known.set(`${inner}/${protocol}`, others);
  }
}
