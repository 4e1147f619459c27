/** Verbs about the server and the configuration: api-resources, api-versions, version, cluster-info, config, auth. */
import { posix } from "node:path";
import { existsSync, readFileSync } from "../../../ground/platform/rights/fs.ts";
import { flag, type KubectlCommand } from "../command.ts";
import { apiVersionOf, type Mapping, qualified } from "../connection/discovery.ts";
import type { Section } from "../connection/kubeconfig.ts";
import { KubectlError } from "../failures.ts";
import { isObject, type Json, listAt, mapsAt, textAt, textOf } from "../objects/json.ts";
import { tableText } from "../output/tabwriter.ts";
import { yamlText } from "../output/yaml.ts";
import type { Session } from "../session.ts";

const byText = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0);

const apiResources: KubectlCommand = {
  name: "api-resources",
  short: "Print the resources that the server has",
  flags: [
    flag.string("api-group", "of one group"),
    flag.bool("namespaced", "only those with a namespace, or without", { default: "true" }),
    flag.bool("no-headers", "no headers"),
    flag.string("output", "name or wide", { shorthand: "o" }),
    flag.string("sort-by", "name or kind"),
    flag.strings("verbs", "only those with these verbs"),
    flag.strings("categories", "only those of these categories"),
    flag.bool("cached", "from the cache"),
  ],
  run: async (session) => {
    const { flags } = session;
    const wanted = (one: Mapping): boolean =>
      (!flags.changed("api-group") || one.group === flags.string("api-group")) &&
      (!flags.changed("namespaced") || one.namespaced === flags.bool("namespaced")) &&
      flags.strings("verbs").every((verb) => one.verbs.includes(verb)) &&
      flags.strings("categories").every((category) => one.categories.includes(category)) &&
      one.verbs.length > 0;
    const all = (await session.discovery.preferred()).filter(wanted).sort((a, b) => byText(a.group, b.group) || byText(a.plural, b.plural));
    const output = flags.string("output");
    if (output === "name") {
      session.print(
        all
          .map((one) => `${qualified(one)}\n`)
          .sort()
          .join(""),
      );
      return undefined;
    }
    const wide = output === "wide";
    const rows = all.map((one) => [
      one.plural,
      one.shortNames.join(","),
      apiVersionOf(one),
      String(one.namespaced),
      one.kind,
      ...(wide ? [one.verbs.join(","), one.categories.join(",")] : []),
    ]);
    if (!flags.bool("no-headers")) rows.unshift(["NAME", "SHORTNAMES", "APIVERSION", "NAMESPACED", "KIND", ...(wide ? ["VERBS", "CATEGORIES"] : [])]);
    session.print(tableText(rows));
    return undefined;
  },
};

const apiVersions: KubectlCommand = {
  name: "api-versions",
  short: "Print the API versions that the server has",
  run: async (session) => {
    session.print(
      [...new Set((await session.discovery.all()).map(apiVersionOf))]
        .sort()
        .map((one) => `${one}\n`)
        .join(""),
    );
    return undefined;
  },
};

const CLIENT = "v1.32.5";

const version: KubectlCommand = {
  name: "version",
  short: "Print the versions of client and server",
  flags: [flag.bool("client", "only the client's"), flag.string("output", "json or yaml", { shorthand: "o" })],
  run: async (session) => {
    const { flags } = session;
    const output = flags.string("output");
    const clientVersion = { gitVersion: CLIENT, major: "1", minor: "32", platform: "linux/amd64" };
    if (output === "") session.print(`Client Version: ${CLIENT}\nKustomize Version: v5.5.0\n`);
    const server = flags.bool("client") ? undefined : await session.client.get("/version", { query: { timeout: "32s" } });
    const all = { clientVersion, kustomizeVersion: "v5.5.0", ...(server === undefined ? {} : { serverVersion: server }) };
    if (output === "json") session.print(`${JSON.stringify(all, undefined, 2)}\n`);
    else if (output === "yaml") session.print(yamlText(all));
    else if (output !== "") throw new KubectlError(`--output must be 'yaml' or 'json'`);
    else if (server !== undefined) session.print(`Server Version: ${textAt(server, "gitVersion")}\n`);
    return undefined;
  },
};

const clusterInfo: KubectlCommand = {
  name: "cluster-info",
  short: "Say where the control plane is",
  run: async (session) => {
    await session.discovery.all();
    session.print(
      `Kubernetes control plane is running at ${session.target.server}\n\nTo further debug and diagnose cluster problems, use 'kubectl cluster-info dump'.\n`,
    );
    return undefined;
  },
};

const SECRET = ["token", "password", "client-key-data"];
const BYTES = ["certificate-authority-data", "client-certificate-data"];

function hidden(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(hidden);
  if (!isObject(value)) return value;
  return Object.fromEntries(
    Object.entries(value).map(([name, one]) => [
      name,
      SECRET.includes(name) && name !== "client-key-data" ? "REDACTED" : BYTES.includes(name) || name === "client-key-data" ? "DATA+OMITTED" : hidden(one),
    ]),
  );
}

function list(section: Section, name: string): KubectlCommand {
  return {
    name,
    short: `List the ${section} of the kubeconfig`,
    run: (session) => {
      const { [section]: entries } = session.readConfig();
      session.print(
        `NAME\n${entries
          .map((one) => `${one.name}\n`)
          .sort()
          .join("")}`,
      );
      return Promise.resolve(undefined);
    },
  };
}

/** @param files flags that name one, whose content --embed-certs puts into the kubeconfig */
function setter(section: Section, name: string, title: string, files: readonly string[], others: readonly string[]): KubectlCommand {
  return {
    name,
    use: "NAME",
    short: `Change or make an entry among the ${section}`,
    flags: [flag.bool("embed-certs", "the files' content stands in the kubeconfig")],
    run: async (session) => {
      const { flags, io } = session;
      const [entry] = session.args;
      if (entry === undefined || session.args.length > 1) throw session.usage(`Unexpected args: [${session.args.join(" ")}]`);
      const all = session.readConfig(true);
      const value: Json = { ...all.find(section, entry)?.value };
      for (const one of others.filter((other) => flags.changed(other))) value[one] = flags.string(one);
      for (const one of files.filter((other) => flags.changed(other))) {
        const path = posix.resolve(io.cwd, flags.string(one));
        const embeds = flags.bool("embed-certs");
        if (embeds && !existsSync(io.path(path)))
          throw new KubectlError(`could not stat ${one} file ${flags.string(one)}: stat ${flags.string(one)}: no such file or directory`);
        delete value[embeds ? one : `${one}-data`];
        value[embeds ? `${one}-data` : one] = embeds ? readFileSync(io.path(path)).toString("base64") : path;
      }
      all.put(section, entry, value);
      session.print(`${title} "${entry}" set.\n`);
      return undefined;
    },
  };
}

const config: KubectlCommand = {
  name: "config",
  use: "SUBCOMMAND",
  short: "Look at and change the kubeconfig",
  commands: [
    {
      name: "view",
      short: "Show the kubeconfig",
      flags: [
        flag.bool("raw", "with what is secret"),
        flag.bool("minify", "only what the current context uses"),
        flag.string("output", "yaml or json", { shorthand: "o", default: "yaml" }),
      ],
      run: (session) => {
        const all = session.readConfig();
        let shown: Json = all.merged();
        if (session.flags.bool("minify")) {
          const name = session.flags.string("context") || all.currentContext;
          const context = all.find("contexts", name);
          const only = (section: Section, one: string): Json[] => mapsAt(shown, section).filter((entry) => entry["name"] === one);
          shown = {
            ...shown,
            contexts: only("contexts", name),
            clusters: only("clusters", textOf(context?.value["cluster"])),
            users: only("users", textOf(context?.value["user"])),
          };
        }
        const clean = session.flags.bool("raw") ? shown : hidden(shown);
        session.print(session.flags.string("output") === "json" ? `${JSON.stringify(clean, undefined, 4)}\n` : yamlText(clean));
        return Promise.resolve(undefined);
      },
    },
    {
      name: "get-contexts",
      short: "List the contexts of the kubeconfig",
      flags: [flag.bool("no-headers", "no headers"), flag.string("output", "name", { shorthand: "o" })],
      run: (session) => {
        const all = session.readConfig();
        const contexts = [...all.contexts]
          .sort((a, b) => byText(a.name, b.name))
          .filter(({ name }) => session.args.length === 0 || session.args.includes(name));
        if (session.flags.string("output") === "name") session.print(contexts.map(({ name }) => `${name}\n`).join(""));
        else {
          const rows = contexts.map(({ name, value }) => [
            name === all.currentContext ? "*" : "",
            name,
            textOf(value["cluster"]),
            textOf(value["user"]),
            textOf(value["namespace"]),
          ]);
          session.print(tableText(session.flags.bool("no-headers") ? rows : [["CURRENT", "NAME", "CLUSTER", "AUTHINFO", "NAMESPACE"], ...rows]));
        }
        return Promise.resolve(undefined);
      },
    },
    list("clusters", "get-clusters"),
    list("users", "get-users"),
    {
      name: "current-context",
      short: "Show the current context",
      run: (session) => {
        const { currentContext } = session.readConfig();
        if (currentContext === "") throw new KubectlError("current-context is not set");
        session.print(`${currentContext}\n`);
        return Promise.resolve(undefined);
      },
    },
    {
      name: "use-context",
      aliases: ["use"],
      use: "CONTEXT_NAME",
      short: "Make a context the current one",
      run: (session) => {
        const [name] = session.args;
        const all = session.readConfig();
        if (name === undefined || all.find("contexts", name) === undefined)
          throw new KubectlError(`no context exists with the name: ${JSON.stringify(name ?? "")}`);
        all.use(name);
        session.print(`Switched to context "${name}".\n`);
        return Promise.resolve(undefined);
      },
    },
    setter("clusters", "set-cluster", "Cluster", ["certificate-authority"], ["server", "tls-server-name", "insecure-skip-tls-verify"]),
    setter("users", "set-credentials", "User", ["client-certificate", "client-key"], ["token", "username", "password"]),
    {
      name: "set-context",
      use: "[NAME | --current] [--namespace=namespace]",
      short: "Change or make a context",
      flags: [flag.bool("current", "the current one")],
      run: (session) => {
        const { flags } = session;
        const all = session.readConfig(true);
        const name = flags.bool("current") ? all.currentContext : (session.args[0] ?? "");
        if (name === "") throw new KubectlError(flags.bool("current") ? "no current context is set" : "you must specify a non-empty context name or --current");
        const there = all.find("contexts", name);
        const given = Object.fromEntries(["cluster", "user", "namespace"].filter((one) => flags.changed(one)).map((one) => [one, flags.string(one)]));
        all.put("contexts", name, { ...(there?.value ?? { cluster: "", user: "" }), ...given });
        session.print(`Context "${name}" ${there === undefined ? "created" : "modified"}.\n`);
        return Promise.resolve(undefined);
      },
    },
  ],
};

async function canI(session: Session): Promise<number> {
  const { flags, args, client } = session;
  const namespace = flags.bool("all-namespaces") ? "" : session.namespace;
  if (flags.bool("list")) {
    const answer = await client.send("POST", "/apis/authorization.k8s.io/v1/selfsubjectrulesreviews", {
      body: { kind: "SelfSubjectRulesReview", apiVersion: "authorization.k8s.io/v1", spec: { namespace } },
    });
    const words = (rule: Json, name: string): string => `[${listAt(rule, name).map(String).join(" ")}]`;
    const rows = mapsAt(answer, "status.resourceRules").flatMap((rule) =>
      listAt(rule, "resources").flatMap((resource) =>
        listAt(rule, "apiGroups").map((group) => [
          textOf(group) === "" ? textOf(resource) : `${textOf(resource)}.${textOf(group)}`,
          "[]",
          words(rule, "resourceNames"),
          words(rule, "verbs"),
        ]),
      ),
    );
    const other = mapsAt(answer, "status.nonResourceRules").flatMap((rule) =>
      listAt(rule, "nonResourceURLs").map((url) => ["", `[${textOf(url)}]`, "[]", words(rule, "verbs")]),
    );
    const order = (all: string[][]): string[][] => all.sort((a, b) => byText(a.join(" "), b.join(" ")));
    session.print(tableText([["Resources", "Non-Resource URLs", "Resource Names", "Verbs"], ...order(rows), ...order(other)]));
    return 0;
  }
  if (args.length !== 2 && args.length !== 3)
    throw new KubectlError("you must specify two arguments: verb resource or verb resource/resourceName.\nSee 'kubectl auth can-i -h' for help and examples.");
  const [verb = "", what = "", third = ""] = args;
  let spec: Json;
  if (what.startsWith("/")) spec = { nonResourceAttributes: { verb, path: what } };
  else {
    const [type = "", inner = ""] = what.split("/");
    const mapping = type === "*" ? undefined : await session.discovery.lookUp(type);
    if (mapping === undefined && type !== "*") session.warn(`Warning: the server doesn't have a resource type '${type}'\n\n`);
    if (mapping?.namespaced === false && !flags.bool("all-namespaces"))
      session.warn(`Warning: resource '${mapping.plural}' is not namespace scoped${mapping.group === "" ? "" : ` in group '${mapping.group}'`}\n\n`);
    spec = {
      resourceAttributes: {
        verb,
        group: mapping?.group ?? (type === "*" ? "*" : ""),
        resource: mapping?.plural ?? type,
        subresource: flags.string("subresource"),
        namespace,
        name: inner || third,
      },
    };
  }
  const answer = await client.send("POST", "/apis/authorization.k8s.io/v1/selfsubjectaccessreviews", {
    body: { kind: "SelfSubjectAccessReview", apiVersion: "authorization.k8s.io/v1", spec },
  });
  const allowed = isObject(answer["status"]) && answer["status"]["allowed"] === true;
  const reason = textAt(answer, "status.reason");
  if (!flags.bool("quiet")) session.print(allowed ? "yes\n" : `no${reason === "" ? "" : ` - ${reason}`}\n`);
  return allowed ? 0 : 1;
}

const auth: KubectlCommand = {
  name: "auth",
  short: "Ask about authorization",
  commands: [
    {
      name: "can-i",
      use: "VERB [TYPE | TYPE/NAME | NONRESOURCEURL]",
      short: "Ask whether something is allowed",
      flags: [
        flag.bool("list", "all that is allowed"),
        flag.bool("quiet", "only by the exit code", { shorthand: "q" }),
        flag.bool("all-namespaces", "in all namespaces", { shorthand: "A" }),
        flag.string("subresource", "such as log"),
      ],
      run: canI,
    },
    {
      name: "whoami",
      short: "Say who you are to the server",
      run: async (session) => {
        const answer = await session.client.send("POST", "/apis/authentication.k8s.io/v1/selfsubjectreviews", {
          body: { kind: "SelfSubjectReview", apiVersion: "authentication.k8s.io/v1" },
        });
        const info = mapsAt({ one: [answer] }, "one")[0]!;
        const extra = Object.entries(
          (isObject(info["status"]) && isObject(info["status"]["userInfo"]) ? info["status"]["userInfo"]["extra"] : undefined) ?? {},
        );
        const uid = textAt(answer, "status.userInfo.uid");
        session.print(
          tableText([
            ["ATTRIBUTE", "VALUE"],
            ["Username", textAt(answer, "status.userInfo.username")],
            ...(uid === "" ? [] : [["UID", uid]]),
            ["Groups", `[${listAt(answer, "status.userInfo.groups").map(String).join(" ")}]`],
            ...extra.map(([name, value]) => [`Extra: ${name}`, `[${(value as unknown[]).map(String).join(" ")}]`]),
          ]),
        );
        return undefined;
      },
    },
  ],
};

export const aboutCommands: readonly KubectlCommand[] = [apiResources, apiVersions, version, clusterInfo, config, auth];
