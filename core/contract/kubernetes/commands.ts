/** The commands of the Kubernetes view. */
import * as v from "valibot";
import { integer, listUpTo, matching, textUpTo } from "../../base/schema/fields.ts";
import { type CommandTable, READS_LAB, replyOf } from "../command-entry.ts";
import { etcdKey, KEY_CHARS_MAX, keyBound, noArguments, onHost, wholeNumber } from "../fields.ts";
import type { SearchProgress } from "../keys/state.ts";
import type { DeletionTree, ObjectRelations } from "./object-relations.ts";
import type {
  ApiserverView,
  AuditFile,
  AuditRow,
  FollowedRequest,
  HostCertificate,
  KubeRequest,
  ObjectDetail,
  ObjectSummary,
  ResourceCount,
  SchedulingDecision,
} from "./state.ts";

const name = textUpTo(512);
const onRequests = v.object({
  requests: listUpTo(matching(/^[a-zA-Z0-9.-]{1,63}\/\d{1,9}\/\d{1,15}$/, "a request name"), 200),
});
/** A path below the registry's root, such as "deployments" or "services/specs". */
const resource = v.pipe(
  name,
  v.check((path) => !path.split("/").includes(""), "a resource path"),
);

export const kubernetesCommands = {
  /** The newest requests in the audit logs whose rows contain all these words (ignoring case), newest first. */
  "kubernetes.audit": {
    ...READS_LAB,
    args: v.object({ containing: name, heartbeats: v.boolean() }),
    reply: replyOf<{ files: readonly AuditFile[]; rows: readonly AuditRow[]; more: boolean }>(),
  },
  "kubernetes.certificates": {
    ...READS_LAB,
    args: onHost,
    reply: replyOf<{ certificates: readonly HostCertificate[] }>(),
  },
  /** Objects by resource and namespace, as of a revision (0: now). */
  "kubernetes.resources": {
    ...READS_LAB,
    args: v.object({ revision: wholeNumber }),
    reply: replyOf<{ resources: readonly ResourceCount[]; others: number; revision: number }>(),
  },
  /**
   * Objects of one resource in one namespace ("": all), after a key (base64, exclusive), whose names contain a text
   * (ignoring case). A page can be empty although there is `more`. `count` is of all objects after the key.
   */
  "kubernetes.objects": {
    ...READS_LAB,
    args: v.object({
      resource,
      namespace: name,
      after: keyBound,
      limit: integer(1, 1000),
      revision: wholeNumber,
      containing: v.optional(textUpTo(KEY_CHARS_MAX)),
    }),
    reply: replyOf<{
      objects: readonly ObjectSummary[];
      more: boolean;
      count: number;
      revision: number;
      searched: SearchProgress;
    }>(),
  },
  "kubernetes.object": {
    ...READS_LAB,
    args: v.object({ key: etcdKey, revision: wholeNumber }),
    reply: replyOf<{ found: ObjectDetail | null; revision: number }>(),
  },
  /** An object's owners and dependents, and what its deletion waits for; null if it is not stored or is unreadable. */
  "kubernetes.relations": { ...READS_LAB, args: v.object({ key: etcdKey }), reply: replyOf<ObjectRelations | null>() },
  /** The deletion in which the given requests (named by `requestName`) took part. */
  "kubernetes.deletion": { ...READS_LAB, args: onRequests, reply: replyOf<DeletionTree>() },
  /** Null if no decision for the pod with this UID was reported, or if it is no longer kept. */
  "kubernetes.scheduling": { ...READS_LAB, args: v.object({ uid: name }), reply: replyOf<SchedulingDecision | null>() },
  /** The current trace. Updates follow while a window is subscribed to "kubernetes". */
  "kubernetes.trace": {
    ...READS_LAB,
    args: noArguments,
    reply: replyOf<{ apiservers: readonly ApiserverView[]; requests: readonly KubeRequest[] }>(),
  },
  /** The given requests (named by `requestName`) and their consequences. */
  "kubernetes.follow": {
    ...READS_LAB,
    args: onRequests,
    reply: replyOf<{ requests: readonly FollowedRequest[]; more: boolean }>(),
  },
} satisfies CommandTable;
