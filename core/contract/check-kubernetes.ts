/** Validates the arguments of the Kubernetes view's commands. */
import type { KubernetesCommands } from "./kubernetes/state.ts";
import {
  anyText,
  bad,
  base64,
  bool,
  type Check,
  integer,
  key,
  KEY_CHARS_MAX,
  list,
  onHost,
  record,
  revision,
  searchText,
  text,
} from "./validators.ts";

type Args<K extends keyof KubernetesCommands> = KubernetesCommands[K]["args"];

const NAME_CHARS_MAX = 512;
const requestId = text(/^[a-zA-Z0-9.-]{1,63}\/\d{1,9}\/\d{1,15}$/, "a request name");
/** A resource path below the registry root, such as "deployments" or "services/specs". */
const place: Check<string> = (value, name) => {
  const words = anyText(NAME_CHARS_MAX)(value, name);
  return words !== "" && words.split("/").every((part) => part !== "")
    ? words
    : bad(`${name}: expected a resource path`);
};

export const kubernetesChecks: { readonly [K in keyof KubernetesCommands]: (args: unknown) => Args<K> } = {
  "kubernetes.resources": record<Args<"kubernetes.resources">>({ revision }),
  "kubernetes.objects": record<Args<"kubernetes.objects">>({
    resource: place,
    namespace: anyText(NAME_CHARS_MAX),
    after: base64(KEY_CHARS_MAX, true),
    limit: integer(1, 1000),
    revision,
    containing: searchText,
  }),
  "kubernetes.object": record<Args<"kubernetes.object">>({ key, revision }),
  "kubernetes.relations": record<Args<"kubernetes.relations">>({ key }),
  "kubernetes.deletion": record<Args<"kubernetes.deletion">>({ requests: list(requestId, 200) }),
  "kubernetes.scheduling": record<Args<"kubernetes.scheduling">>({ uid: anyText(NAME_CHARS_MAX) }),
  "kubernetes.audit": record<Args<"kubernetes.audit">>({ containing: anyText(NAME_CHARS_MAX), heartbeats: bool }),
  "kubernetes.certificates": onHost,
  "kubernetes.trace": record<Record<string, never>>({}),
  "kubernetes.follow": record<Args<"kubernetes.follow">>({ requests: list(requestId, 200) }),
};
