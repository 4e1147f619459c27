/** `kubectl create role`, its bindings, service accounts and their tokens. */
import { flag, type KubectlCommand } from "../../command.ts";
import { KubectlError, StatusError } from "../../failures.ts";
import { filled, type Json, mapAt } from "../../objects/json.ts";
import type { Session } from "../../session.ts";
import { pairsOf } from "../flags.ts";
import { generator, nameOnly } from "./generator.ts";

const GROUP = "rbac.authorization.k8s.io";
const RBAC = `${GROUP}/v1`;
const VERBS = "* get delete list create update patch watch proxy deletecollection use bind escalate impersonate".split(
  " ",
);

/** Resources that appear in rules but are not served. */
const UNSERVED = ["users", "groups", "userextras"];

/** Resolves an argument to the server's group and resource name: `deploy/scale` is in the group apps. */
async function resourceOf(session: Session, word: string): Promise<readonly [group: string, name: string]> {
  const [type = "", ...below] = word.split("/");
  const [name = "", ...group] = type.split(".");
  if (name === "*" || UNSERVED.includes(name)) return [group.join("."), [name, ...below].join("/")];
  const known = await session.discovery.lookUp(type);
  if (known === undefined)
    throw new KubectlError(`the server doesn't have a resource type ${JSON.stringify(name)}`, 1, true);
  return [known.group, [known.plural, ...below].join("/")];
}

function verbsOf(session: Session, known: readonly string[], what: string): string[] {
  const verbs = [...new Set(session.flags.strings("verb"))];
  if (verbs.length === 0) throw new KubectlError("at least one verb must be specified");
  if (verbs.includes("*")) return ["*"];
  for (const verb of verbs)
    if (!known.includes(verb)) session.warn(`Warning: '${verb}' is not a standard ${what} verb\n`);
  return verbs;
}

async function resourceRules(session: Session): Promise<Json[]> {
  const { flags } = session;
  const verbs = verbsOf(session, VERBS, "resource");
  if (flags.strings("resource").length === 0) throw new KubectlError("at least one resource must be specified");
  const groups = new Map<string, string[]>();
  for (const word of flags.strings("resource").includes("*") ? ["*"] : flags.strings("resource")) {
    const [group, name] = await resourceOf(session, word);
    groups.set(group, [...new Set([...(groups.get(group) ?? []), name])]);
  }
  return [...groups]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([group, resources]) =>
      filled({ apiGroups: [group], resourceNames: flags.strings("resource-name"), resources, verbs }),
    );
}

const ROLE_FLAGS = [
  flag.strings("verb", "the verbs that the rule allows"),
  flag.strings("resource", "the resources that the rule applies to, such as pods or deployments.apps"),
  flag.strings("resource-name", "the object names that the rule applies to"),
];

const role = generator({
  name: "role",
  type: [RBAC, "Role"],
  short: "Create a role",
  flags: ROLE_FLAGS,
  make: async (session) => ({ rules: await resourceRules(session) }),
});

const clusterRole = generator({
  name: "clusterrole",
  type: [RBAC, "ClusterRole"],
  short: "Create a cluster role",
  flags: [
    ...ROLE_FLAGS,
    flag.strings("non-resource-url", "the non-resource URLs that the rule applies to"),
    flag.string("aggregation-rule", "aggregate the cluster roles that match this label selector"),
  ],
  async make(session) {
    const { flags } = session;
    if (flags.changed("aggregation-rule")) {
      if (["verb", "resource", "resource-name", "non-resource-url"].some((name) => flags.changed(name)))
        throw new KubectlError(
          "aggregation rule must be specified without nonResourceURLs, verbs, resources or resourceNames",
        );
      return {
        aggregationRule: {
          clusterRoleSelectors: [{ matchLabels: pairsOf(flags.string("aggregation-rule").split(",")) }],
        },
        rules: null,
      };
    }
    const nonResourceURLs = flags.strings("non-resource-url");
    if (nonResourceURLs.length === 0) return { rules: await resourceRules(session) };
    const verbs = verbsOf(session, "* get post put delete patch head options".split(" "), "nonResourceURL");
    return { rules: [...(flags.changed("resource") ? await resourceRules(session) : []), { nonResourceURLs, verbs }] };
  },
});

export const SUBJECT_FLAGS = [
  flag.strings("group", "groups to bind to the role", { whole: true }),
  flag.strings("serviceaccount", "service accounts to bind to the role, as namespace:name", { whole: true }),
  flag.strings("user", "users to bind to the role", { whole: true }),
];

export function subjectsOf({ flags }: Session): Json[] {
  return [
    ...flags.strings("user").map((name) => ({ apiGroup: GROUP, kind: "User", name })),
    ...flags.strings("group").map((name) => ({ apiGroup: GROUP, kind: "Group", name })),
    ...flags.strings("serviceaccount").map((account) => {
      const [namespace, name] = account.split(":");
      if (!namespace || !name) throw new KubectlError("serviceaccount must be <namespace>:<name>");
      return { kind: "ServiceAccount", name, namespace };
    }),
  ];
}

function binding(session: Session): Json {
  const { flags } = session;
  const [local, cluster] = [flags.has("role") ? flags.string("role") : "", flags.string("clusterrole")];
  if ((local === "") === (cluster === ""))
    throw new KubectlError("exactly one of clusterrole or role must be specified");
  return filled({
    roleRef: { apiGroup: GROUP, kind: local === "" ? "ClusterRole" : "Role", name: local || cluster },
    subjects: subjectsOf(session),
  });
}

const BINDING_FLAGS = [flag.string("clusterrole", "the cluster role"), ...SUBJECT_FLAGS];

const token: KubectlCommand = {
  name: "token",
  use: "SERVICE_ACCOUNT_NAME",
  short: "Request a service account token",
  flags: [
    flag.strings("audience", "the audience of the token", { whole: true }),
    flag.duration("duration", "0s", "the lifetime of the token"),
  ],
  run: async (session) => {
    const { flags } = session;
    const spec = {
      audiences: flags.strings("audience"),
      ...(flags.changed("duration") && { expirationSeconds: Math.round(flags.durationMs("duration") / 1000) }),
    };
    const path = `/api/v1/namespaces/${session.namespace}/serviceaccounts/${nameOnly(session)}/token`;
    const answer = await session.client
      .send("POST", path, { body: { apiVersion: "authentication.k8s.io/v1", kind: "TokenRequest", spec } })
      .catch((error: unknown) => {
        throw error instanceof StatusError ? new KubectlError(`failed to create token: ${error.message}`) : error;
      });
    session.print(`${String(mapAt(answer, "status")["token"])}${session.io.stdout.isTerminal ? "\n" : ""}`);
    return undefined;
  },
};

export const rbacCommands: readonly KubectlCommand[] = [
  generator({
    name: "serviceaccount",
    aliases: ["sa"],
    type: ["v1", "ServiceAccount"],
    short: "Create a service account",
    failed: "serviceaccount:",
    make: () => ({}),
  }),
  token,
  role,
  clusterRole,
  generator({
    name: "rolebinding",
    type: [RBAC, "RoleBinding"],
    short: "Create a role binding",
    failed: "rolebinding:",
    flags: [flag.string("role", "the role"), ...BINDING_FLAGS],
    make: binding,
  }),
  generator({
    name: "clusterrolebinding",
    type: [RBAC, "ClusterRoleBinding"],
    short: "Create a cluster role binding",
    failed: "clusterrolebinding:",
    required: ["clusterrole"],
    flags: BINDING_FLAGS,
    make: binding,
  }),
];
