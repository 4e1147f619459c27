/** `kubectl create service` and `ingress`. */
import { flag, type KubectlCommand } from "../../command.ts";
import { KubectlError } from "../../failures.ts";
import { filled, type Json } from "../../objects/json.ts";
import type { Session } from "../../session.ts";
import { numberOrName, pairsOf } from "../flags.ts";
import { generator } from "./generator.ts";

/** "80", "80:8080" or "80:http" */
function portOf(text: string, nodePort: number): Json {
  const [port = "", target = port] = text.split(":");
  if (!/^\d+$/.test(port)) throw new KubectlError(`strconv.ParseUint: parsing "${port}": invalid syntax`);
  return {
    name: text.replaceAll(":", "-"),
    port: Number(port),
    protocol: "TCP",
    targetPort: numberOrName(target),
    ...(nodePort > 0 && { nodePort }),
  };
}

function serviceOf(type: string, own: KubectlCommand["flags"] = [], required: readonly string[] = []): KubectlCommand {
  return generator({
    name: type.toLowerCase(),
    type: ["v1", "Service"],
    short: `Create a ${type} service`,
    failed: `${type} service:`,
    required,
    flags: [flag.strings("tcp", "port:targetPort"), ...own],
    make({ flags }, name) {
      const [clusterIP, externalName] = ["clusterip", "external-name"].map((one) =>
        flags.has(one) ? flags.string(one) : "",
      );
      const ports = flags
        .strings("tcp")
        .map((text) => portOf(text, flags.has("node-port") ? flags.int("node-port") : 0));
      if (ports.length === 0 && clusterIP !== "None" && type !== "ExternalName")
        throw new KubectlError("at least one tcp port specifier must be provided");
      const labels = { app: name };
      return {
        metadata: { labels },
        spec: filled({ clusterIP, externalName, ports, selector: labels, type }),
        status: { loadBalancer: {} },
      };
    },
  });
}

export const service: KubectlCommand = {
  name: "service",
  aliases: ["svc"],
  short: "Create a service",
  commands: [
    serviceOf("ClusterIP", [flag.string("clusterip", "the cluster IP, or None for a headless service")]),
    serviceOf("ExternalName", [flag.string("external-name", "the external name of the service")], ["external-name"]),
    serviceOf("LoadBalancer"),
    serviceOf("NodePort", [flag.int("node-port", 0, "the port on each node")]),
  ],
};

/** "web:80" or "web:http" */
function backend(text: string): Json {
  const [name = "", port = ""] = text.split(":");
  return { service: { name, port: /^\d+$/.test(port) ? { number: Number(port) } : { name: port } } };
}

/** host/path=service:port[,tls[=secret]]; a path that ends in "*" is a prefix */
const RULE = /^([\w.*-]*)(\/[^=]*)=([^:,]+:[^:,]+)(,tls(?:=([\w.-]*))?)?$/;

function ingressOf({ flags }: Session): Json {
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
    if (match === null)
      throw new KubectlError(
        `rule ${rule} is invalid and should be in format host/path=svcname:svcport[,tls[=secret]]`,
      );
    const [, host = "", path = "", service = "", tls, secret = ""] = match;
    rules.set(host, [
      ...(rules.get(host) ?? []),
      { backend: backend(service), path: path.replace(/\*$/, ""), pathType: path.endsWith("*") ? "Prefix" : "Exact" },
    ]);
    if (tls !== undefined)
      secrets.set(secret, [...new Set([...(secrets.get(secret) ?? []), ...(host === "" ? [] : [host])])]);
  }
  const spec = filled({
    defaultBackend: fallback && backend(fallback),
    ingressClassName: flags.string("class"),
    rules: [...rules].map(([host, paths]) => filled({ host, http: { paths } })),
    tls: [...secrets].map(([secretName, hosts]) => filled({ hosts, secretName })),
  });
  return {
    metadata: filled({ annotations: pairsOf(flags.strings("annotation")) }),
    spec,
    status: { loadBalancer: {} },
  };
}

export const ingress = generator({
  name: "ingress",
  aliases: ["ing"],
  type: ["networking.k8s.io/v1", "Ingress"],
  short: "Create an ingress",
  failed: "ingress:",
  flags: [
    flag.strings("rule", "host/path=service:port[,tls[=secret]]", { whole: true }),
    flag.string("default-backend", "service:port for requests that match no rule"),
    flag.string("class", "the ingress class"),
    flag.strings("annotation", "name=value", { whole: true }),
  ],
  make: ingressOf,
});
