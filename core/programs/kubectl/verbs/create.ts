/** `kubectl create`: from files, and by generators for the small kinds. */
import { basename, join } from "node:path";
import { flag, type KubectlCommand } from "../command.ts";
import { KubectlError, StatusError, throwAll, withSource } from "../failures.ts";
import { ensureNamespace } from "../objects/infos.ts";
import { type Json, type KubeObject, mapAt, withAt } from "../objects/json.ts";
import { infosOf } from "../objects/targets.ts";
import { readManifests } from "../objects/manifests.ts";
import { DRY_RUN_FLAG, dryRunOf, OUTPUT_FLAGS, resultPrinter } from "../output/printer.ts";
import type { Session } from "../session.ts";
import { FILE_FLAGS, manager } from "./flags.ts";
import { create as send } from "./write.ts";
import { readdirSync, readFileSync, statSync } from "../../../ground/platform/rights/fs.ts";

const COMMON = [
  ...OUTPUT_FLAGS,
  DRY_RUN_FLAG,
  manager("kubectl-create"),
  flag.string("validate", "strict, warn or ignore", { default: "strict" }),
  flag.bool("save-config", "keep what was written in an annotation"),
];

async function fromFiles(session: Session): Promise<undefined> {
  const filenames = session.flags.strings("filename");
  if (filenames.length === 0) throw new KubectlError("must specify one of -f and -k");
  const result = resultPrinter(session);
  const errors: unknown[] = [];
  for (const manifest of await readManifests(session, filenames, session.flags.bool("recursive"), true)) {
    try {
      const info = await ensureNamespace(session, manifest);
      result(info.mapping, dryRunOf(session) === "client" ? info.object : await send(session, info.mapping, info.namespace, info.object), "created");
      if (info.mapping.kind === "CustomResourceDefinition") session.discovery.forget();
    } catch (error) {
      if (!(error instanceof StatusError || error instanceof KubectlError)) throw error;
      errors.push(error instanceof StatusError ? withSource("creating", manifest.source, error) : error);
    }
  }
  throwAll(errors);
  return undefined;
}

function nameOnly(session: Session): string {
  // what follows -- is the container's command
  const words = session.flags.dashIndex < 0 ? session.args : session.args.slice(0, session.flags.dashIndex);
  const [name] = words;
  if (name === undefined || words.length !== 1) throw session.usage(`exactly one NAME is required, got ${words.length}`);
  return name;
}

/** Generators that put words of their own before the server's. */
const WRAPPED: Readonly<Record<string, string>> = {
  configmap: "configmap:",
  generic: "secret",
  tls: "secret",
  deployment: "deployment:",
  job: "job:",
  cronjob: "cronjob:",
  ingress: "ingress:",
  serviceaccount: "serviceaccount:",
  rolebinding: "rolebinding:",
  clusterrolebinding: "clusterrolebinding:",
};

type Make = (session: Session, name: string) => Json | Promise<Json>;

function generator(
  name: string,
  apiVersion: string,
  kind: string,
  short: string,
  make: Make,
  flags: KubectlCommand["flags"] = [],
  aliases: readonly string[] = [],
  use = "NAME",
): KubectlCommand {
  return {
    name,
    aliases,
    use,
    short,
    flags: [...COMMON, ...flags],
    run: async (session) => {
      const object = { apiVersion, kind, ...(await make(session, nameOnly(session))) } as unknown as KubeObject;
      const result = resultPrinter(session);
      const mapping = await session.discovery.kind(apiVersion, kind, "");
      const placed = mapping.namespaced ? session.namespace : "";
      const whole = placed !== "" && session.namespaceGiven ? { ...object, metadata: { ...object.metadata, namespace: placed } } : object;
      try {
        result(mapping, dryRunOf(session) === "client" ? whole : await send(session, mapping, placed, whole), "created");
      } catch (error) {
        if (!(error instanceof StatusError) || WRAPPED[name] === undefined) throw error;
        throw new KubectlError(`failed to create ${WRAPPED[name]} ${error.message}`);
      }
      return undefined;
    },
  };
}

const meta = (name: string): Json => ({ metadata: { creationTimestamp: null, name } });

/** The pairs of --from-literal, --from-file and --from-env-file. */
function dataOf(session: Session): Record<string, Buffer> {
  const data: Record<string, Buffer> = {};
  const add = (key: string, value: Buffer): void => {
    if (Object.hasOwn(data, key)) throw new KubectlError(`cannot add key "${key}", another key by that name already exists in Data for ConfigMap`);
    data[key] = value;
  };
  for (const pair of session.flags.strings("from-literal")) {
    const match = /^([^=]+)=(.*)$/s.exec(pair);
    if (match === null) throw new KubectlError(`invalid literal source ${pair}, expected key=value`);
    add(match[1]!, Buffer.from(match[2]!.replace(/^(["'])(.*)\1$/s, "$2")));
  }
  for (const source of session.flags.strings("from-file")) {
    const match = /^([^=]+)=(.+)$/.exec(source);
    const path = match === null ? source : match[2]!;
    const real = session.io.path(path);
    const state = statSync(real, { throwIfNoEntry: false });
    if (state === undefined) throw new KubectlError(`error reading ${path}: no such file or directory`);
    if (!state.isDirectory()) add(match === null ? basename(path) : match[1]!, readFileSync(real));
    else for (const entry of readdirSync(real).sort()) if (statSync(join(real, entry)).isFile()) add(entry, readFileSync(join(real, entry)));
  }
  for (const file of session.flags.strings("from-env-file")) {
    for (const line of readFileSync(session.io.path(file), "utf8").split("\n")) {
      const match = /^\s*([^#=\s][^=]*)=(.*)$/.exec(line);
      if (match !== null) add(match[1]!, Buffer.from(match[2]!));
    }
  }
  return data;
}

const encoded = (data: Record<string, Buffer>): Json =>
  Object.keys(data).length === 0 ? {} : { data: Object.fromEntries(Object.entries(data).map(([key, value]) => [key, value.toString("base64")])) };

const DATA_FLAGS = [
  flag.strings("from-literal", "key=value", { whole: true }),
  flag.strings("from-file", "a file, key=file, or a folder"),
  flag.strings("from-env-file", "a file of key=value lines"),
];

function container(session: Session, image: string): Json {
  const command = session.flags.dashIndex < 0 ? [] : session.args.slice(session.flags.dashIndex);
  return { image, name: image.split("/").at(-1)!.split(/[:@]/)[0]!, resources: {}, ...(command.length === 0 ? {} : { command }) };
}

const deploymentOf: Make = (session, name) => {
  const labels = { app: name };
  const template = {
    metadata: { creationTimestamp: null, labels },
    spec: { containers: session.flags.strings("image").map((image) => ({ ...container(session, image) })) },
  };
  return {
    metadata: { creationTimestamp: null, labels, name },
    spec: { replicas: session.flags.int("replicas"), selector: { matchLabels: labels }, strategy: {}, template },
    status: {},
  };
};

/** What runs to its end. */
const template = (session: Session, name: string, restartPolicy: string): Json => ({
  metadata: { creationTimestamp: null },
  spec: { containers: [{ ...container(session, session.flags.string("image")), name }], restartPolicy },
});

const jobOf: Make = async (session, name) => {
  const { flags } = session;
  const [image, from] = [flags.string("image"), flags.string("from")];
  if ((image === "") === (from === ""))
    throw new KubectlError(image === "" ? "either --image or --from must be specified" : "specifying --image and --from is not allowed");
  if (from === "") return { ...meta(name), spec: { template: template(session, name, "Never") }, status: {} };
  const { infos, errors } = await infosOf(session, [from], { live: true });
  throwAll(errors);
  const { mapping, object } = infos[0]!;
  if (mapping.kind !== "CronJob") throw new KubectlError(`unknown object type *v1.${mapping.kind}`);
  const annotations = { "cronjob.kubernetes.io/instantiate": "manual", ...mapAt(object, "spec.jobTemplate.metadata.annotations") };
  const labels = mapAt(object, "spec.jobTemplate.metadata.labels");
  // no blockOwnerDeletion: who may make jobs may not always set finalizers
  const owner = { apiVersion: "batch/v1", controller: true, kind: "CronJob", name: object.metadata.name, uid: object.metadata.uid };
  return {
    metadata: { annotations, creationTimestamp: null, ...(Object.keys(labels).length === 0 ? {} : { labels }), name, ownerReferences: [owner] },
    spec: withAt(mapAt(object, "spec.jobTemplate.spec"), ["template", "metadata", "creationTimestamp"], null),
    status: {},
  };
};

const cronJobOf: Make = (session, name) => {
  const jobTemplate = {
    metadata: { creationTimestamp: null, name },
    spec: { template: template(session, name, session.flags.string("restart") || "OnFailure") },
  };
  return { ...meta(name), spec: { jobTemplate, schedule: session.flags.string("schedule") }, status: {} };
};

/** What rules speak of and no path serves. */
const UNSERVED = ["users", "groups", "userextras"];

/** The group and the name of what was typed, as the server knows them: `deploy/scale` is of the group apps. */
async function resourceOf(session: Session, word: string): Promise<readonly [group: string, name: string]> {
  const [type = "", ...below] = word.split("/");
  const [name = "", ...group] = type.split(".");
  if (name === "*" || UNSERVED.includes(name)) return [group.join("."), [name, ...below].join("/")];
  const known = await session.discovery.lookUp(type);
  if (known === undefined) throw new KubectlError(`the server doesn't have a resource type ${JSON.stringify(name)}`, 1, true);
  return [known.group, [known.plural, ...below].join("/")];
}

const rulesOf = async (session: Session): Promise<Json[]> => {
  const { flags } = session;
  if (flags.strings("verb").length === 0) throw new KubectlError("at least one verb must be specified");
  if (flags.strings("resource").length === 0) throw new KubectlError("at least one resource must be specified");
  const groups = new Map<string, string[]>();
  for (const word of flags.strings("resource").includes("*") ? ["*"] : flags.strings("resource")) {
    const [group, name] = await resourceOf(session, word);
    groups.set(group, [...new Set([...(groups.get(group) ?? []), name])]);
  }
  const names = flags.strings("resource-name");
  return [...groups]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([group, list]) => ({
      apiGroups: [group],
      ...(names.length > 0 ? { resourceNames: names } : {}),
      resources: list,
      verbs: flags.strings("verb"),
    }));
};
const roleOf: Make = async (session, name) => ({ ...meta(name), rules: await rulesOf(session) });
const ROLE_FLAGS = [
  flag.strings("verb", "what may be done"),
  flag.strings("resource", "to which resources: pods, deployments.apps"),
  flag.strings("resource-name", "to which objects"),
];

const budgetOf: Make = ({ flags }, name) => {
  const [selector, least, missing] = [flags.string("selector"), flags.string("min-available"), flags.string("max-unavailable")];
  if (selector === "") throw new KubectlError("a selector must be specified");
  if (least === "" && missing === "") throw new KubectlError("one of min-available or max-unavailable must be specified");
  if (least !== "" && missing !== "") throw new KubectlError("min-available and max-unavailable cannot be both specified");
  const amount = least + missing;
  if (!/^\d+%?$/.test(amount)) throw new KubectlError(`invalid format specified for ${least === "" ? "max-unavailable" : "min-available"}`);
  const labels = selector.split(",").map((one) => /^([^=!\s]+)\s*==?\s*([^=\s]*)$/.exec(one.trim())?.slice(1));
  if (labels.includes(undefined)) throw new KubectlError("this kubectl takes a selector of the form label=value here; others go into a manifest");
  const spec = {
    [least === "" ? "maxUnavailable" : "minAvailable"]: amount.endsWith("%") ? amount : Number(amount),
    selector: { matchLabels: Object.fromEntries(labels as [string, string][]) },
  };
  return { ...meta(name), spec, status: { currentHealthy: 0, desiredHealthy: 0, disruptionsAllowed: 0, expectedPods: 0 } };
};

const quotaOf: Make = ({ flags }, name) => {
  const pairs = flags.strings("hard").map((pair) => pair.split("="));
  const odd = pairs.find((pair) => pair.length !== 2);
  if (odd !== undefined) throw new KubectlError(`Invalid argument syntax ${odd.join("=")}, expected <resource>=<value>`);
  const scopes = flags.strings("scopes");
  return { ...meta(name), spec: { ...(pairs.length > 0 && { hard: Object.fromEntries(pairs) as Json }), ...(scopes.length > 0 && { scopes }) }, status: {} };
};

const priorityOf: Make = ({ flags }, name) => ({
  ...meta(name),
  ...(flags.changed("description") && { description: flags.string("description") }),
  ...(flags.bool("global-default") && { globalDefault: true }),
  preemptionPolicy: flags.string("preemption-policy"),
  value: flags.int("value"),
});

const token: KubectlCommand = {
  name: "token",
  use: "SERVICE_ACCOUNT_NAME",
  short: "Ask for a token of a service account",
  flags: [flag.strings("audience", "whom it is for", { whole: true }), flag.duration("duration", "0s", "how long it is valid")],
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

const bindingOf: Make = (session, name) => {
  const { flags } = session;
  const role = flags.has("role") ? flags.string("role") : "";
  const cluster = flags.string("clusterrole");
  if ((role === "") === (cluster === "")) throw new KubectlError("exactly one of clusterrole or role must be specified");
  const apiGroup = "rbac.authorization.k8s.io";
  return {
    ...meta(name),
    roleRef: { apiGroup, kind: role === "" ? "ClusterRole" : "Role", name: role || cluster },
    subjects: [
      ...flags.strings("user").map((user) => ({ apiGroup, kind: "User", name: user })),
      ...flags.strings("group").map((group) => ({ apiGroup, kind: "Group", name: group })),
      ...flags.strings("serviceaccount").map((account) => {
        const [namespace, own] = account.split(":");
        if (own === undefined) throw new KubectlError("serviceaccount must be <namespace>:<name>");
        return { kind: "ServiceAccount", name: own, namespace: namespace! };
      }),
    ],
  };
};
const SUBJECT_FLAGS = [
  flag.string("clusterrole", "the cluster role"),
  flag.strings("group", "groups that get it"),
  flag.strings("serviceaccount", "service accounts that get it: namespace:name"),
  flag.strings("user", "users that get it"),
];
const RBAC = "rbac.authorization.k8s.io/v1";

/** "web:80" or "web:http" */
function backend(text: string): Json {
  const [name = "", port = ""] = text.split(":");
  return { service: { name, port: /^\d+$/.test(port) ? { number: Number(port) } : { name: port } } };
}

/** host/path=service:port[,tls[=secret]]; a path that ends in "*" is a beginning */
const RULE = /^([\w.*-]*)(\/[^=]*)=([^:,]+:[^:,]+)(,tls(?:=([\w.-]*))?)?$/;

const ingressOf: Make = (session, name) => {
  const { flags } = session;
  const written = flags.strings("rule");
  const fallback = flags.string("default-backend");
  if (written.length === 0 && fallback === "")
    throw new KubectlError(
      "not enough information provided: every ingress has to either specify a default-backend (which catches all traffic) or a list of rules (which catch specific paths)",
    );
  const rules = new Map<string, Json[]>();
  const secrets = new Map<string, string[]>();
  for (const rule of written) {
    const match = RULE.exec(rule);
    if (match === null) throw new KubectlError(`rule ${rule} is invalid and should be in format host/path=svcname:svcport[,tls[=secret]]`);
    const [, host = "", path = "", service = "", tls, secret = ""] = match;
    rules.set(host, [
      ...(rules.get(host) ?? []),
      { backend: backend(service), path: path.replace(/\*$/, ""), pathType: path.endsWith("*") ? "Prefix" : "Exact" },
    ]);
    if (tls !== undefined) secrets.set(secret, [...new Set([...(secrets.get(secret) ?? []), ...(host === "" ? [] : [host])])]);
  }
  const annotations = Object.fromEntries(flags.strings("annotation").map((pair) => [pair.split("=")[0]!, pair.slice(pair.indexOf("=") + 1)]));
  const spec = {
    ...(fallback === "" ? {} : { defaultBackend: backend(fallback) }),
    ...(flags.string("class") === "" ? {} : { ingressClassName: flags.string("class") }),
    ...(rules.size === 0 ? {} : { rules: [...rules].map(([host, paths]) => ({ ...(host === "" ? {} : { host }), http: { paths } })) }),
    ...(secrets.size === 0
      ? {}
      : { tls: [...secrets].map(([secretName, hosts]) => ({ ...(hosts.length === 0 ? {} : { hosts }), ...(secretName === "" ? {} : { secretName }) })) }),
  };
  return { metadata: { ...(Object.keys(annotations).length === 0 ? {} : { annotations }), creationTimestamp: null, name }, spec, status: { loadBalancer: {} } };
};

const tls: Make = (session, name) => {
  const read = (which: string): string => readFileSync(session.io.path(session.flags.string(which))).toString("base64");
  return { ...meta(name), data: { "tls.crt": read("cert"), "tls.key": read("key") }, type: "kubernetes.io/tls" };
};

export const create: KubectlCommand = {
  name: "create",
  use: "-f FILENAME",
  short: "Create objects from a file or from stdin",
  examples: ["kubectl create -f pod.yaml", "kubectl create namespace shop", "kubectl create deployment web --image=nginx --replicas=3"],
  flags: [...FILE_FLAGS, ...COMMON],
  run: fromFiles,
  commands: [
    generator("namespace", "v1", "Namespace", "Create a namespace", (_, name) => ({ ...meta(name), spec: {}, status: {} }), [], ["ns"]),
    generator(
      "configmap",
      "v1",
      "ConfigMap",
      "Create a config map from files or literals",
      (session, name) => {
        const data = dataOf(session);
        return {
          ...meta(name),
          ...(Object.keys(data).length === 0 ? {} : { data: Object.fromEntries(Object.entries(data).map(([key, value]) => [key, value.toString("utf8")])) }),
        };
      },
      DATA_FLAGS,
      ["cm"],
    ),
    {
      name: "secret",
      short: "Create a secret",
      commands: [
        generator(
          "generic",
          "v1",
          "Secret",
          "Create a secret from files or literals",
          (session, name) => ({
            ...meta(name),
            ...encoded(dataOf(session)),
            ...(session.flags.string("type") === "" ? {} : { type: session.flags.string("type") }),
          }),
          [...DATA_FLAGS, flag.string("type", "the secret's type")],
        ),
        generator("tls", "v1", "Secret", "Create a secret with a certificate and its key", tls, [
          flag.string("cert", "file of the certificate"),
          flag.string("key", "file of the key"),
        ]),
      ],
    },
    generator("serviceaccount", "v1", "ServiceAccount", "Create a service account", (_, name) => meta(name), [], ["sa"]),
    generator(
      "deployment",
      "apps/v1",
      "Deployment",
      "Create a deployment",
      deploymentOf,
      [flag.strings("image", "images to run"), flag.int("replicas", 1, "how many pods", { shorthand: "r" }), flag.int("port", -1, "the port that is open")],
      ["deploy"],
    ),
    generator(
      "job",
      "batch/v1",
      "Job",
      "Create a job",
      jobOf,
      [flag.string("image", "the image to run"), flag.string("from", "the cron job whose template is taken: cronjob/name")],
      [],
      "NAME --image=image [--from=cronjob/name] -- [COMMAND] [args...]",
    ),
    {
      ...generator(
        "cronjob",
        "batch/v1",
        "CronJob",
        "Create a cron job",
        cronJobOf,
        [
          flag.string("image", "the image to run"),
          flag.string("schedule", "when: five fields, as cron has them"),
          flag.string("restart", "the pods' restart policy"),
        ],
        ["cj"],
        "NAME --image=image --schedule='0/5 * * * ?' -- [COMMAND] [args...]",
      ),
      required: ["image", "schedule"],
    },
    generator(
      "ingress",
      "networking.k8s.io/v1",
      "Ingress",
      "Create an ingress",
      ingressOf,
      [
        flag.strings("rule", "host/path=service:port[,tls[=secret]]", { whole: true }),
        flag.string("default-backend", "service:port for what no rule is about"),
        flag.string("class", "the ingress class"),
        flag.strings("annotation", "name=value", { whole: true }),
      ],
      ["ing"],
    ),
    generator("role", RBAC, "Role", "Create a role", roleOf, ROLE_FLAGS),
    generator("clusterrole", RBAC, "ClusterRole", "Create a cluster role", roleOf, ROLE_FLAGS),
    generator(
      "poddisruptionbudget",
      "policy/v1",
      "PodDisruptionBudget",
      "Create a pod disruption budget",
      budgetOf,
      [
        flag.string("selector", "which pods it is about"),
        flag.string("min-available", "how many must stay, as a number or percentage"),
        flag.string("max-unavailable", "how many may be missing"),
      ],
      ["pdb"],
    ),
    generator(
      "quota",
      "v1",
      "ResourceQuota",
      "Create a resource quota",
      quotaOf,
      [flag.strings("hard", "resource=quantity"), flag.strings("scopes", "which pods it is about")],
      ["resourcequota"],
    ),
    generator(
      "priorityclass",
      "scheduling.k8s.io/v1",
      "PriorityClass",
      "Create a priority class",
      priorityOf,
      [
        flag.int("value", 0, "the priority"),
        flag.bool("global-default", "pods that name none have it"),
        flag.string("description", "what it is for"),
        flag.string("preemption-policy", "PreemptLowerPriority or Never", { default: "PreemptLowerPriority" }),
      ],
      ["pc"],
    ),
    token,
    generator("rolebinding", RBAC, "RoleBinding", "Bind a role", bindingOf, [flag.string("role", "the role"), ...SUBJECT_FLAGS]),
    generator("clusterrolebinding", RBAC, "ClusterRoleBinding", "Bind a cluster role", bindingOf, SUBJECT_FLAGS),
  ],
};
