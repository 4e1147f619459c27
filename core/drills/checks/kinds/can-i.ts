/** The `can-i` check: what the user of a kubeconfig is and is not authorized to do. */
import * as v from "valibot";
import { decodeYaml } from "../../../base/platform/decode-yaml.ts";
import { readAccess } from "../../../kubernetes/client/kubeconfig.ts";
import { listAt, textAt } from "../../../kubernetes/server/objects/kube-object.ts";
import type { ClusterInspector } from "../cluster-inspector.ts";
import { flagsOf } from "../component-flags.ts";
import { boolean, text, words } from "../fields.ts";
import { polledKind } from "../kind.ts";
import { lastErrorLine, quoteArgument } from "../kubectl.ts";
import { processOf } from "../processes.ts";
import { bad, good, list, type Verdict } from "../verdict.ts";

const NAMESPACES = "/registry/namespaces/";
const PROGRAMS = ["kube-controller-manager", "kube-scheduler", "kubelet"] as const;
const SHOWN_MAX = 3;
const RBAC = "rbac.authorization.k8s.io";
/** The permissions with which a user can act as another user, or get permissions that nobody granted. */
const ESCALATIONS = [
  ...["get", "list", "watch"].map((verb) => `${verb} secrets`),
  ...["escalate", "bind"].flatMap((verb) => [`${verb} roles.${RBAC}`, `${verb} clusterroles.${RBAC}`]),
  ...["serviceaccounts", "users", "groups"].map((resource) => `impersonate ${resource}`),
  "create serviceaccounts/token",
  ...["update", "patch"].map((verb) => `${verb} certificatesigningrequests/approval.certificates.k8s.io`),
];

const wordsAt = (rule: unknown, field: string): string[] => listAt(rule, field).map(String);
/** Every authenticated user may ask who they are and what they may do. */
const isEveryones = (rule: unknown): boolean =>
  wordsAt(rule, "resources").every((resource) => resource.startsWith("selfsubject"));

/** The rules that `kubectl auth can-i --list` shows. Single queries would miss a rule limited to named objects. */
async function rulesIn(
  namespace: string,
  host: string,
  kubeconfig: string,
  inspector: ClusterInspector,
): Promise<readonly unknown[]> {
  const review = { apiVersion: "authorization.k8s.io/v1", kind: "SelfSubjectRulesReview", spec: { namespace } };
  return listAt(await create(review, host, kubeconfig, inspector), "status.resourceRules");
}

async function create(review: object, host: string, kubeconfig: string, inspector: ClusterInspector): Promise<unknown> {
  const answer = await inspector.run(
    host,
    `echo ${quoteArgument(JSON.stringify(review))} | kubectl --kubeconfig ${quoteArgument(kubeconfig)} create --validate=false -f - -o json`,
  );
  if (answer.status !== 0) throw new Error(`kubectl fails with ${kubeconfig}: ${lastErrorLine(answer)}`);
  return JSON.parse(answer.out) as unknown;
}

/** @param action such as "list pods" or "create deployments.apps" */
function covers(rule: unknown, action: string): boolean {
  const [verb = "", target = ""] = action.split(" ");
  const [resource = "", ...group] = target.split(".");
  const has = (field: string, word: string): boolean => wordsAt(rule, field).some((one) => one === word || one === "*");
  const hasResource = has("resources", resource) || has("resources", resource.replace(/^.*\//, "*/"));
  return has("verbs", verb) && has("apiGroups", group.join(".")) && hasResource;
}

async function namespacesOf(inspector: ClusterInspector): Promise<string[]> {
  const { kvs } = await inspector.range(NAMESPACES, true);
  if (kvs.length === 0) throw new Error(`not checked: etcd has no key under ${NAMESPACES}`);
  return kvs.map(({ key }) => key.toString().slice(NAMESPACES.length));
}

/** @throws Error if the program does not run with a kubeconfig that verifies the API server */
async function kubeconfigOf(name: string, host: string, inspector: ClusterInspector): Promise<string> {
  const program = PROGRAMS.find((one) => one === name);
  if (program === undefined) throw new Error(`not checked: the program must be ${PROGRAMS.join(" or ")}`);
  const process = processOf(inspector, host, program);
  if (process === undefined) throw new Error(`${program} is not running on ${host}`);
  const file = (await flagsOf(host, program, process.command, inspector)).get("kubeconfig");
  if (file === undefined) throw new Error(`${program} runs without a kubeconfig`);
  if (readAccess(file, (path) => decodeYaml(inspector.file(host, path) ?? Buffer.alloc(0))).ca === undefined)
    throw new Error(`${file} does not verify the API server's certificate`);
  return file;
}

export const kind = polledKind({
  name: "can-i",
  runs: "seldom",
  needs: ["kubernetes"],
  args: ({ host }) =>
    v.object({
      host,
      kubeconfig: v.optional(text),
      program: v.optional(text),
      user: v.optional(text),
      namespace: v.optional(text),
      can: v.optional(words),
      cannot: v.optional(words),
      "no-escalation": v.optional(boolean),
      except: v.optional(words),
      confined: v.optional(boolean),
    }),
  async evaluate(args, inspector): Promise<Verdict> {
    const { host, program, can = [], cannot = [], except = [] } = args;
    const ambiguous = bad("not checked: can-i needs either kubeconfig or program");
    if (program !== undefined && args.kubeconfig !== undefined) return ambiguous;
    const kubeconfig = program === undefined ? args.kubeconfig : await kubeconfigOf(program, host, inspector);
    if (kubeconfig === undefined) return ambiguous;
    const user = `the user of ${program ?? kubeconfig}`;
    if (args.user !== undefined) {
      const review = { apiVersion: "authentication.k8s.io/v1", kind: "SelfSubjectReview" };
      const name = textAt(await create(review, host, kubeconfig, inspector), "status.userInfo.username");
      if (name !== args.user) return bad(`${user} is ${name}, but should be ${args.user}`);
    }
    const forbidden = [...new Set([...(args["no-escalation"] ? ESCALATIONS : []), ...cannot])].filter(
      (action) => !except.includes(action),
    );
    const namespaces = args.namespace !== undefined ? [args.namespace] : await namespacesOf(inspector);
    for (const namespace of namespaces) {
      const rules = await rulesIn(namespace, host, kubeconfig, inspector);
      const missing = can.filter(
        (action) => !rules.some((rule) => covers(rule, action) && wordsAt(rule, "resourceNames").length === 0),
      );
      if (missing.length > 0) return bad(`in ${namespace}, ${user} cannot ${missing.join(" or ")}`);
      const excess = forbidden.filter((action) => rules.some((rule) => covers(rule, action)));
      if (excess.length > 0)
        return bad(
          `in ${namespace}, ${user} can ${list(excess.length > SHOWN_MAX ? [...excess.slice(0, SHOWN_MAX), "more"] : excess)}`,
        );
    }
    const facts = [
      ...(can.length > 0 ? [`can ${list(can)}`] : []),
      ...(forbidden.length > 0 ? [`has none of the ${forbidden.length} forbidden permissions`] : []),
    ];
    if (args.confined) {
      const others = (await namespacesOf(inspector)).filter((name) => !namespaces.includes(name));
      for (const other of others) {
        const rule = (await rulesIn(other, host, kubeconfig, inspector)).find((one) => !isEveryones(one));
        if (rule !== undefined)
          return bad(
            `in ${other}, ${user} can ${wordsAt(rule, "verbs").join(", ")} ${wordsAt(rule, "resources").join(", ")}`,
          );
      }
      facts.push("has no permission in any other namespace");
    }
    const where = args.namespace ?? "every namespace";
    return good(`in ${where}, ${user} ${facts.join(", and ") || "is authenticated"}`);
  },
});
