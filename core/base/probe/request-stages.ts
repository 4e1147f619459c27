/** What happened to one request inside an API server, stage by stage. It holds no Secret value and no credential. */

/**
 * In the order in which a write passes them. "decoding" finds the resource and reads the options and the body,
 * "mutation" is mutating admission, and "admission" is validating admission.
 */
export const STAGES = [
  "authentication",
  "authorization",
  "decoding",
  "mutation",
  "validation",
  "admission",
  "storage",
] as const;
export type Stage = (typeof STAGES)[number];

export interface TracedUser {
  readonly name: string;
  readonly groups: readonly string[];
}

export interface Identity {
  /** such as "client certificate", "bearer token" or "no credentials" */
  readonly method: string;
  /** absent if the credentials were rejected */
  readonly user?: TracedUser;
  /** why they were rejected, as the API server logs it; the client is not told */
  readonly failure?: string;
  readonly impersonated?: TracedUser;
}

/** An object of RBAC, or a binding's subject. */
export interface RbacName {
  readonly kind: string;
  /** "" if it has none */
  readonly namespace: string;
  readonly name: string;
}

/** Why a request is allowed. "masters": the user is in system:masters. "path": a health endpoint. */
export type Grant =
  | { readonly by: "AlwaysAllow" | "Node" | "masters" | "path" }
  | {
      readonly by: "RBAC";
      readonly binding: RbacName;
      readonly subject: RbacName;
      readonly role: RbacName;
      /** the rule's fields, such as verbs and resources */
      readonly rule: Readonly<Record<string, readonly string[]>>;
    };

export interface FieldChange {
  readonly op: "added" | "changed" | "removed";
  /** such as spec.containers[web].image */
  readonly path: string;
  /** the new value; absent unless the field is known to hold no secret */
  readonly value?: string;
}

/** An admission plugin or a webhook. */
export interface Admitter {
  readonly name: string;
  /** the name of a webhook's configuration; absent for a plugin */
  readonly configuration?: string;
}

/** A plugin or webhook that ran, and did not refuse the request. */
export interface AdmissionStep extends Admitter {
  readonly stage: Stage;
  /** the call to the webhook failed, and its failurePolicy is Ignore */
  readonly ignored?: boolean;
  readonly changes: readonly FieldChange[];
  /** number of further changes that were omitted */
  readonly moreChanges: number;
}

export interface Refusal {
  readonly stage: Stage;
  /** the plugin or webhook that was running */
  readonly by?: Admitter;
  /** the stage that was waiting for etcd, if the request failed in storage before it got there itself */
  readonly during?: Stage;
}

export interface RequestStages {
  /** absent for an in-process controller */
  readonly identity?: Identity;
  readonly grant?: Grant;
  readonly passed: readonly Stage[];
  readonly steps: readonly AdmissionStep[];
  /** absent if the request succeeded, or failed outside the stages, such as in a call to a kubelet */
  readonly refusal?: Refusal;
}
