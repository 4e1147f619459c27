/**
 * Enforces the Pod Security Standards that a namespace's labels select, with the messages of their latest version
 * (admission plugin PodSecurity). Pure.
 */
import type { KubeObject } from "../../schema/index.ts";
import { containersOf } from "../objects/amounts.ts";
import { forbidden } from "../api-error.ts";
import { at, isPlainObject, type JsonMap, listAt, textAt } from "../objects/kube-object.ts";
import type { Write } from "./write.ts";

/** @returns the violation, or false if there is none */
type Check = (pod: JsonMap) => string | false;

const LABEL = "pod-security.kubernetes.io";
const USUAL_CAPABILITIES =
  "AUDIT_WRITE CHOWN DAC_OVERRIDE FOWNER FSETID KILL MKNOD NET_BIND_SERVICE SETFCAP SETGID SETPCAP SETUID SYS_CHROOT".split(
    " ",
  );
const SAFE_VOLUMES = [
  "name",
  "configMap",
  "csi",
  "downwardAPI",
  "emptyDir",
  "ephemeral",
  "persistentVolumeClaim",
  "projected",
  "secret",
];
const SAFE_SYSCTL =
  /^(kernel\.shm_rmid_forced|net\.ipv4\.(ip_local_port_range|ip_local_reserved_ports|ip_unprivileged_port_start|ping_group_range|tcp_(syncookies|fin_timeout|keepalive_\w+|[rw]mem)))$/;

const quoted = (words: readonly unknown[]): string => words.map((one) => JSON.stringify(one)).join(", ");
const named = (noun: string, some: readonly unknown[]): string =>
  `${noun}${some.length === 1 ? "" : "s"} ${quoted(some.map((one) => at(one, "name")))}`;
const setting = (holder: unknown, path: string): unknown => at(holder, `securityContext.${path}`);
const containers = (pod: JsonMap, is: (container: JsonMap) => boolean): JsonMap[] => containersOf(pod).filter(is);
const added = (container: JsonMap): string[] => listAt(container, "securityContext.capabilities.add").map(String);
const distinct = (words: readonly string[]): string[] => [...new Set(words)].sort();

/** Names the pod and containers that set such a value, as in `pod and container "c"`; "" if none do. */
function setters(pod: JsonMap, path: string, value: unknown): string {
  const some = containers(pod, (one) => setting(one, path) === value);
  return [
    ...(setting(pod["spec"], path) === value ? ["pod"] : []),
    ...(some.length > 0 ? [named("container", some)] : []),
  ].join(" and ");
}

function mustSet(title: string, path: string, is: (value: unknown) => boolean, words: string): Check {
  return (pod) => {
    const some = containers(pod, (one) => is(setting(one, path)));
    return some.length > 0 && `${title} (${named("container", some)} ${words})`;
  };
}

function forbiddenCapabilities(pod: JsonMap, allowed: readonly string[]): string | false {
  const beyond = (container: JsonMap): string[] => added(container).filter((one) => !allowed.includes(one));
  const some = containers(pod, (one) => beyond(one).length > 0);
  return (
    some.length > 0 &&
    `${named("container", some)} must not include ${quoted(distinct(some.flatMap(beyond)))} in securityContext.capabilities.add`
  );
}

const capabilities: Check = (pod) => {
  const detail = forbiddenCapabilities(pod, USUAL_CAPABILITIES);
  return detail && `non-default capabilities (${detail})`;
};
const hostNamespaces: Check = (pod) => {
  const shared = ["hostNetwork", "hostPID", "hostIPC"].filter((name) => at(pod, `spec.${name}`) === true);
  return shared.length > 0 && `host namespaces (${shared.map((name) => `${name}=true`).join(", ")})`;
};
const hostPaths: Check = (pod) => {
  const some = listAt(pod, "spec.volumes").filter((one) => at(one, "hostPath") !== undefined);
  return some.length > 0 && `hostPath volumes (${named("volume", some)})`;
};
const hostPorts: Check = (pod) => {
  const portsOf = (container: JsonMap): string[] =>
    listAt(container, "ports")
      .map((one) => textAt(one, "hostPort"))
      .filter((one) => Number(one) > 0);
  const some = containers(pod, (one) => portsOf(one).length > 0);
  const ports = distinct(some.flatMap(portsOf));
  return (
    some.length > 0 &&
    `hostPort (${named("container", some)} use${some.length === 1 ? "s" : ""} hostPort${ports.length === 1 ? "" : "s"} ${ports.join(", ")})`
  );
};
const privileged = mustSet(
  "privileged",
  "privileged",
  (value) => value === true,
  "must not set securityContext.privileged=true",
);
const unconfined: Check = (pod) => {
  const who = setters(pod, "seccompProfile.type", "Unconfined");
  return who !== "" && `seccompProfile (${who} must not set securityContext.seccompProfile.type to "Unconfined")`;
};
const sysctls: Check = (pod) => {
  const names = listAt(pod, "spec.securityContext.sysctls")
    .map((one) => textAt(one, "name"))
    .filter((name) => !SAFE_SYSCTL.test(name));
  return names.length > 0 && `forbidden sysctls (${names.join(", ")})`;
};

const escalation = mustSet(
  "allowPrivilegeEscalation != false",
  "allowPrivilegeEscalation",
  (value) => value !== false,
  "must set securityContext.allowPrivilegeEscalation=false",
);
const noCapabilities: Check = (pod) => {
  const keeping = containers(pod, (one) => !listAt(one, "securityContext.capabilities.drop").includes("ALL"));
  const details = [
    keeping.length > 0 && `${named("container", keeping)} must set securityContext.capabilities.drop=["ALL"]`,
    forbiddenCapabilities(pod, ["NET_BIND_SERVICE"]),
  ].filter(Boolean);
  return details.length > 0 && `unrestricted capabilities (${details.join("; ")})`;
};
const volumeTypes: Check = (pod) => {
  const typesOf = (volume: JsonMap): string[] => Object.keys(volume).filter((key) => !SAFE_VOLUMES.includes(key));
  const some = listAt(pod, "spec.volumes")
    .filter(isPlainObject)
    .filter((one) => typesOf(one).length > 0);
  const types = distinct(some.flatMap(typesOf));
  return (
    some.length > 0 &&
    `restricted volume types (${named("volume", some)} use${some.length === 1 ? "s" : ""} restricted volume type${types.length === 1 ? "" : "s"} ${quoted(types)})`
  );
};
/** The containers for which neither the container nor the pod sets this field. */
const unsaid = (pod: JsonMap, path: string): JsonMap[] =>
  containers(pod, (one) => (setting(one, path) ?? setting(pod["spec"], path)) === undefined);
const nonRoot: Check = (pod) => {
  const [who, silent] = [setters(pod, "runAsNonRoot", false), unsaid(pod, "runAsNonRoot")];
  if (who !== "") return `runAsNonRoot != true (${who} must not set securityContext.runAsNonRoot=false)`;
  return (
    silent.length > 0 &&
    `runAsNonRoot != true (pod or ${named("container", silent)} must set securityContext.runAsNonRoot=true)`
  );
};
const notUserZero: Check = (pod) => {
  const who = setters(pod, "runAsUser", 0);
  return who !== "" && `runAsUser=0 (${who} must not set runAsUser=0)`;
};
const confined: Check = (pod) => {
  const silent = unsaid(pod, "seccompProfile.type");
  return (
    unconfined(pod) ||
    (silent.length > 0 &&
      `seccompProfile (pod or ${named("container", silent)} must set securityContext.seccompProfile.type to "RuntimeDefault" or "Localhost")`)
  );
};

const LEVELS: Readonly<Record<string, readonly Check[]>> = {
  baseline: [capabilities, hostNamespaces, hostPaths, hostPorts, privileged, unconfined, sysctls],
  restricted: [
    hostNamespaces,
    hostPorts,
    privileged,
    sysctls,
    escalation,
    noCapabilities,
    volumeTypes,
    nonRoot,
    notUserZero,
    confined,
  ],
};

/** Rejects a violating pod, and warns about a violating pod template. @throws ApiError 403 */
export function checkSecurity({ type, object, context }: Write, namespace: KubeObject | undefined): void {
  const pod =
    object.kind === "Pod" ? object : (at(object, "spec.template") ?? at(object, "spec.jobTemplate.spec.template"));
  if (!isPlainObject(pod) || type.custom) return;
  const labels = namespace?.metadata.labels ?? {};
  const violation = (mode: string): string | undefined => {
    const level = labels[`${LABEL}/${mode}`] ?? "";
    const found = (LEVELS[level] ?? []).map((check) => check(pod)).filter(Boolean);
    return found.length === 0
      ? undefined
      : `PodSecurity "${level}:${labels[`${LABEL}/${mode}-version`] ?? "latest"}": ${found.join(", ")}`;
  };
  const refusal = object.kind === "Pod" ? violation("enforce") : undefined;
  if (refusal !== undefined) throw forbidden(type, object.metadata.name ?? "", `violates ${refusal}`);
  const warning = violation(labels[`${LABEL}/warn`] === undefined ? "enforce" : "warn");
  if (warning !== undefined) context.warn(`would violate ${warning}`);
}
