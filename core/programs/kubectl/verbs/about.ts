/** Verbs about the server: api-resources, api-versions, version, cluster-info. */
import { kubernetesMinor } from "../../../base/platform/kubernetes-versions.ts";
import { flag, type KubectlCommand } from "../command.ts";
import { apiVersionOf, type Mapping, qualified } from "../connection/discovery.ts";
import { KubectlError } from "../failures.ts";
import { byText, filled, type Json, mapAt, mapsAt, nameOf, textAt, textOf } from "../objects/json.ts";
import { MANAGED_FIELDS_FLAG, printerOf, unknownFormat } from "../output/printer.ts";
import { tableText } from "../output/tabwriter.ts";
import type { Session } from "../session.ts";
import { yamlText } from "../../../kubernetes/schema/yaml-text.ts";

const RESOURCE_FORMATS = ["json", "yaml", "kyaml", "name", "wide"];

/** An item of an APIResourceList. */
const resourceOf = ({
  plural,
  singular,
  namespaced,
  group,
  version,
  kind,
  verbs,
  shortNames,
  categories,
}: Mapping): Json => ({
  name: plural,
  singularName: singular,
  namespaced,
  ...filled({ group, version, kind, verbs, shortNames, categories }),
});

const apiResources: KubectlCommand = {
  name: "api-resources",
  short: "Print the API resources that the server supports",
  flags: [
    flag.string("api-group", "only resources in this API group"),
    flag.bool("namespaced", "only namespaced resources (true) or cluster-scoped ones (false)", { default: "true" }),
    flag.bool("no-headers", "do not print headers"),
    flag.string("output", RESOURCE_FORMATS.join(", "), { shorthand: "o" }),
    MANAGED_FIELDS_FLAG,
    flag.string("sort-by", "name or kind"),
    flag.strings("verbs", "only resources that support these verbs"),
    flag.strings("categories", "only resources in these categories"),
    flag.bool("cached", "use the cached list of resources"),
  ],
  run: async (session) => {
    const { flags } = session;
    const wanted = (one: Mapping): boolean =>
      (!flags.changed("api-group") || one.group === flags.string("api-group")) &&
      (!flags.changed("namespaced") || one.namespaced === flags.bool("namespaced")) &&
      flags.strings("verbs").every((verb) => one.verbs.includes(verb)) &&
      flags.strings("categories").every((category) => one.categories.includes(category)) &&
      one.verbs.length > 0;
    const [output, order] = [flags.string("output"), flags.string("sort-by")];
    if (output !== "" && !RESOURCE_FORMATS.includes(output)) throw unknownFormat(output, RESOURCE_FORMATS);
    if (!["", "name", "kind"].includes(order)) throw new KubectlError("--sort-by accepts only name or kind");
    const first = (one: Mapping): string => (order === "" ? one.group : order === "kind" ? one.kind : "");
    const all = (await session.discovery.preferred())
      .filter(wanted)
      .sort((a, b) => byText(first(a), first(b)) || byText(a.plural, b.plural));
    if (output === "name") {
      session.print(all.map((one) => `${qualified(one)}\n`).join(""));
      return undefined;
    }
    const wide = output === "wide";
    if (output !== "" && !wide) {
      const resources = all.length === 0 ? null : all.map(resourceOf);
      session.print(printerOf(session)!({ kind: "APIResourceList", apiVersion: "v1", groupVersion: "", resources }));
      return undefined;
    }
    const rows = all.map((one) => [
      one.plural,
      one.shortNames.join(","),
      apiVersionOf(one),
      String(one.namespaced),
      one.kind,
      ...(wide ? [one.verbs.join(","), one.categories.join(",")] : []),
    ]);
    if (!flags.bool("no-headers"))
      rows.unshift([
        "NAME",
        "SHORTNAMES",
        "APIVERSION",
        "NAMESPACED",
        "KIND",
        ...(wide ? ["VERBS", "CATEGORIES"] : []),
      ]);
    session.print(tableText(rows));
    return undefined;
  },
};

const apiVersions: KubectlCommand = {
  name: "api-versions",
  short: "Print the API versions that the server supports",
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

/** Kubernetes supports a kubectl within one minor version of the API server. @param server NaN if it is not known */
function checkSkew(session: Session, server: number): void {
  const client = kubernetesMinor(session.release);
  if (Number.isNaN(server) || Math.abs(client - server) <= 1) return;
  const message = `version difference between client (1.${client}) and server (1.${server}) exceeds the supported minor version skew of +/-1`;
  if (session.flags.bool("warnings-as-errors")) throw new KubectlError(message);
  session.warn(`Warning: ${message}\n`);
}

const version: KubectlCommand = {
  name: "version",
  short: "Print the client and server versions",
  flags: [
    flag.bool("client", "print only the client version"),
    flag.string("output", "json or yaml", { shorthand: "o" }),
  ],
  run: async (session) => {
    const { flags, release } = session;
    const output = flags.string("output");
    const minor = String(kubernetesMinor(release));
    const clientVersion = { gitVersion: release, major: "1", minor, platform: "linux/amd64" };
    const kustomizeVersion = session.has("kustomize58") ? "v5.8.1" : session.has("kustomize57") ? "v5.7.1" : "v5.5.0";
    if (output === "") session.print(`Client Version: ${release}\nKustomize Version: ${kustomizeVersion}\n`);
    const server = flags.bool("client")
      ? undefined
      : await session.client.get("/version", { query: { timeout: "32s" } });
    const all = {
      clientVersion,
      kustomizeVersion,
      ...(server === undefined ? {} : { serverVersion: server }),
    };
    if (output === "json") session.print(`${JSON.stringify(all, undefined, 2)}\n`);
    else if (output === "yaml") session.print(yamlText(all));
    else if (output !== "") throw new KubectlError(`--output must be 'yaml' or 'json'`);
    else if (server !== undefined) session.print(`Server Version: ${textAt(server, "gitVersion")}\n`);
    checkSkew(session, kubernetesMinor(textAt(server, "gitVersion")));
    return undefined;
  },
};

const clusterInfo: KubectlCommand = {
  name: "cluster-info",
  short: "Show the addresses of the control plane and cluster services",
  commands: [
    {
      name: "dump",
      short: "Dump the state of the cluster (not supported)",
      refusal: new KubectlError("cluster-info dump is not supported in a lab; use kubectl get all -A -o yaml"),
    },
  ],
  run: async (session) => {
    await session.discovery.all();
    const { server } = session.target;
    const path = `/api/v1/namespaces/${session.namespaceGiven ? session.namespace : "kube-system"}/services`;
    const services = mapsAt(
      await session.client.get(path, { query: { labelSelector: "kubernetes.io/cluster-service=true" } }),
      "items",
    );
    session.print(`Kubernetes control plane is running at ${server}\n`);
    for (const service of services) {
      const [name, port] = [nameOf(service), textAt(mapsAt(service, "spec.ports")[0], "name")];
      const title = textOf(mapAt(service, "metadata.labels")["kubernetes.io/name"]) || name;
      session.print(
        `${title} is running at ${server}${path}/${port === "https" ? "https:" : ""}${name}${port && `:${port}`}/proxy\n`,
      );
    }
    session.print("\nTo further debug and diagnose cluster problems, use 'kubectl cluster-info dump'.\n");
    return undefined;
  },
};

export const aboutCommands: readonly KubectlCommand[] = [apiResources, apiVersions, version, clusterInfo];
