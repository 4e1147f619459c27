/** `kubectl describe`: a human-readable description of an object and its events. */
import { flag, type KubectlCommand } from "../command.ts";
import { describeCronJob, describeJob } from "../describers/batch.ts";
import {
  describeConfigMap,
  describeBinding,
  describeRole,
  describeSecret,
  describeServiceAccount,
} from "../describers/configuration.ts";
import { describeLimitRange, describeNamespace, describeQuota } from "../describers/limits.ts";
import { describeNode } from "../describers/node.ts";
import { type Describer, Page } from "../describers/page.ts";
import { describePod } from "../describers/pod.ts";
import { describeBudget, describeNetworkPolicy, describePriorityClass } from "../describers/policies.ts";
import {
  describeEndpoints,
  describeIngress,
  describeIngressClass,
  describeService,
  describeSlice,
} from "../describers/service.ts";
import { describeSigningRequest } from "../describers/signing-request.ts";
import { describeClaim, describeDriversOfNode, describeStorageClass, describeVolume } from "../describers/storage.ts";
import {
  describeAutoscaler,
  describeDaemonSet,
  describeDeployment,
  describeReplicaSet,
  describeStatefulSet,
} from "../describers/workloads.ts";
import { isReason, KubectlError, throwAll } from "../failures.ts";
import type { Info } from "../objects/infos.ts";
import { isPlainObject, type Json, textOf } from "../objects/json.ts";
import { infosOf, selectedObjects } from "../objects/targets.ts";
import { tabbed } from "../output/tabwriter.ts";
import type { Session } from "../session.ts";
import { ALL_NAMESPACES_FLAG, FILE_FLAGS, SELECTOR_FLAG } from "./flags.ts";

const ACRONYMS = new Set(["API", "URL", "UID", "OSB", "GUID"]);

/** "creationTimestamp" as "Creation Timestamp", "apiVersion" as "API Version", "max-age" as "Max - Age". */
function heading(session: Session, name: string): string {
  if (!/^[a-zA-Z-]+$/.test(name)) return name;
  const words = name
    .replace(/([a-z])([A-Z])/g, "$1 $2")
    .replace(session.has("describedAcronyms") ? /\b([A-Z])([A-Z][a-z])/g : /([A-Z])([A-Z][a-z])/g, "$1 $2")
    .replace(/-+/g, " $& ")
    .trim()
    .split(" ");
  return words
    .map((word) => (ACRONYMS.has(word.toUpperCase()) ? word.toUpperCase() : word[0]!.toUpperCase() + word.slice(1)))
    .join(" ");
}

function outline(session: Session, value: Json, level: number): string {
  const indent = "  ".repeat(level);
  const reported = (one: unknown): string => (one === null ? "<nil>" : textOf(one));
  return Object.keys(value)
    .sort()
    .map((name) => {
      const one = value[name];
      const head = `${indent}${heading(session, name)}:`;
      if (isPlainObject(one)) return `${head}\n${outline(session, one, level + 1)}`;
      if (Array.isArray(one))
        return `${head}\n${one.map((item) => (isPlainObject(item) ? outline(session, item, level + 1) : `${indent}  ${reported(item)}\n`)).join("")}`;
      return `${head}\t${reported(one)}\n`;
    })
    .join("");
}

/** The types that have their own describer, by "Kind.group". */
const DESCRIBERS: Readonly<Record<string, Describer>> = {
  Pod: describePod,
  Node: describeNode,
  Service: describeService,
  Endpoints: describeEndpoints,
  ConfigMap: describeConfigMap,
  Secret: describeSecret,
  Namespace: describeNamespace,
  ResourceQuota: describeQuota,
  LimitRange: describeLimitRange,
  "NetworkPolicy.networking.k8s.io": describeNetworkPolicy,
  "PodDisruptionBudget.policy": describeBudget,
  "PriorityClass.scheduling.k8s.io": describePriorityClass,
  ServiceAccount: describeServiceAccount,
  "Deployment.apps": describeDeployment,
  "ReplicaSet.apps": describeReplicaSet,
  ReplicationController: describeReplicaSet,
  "DaemonSet.apps": describeDaemonSet,
  "StatefulSet.apps": describeStatefulSet,
  "Job.batch": describeJob,
  "CronJob.batch": describeCronJob,
  PersistentVolumeClaim: describeClaim,
  PersistentVolume: describeVolume,
  "StorageClass.storage.k8s.io": describeStorageClass,
  "CSINode.storage.k8s.io": describeDriversOfNode,
  "HorizontalPodAutoscaler.autoscaling": describeAutoscaler,
  "EndpointSlice.discovery.k8s.io": describeSlice,
  "Ingress.networking.k8s.io": describeIngress,
  "IngressClass.networking.k8s.io": describeIngressClass,
  "CertificateSigningRequest.certificates.k8s.io": describeSigningRequest,
  "Role.rbac.authorization.k8s.io": describeRole,
  "ClusterRole.rbac.authorization.k8s.io": describeRole,
  "RoleBinding.rbac.authorization.k8s.io": describeBinding,
  "ClusterRoleBinding.rbac.authorization.k8s.io": describeBinding,
};

/** The generic describer, which prints all fields. */
const describeAnything: Describer = async (page, info) => {
  const {
    name: _,
    namespace: __,
    labels: ___,
    annotations: ____,
    managedFields: _____,
    ...metadata
  } = info.object.metadata;
  page.head(info);
  page.text += outline(page.session, { ...info.object, metadata }, 0);
  await page.events(info);
};

/** @param isAlone whether the command selected exactly this object, and not by a prefix */
async function describeOne(session: Session, info: Info, isAlone: boolean): Promise<string> {
  const { flags } = session;
  const { kind, group } = info.mapping;
  const byDefault = isAlone || !session.has("describedEventsOfOneObject");
  const page = new Page(session, flags.changed("show-events") ? flags.bool("show-events") : byDefault);
  await (DESCRIBERS[group === "" ? kind : `${kind}.${group}`] ?? describeAnything)(page, info, session);
  return tabbed(page.text);
}

/** Treats a name that matches no object as a prefix. @returns whether any object matched */
async function describeByBeginning(session: Session, errors: readonly unknown[]): Promise<boolean> {
  const [type = "", name = ""] = session.args;
  if (session.args.length !== 2 || type.includes("/") || !errors.some((error) => isReason(error, "NotFound")))
    return false;
  const infos = (await infosOf(session, [type], { namesNeeded: false })).infos.filter((info) =>
    info.name.startsWith(name),
  );
  for (const info of infos) session.print(`${await describeOne(session, info, false)}\n`);
  return infos.length > 0;
}

export const describe: KubectlCommand = {
  name: "describe",
  use: "(-f FILENAME | TYPE [NAME_PREFIX | -l label] | TYPE/NAME)",
  short: "Show details of objects and their events",
  flags: [
    ...FILE_FLAGS,
    SELECTOR_FLAG,
    ALL_NAMESPACES_FLAG,
    flag.bool("show-events", "show related events; since 1.36, several objects need this flag", { default: "true" }),
    flag.int("chunk-size", 500, "number of objects per list request"),
  ],
  run: async (session) => {
    const { flags, args } = session;
    const { infos, errors } = await selectedObjects(session, args, {
      namesNeeded: false,
      nothing:
        'You must specify the type of resource to describe. Use "kubectl api-resources" for a complete list of supported resources.',
    });
    if (await describeByBeginning(session, errors)) return undefined;
    for (const [index, info] of infos.entries())
      session.print(
        `${index > 0 ? "\n\n" : ""}${await describeOne(session, info, infos.length === 1 && errors.length === 0)}`,
      );
    if (infos.length === 0 && errors.length === 0)
      session.warn(`No resources found${flags.bool("all-namespaces") ? "" : ` in ${session.namespace} namespace.`}\n`);
    if (args.length === 0 && infos.length === 0) throw new KubectlError("required resource not specified");
    throwAll(errors);
    return undefined;
  },
};
