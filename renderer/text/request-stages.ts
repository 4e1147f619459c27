/** Strings of a request's stages. */
import { plural } from "../../core/base/text/numbers.ts";
import type { Admitter, Grant, RbacName, Stage, TracedUser } from "../../core/contract/kubernetes/state.ts";

const rbacName = ({ kind, name }: RbacName): string => `${kind} ${name}`;

export const stagesText = {
  title: "Inside the API server",
  details: "Details",
  names: {
    authentication: "Authentication",
    authorization: "Authorization",
    decoding: "Decoding",
    mutation: "Mutating admission",
    validation: "Validation",
    admission: "Validating admission",
    storage: "Storage",
  } satisfies Record<Stage, string>,
  shortNames: { mutation: "Mutation", admission: "Admission" } as Partial<Record<Stage, string>>,
  states: {
    passed: "passed",
    refused: "failed",
    unfinished: "not finished",
    unreached: "not reached",
    skipped: "skipped",
  },
  unreached: "Not reached",
  unfinished: "Not finished: it was waiting for etcd",
  onlyWrites: "Only for writes",
  notForDeletes: "Not for deletes",
  inProcess: "Skipped: this controller runs inside the API server",
  notRun: "Not run for this request",

  user: ({ name }: TracedUser, method: string) =>
    method === "no credentials" ? `${name}, with no credentials` : `${name}, by ${method}`,
  impersonated: ({ name }: TracedUser) => `Impersonates ${name}`,
  groups: ({ groups }: TracedUser) => `Groups: ${groups.join(", ")}`,
  rejected: (method: string) => (method === "no credentials" ? "No credentials" : `The ${method} was rejected`),
  logged: (failure: string) => `The API server's log says: ${failure}`,
  notImpersonated: "This user may not impersonate",
  denied: (user: string) => `No rule allows this for ${user}`,
  grant: (grant: Grant): string =>
    grant.by === "RBAC"
      ? `${rbacName(grant.binding)} gives ${rbacName(grant.role)} to ${rbacName(grant.subject)}`
      : {
          AlwaysAllow: "Allowed by --authorization-mode=AlwaysAllow",
          Node: "Allowed by the Node authorizer",
          masters: "The group system:masters may do everything",
          path: "Everyone may read the health endpoints",
        }[grant.by],
  rule: (rule: Readonly<Record<string, readonly string[]>>) =>
    ["verbs", "apiGroups", "resources", "resourceNames", "nonResourceURLs"]
      .flatMap((field) => (rule[field]?.length ? [`${field}: [${rule[field].map((v) => v || '""').join(", ")}]`] : []))
      .join("  "),

  admitter: ({ name, configuration }: Admitter) => (configuration === undefined ? name : `webhook ${name}`),
  refusedBy: ({ name, configuration }: Admitter, stage: Stage) =>
    configuration === undefined
      ? `Refused by the plugin ${name}`
      : `Stopped at the webhook ${name} of ${stage === "mutation" ? "Mutating" : "Validating"}WebhookConfiguration ${configuration}`,
  waited: (admitter: string) => `etcd did not answer a read by ${admitter}`,
  unchanged: (names: readonly string[]) => `No change by ${names.join(", ")}`,
  allowedBy: (names: readonly string[]) => `Allowed by ${names.join(", ")}`,
  ignored: (name: string) => `The call to ${name} failed, and its failurePolicy is Ignore`,
  noAdmitter: "No plugin or webhook applies",
  signs: { added: "+", changed: "~", removed: "-" },
  moreChanges: (n: number) => `and ${plural(n, "more field")}`,
  valid: "The object is valid",
  invalid: "The object is not valid",
  undecoded: "The API server could not use the request",
  dryRun: "Dry run: nothing was written",
  unwritten: "Nothing changed, so nothing was written",
  read: { etcd: "Read from etcd", cache: "Read from the watch cache", own: "The watch is open" },
  failedAfter: (time: string) => `Failed after ${time}`,
  notFound: "No such object",
};
