/** Describes Services, their endpoints, and Ingresses. */
import { at, isPlainObject, type Json, listAt, mapAt, mapsAt, numberAt, textAt, textOf } from "../objects/json.ts";
import { listAll } from "../objects/targets.ts";
import type { Session } from "../session.ts";
import { type Describer, selectorText } from "./page.ts";

const SHOWN = 3;

/** "10.244.0.5:80,10.244.0.6:80 + 2 more..." of the ports with that name. */
async function endpointsOf(session: Session, namespace: string, service: string, port: string): Promise<string> {
  const slices = await listAll(session, await session.discovery.resolve("endpointslices.discovery.k8s.io"), namespace, {
    selector: `kubernetes.io/service-name=${service}`,
  });
  if (slices.length === 0) return "<none>";
  const all = slices.flatMap((slice) =>
    mapsAt(slice, "ports")
      .filter((one) => textAt(one, "name") === port)
      .flatMap((one) =>
        mapsAt(slice, "endpoints")
          .filter((endpoint) => at(endpoint, "conditions.ready") !== false)
          // an endpoint's other addresses are equivalent to its first
          .map(
            (endpoint) => `${textOf(listAt(endpoint, "addresses")[0]).replace(/.*:.*/, "[$&]")}:${textAt(one, "port")}`,
          ),
      ),
  );
  return `${all.slice(0, SHOWN).join(",")}${all.length > SHOWN ? ` + ${all.length - SHOWN} more...` : ""}`;
}

export const describeService: Describer = async (page, info, session) => {
  const { object } = info;
  const text = (path: string): string => textAt(object, path);
  const list = (path: string): string => listAt(object, path).map(textOf).join(",");
  page.head(info);
  page.line(0, "Selector:", selectorText({ matchLabels: at(object, "spec.selector") }));
  page.line(0, "Type:", text("spec.type"));
  if (text("spec.ipFamilyPolicy") !== "") page.line(0, "IP Family Policy:", text("spec.ipFamilyPolicy"));
  page.line(0, "IP Families:", list("spec.ipFamilies") || "<none>");
  page.line(0, "IP:", text("spec.clusterIP"));
  page.line(0, "IPs:", list("spec.clusterIPs") || "<none>");
  if (list("spec.externalIPs") !== "") page.line(0, "External IPs:", list("spec.externalIPs"));
  if (text("spec.loadBalancerIP") !== "") page.line(0, "Desired LoadBalancer IP:", text("spec.loadBalancerIP"));
  if (text("spec.externalName") !== "") page.line(0, "External Name:", text("spec.externalName"));
  const given = mapsAt(object, "status.loadBalancer.ingress");
  const way = (one: Json): string =>
    `${textAt(one, "ip") || textAt(one, "hostname")}${one["ipMode"] === undefined ? "" : ` (${textAt(one, "ipMode")})`}`;
  if (given.length > 0) page.line(0, "LoadBalancer Ingress:", given.map(way).join(", "));
  for (const port of mapsAt(object, "spec.ports")) {
    const name = textAt(port, "name");
    const protocol = textAt(port, "protocol");
    page.line(0, "Port:", name || "<unset>", `${textAt(port, "port")}/${protocol}`);
    page.line(0, "TargetPort:", `${textAt(port, "targetPort")}/${protocol}`);
    if (port["appProtocol"] !== undefined) page.line(0, "AppProtocol:", textAt(port, "appProtocol"));
    if (numberAt(port, "nodePort") !== 0)
      page.line(0, "NodePort:", name || "<unset>", `${textAt(port, "nodePort")}/${protocol}`);
    page.line(0, "Endpoints:", await endpointsOf(session, info.namespace, info.name, name));
  }
  page.line(0, "Session Affinity:", text("spec.sessionAffinity"));
  if (text("spec.externalTrafficPolicy") !== "")
    page.line(0, "External Traffic Policy:", text("spec.externalTrafficPolicy"));
  if (text("spec.internalTrafficPolicy") !== "")
    page.line(0, "Internal Traffic Policy:", text("spec.internalTrafficPolicy"));
  if (text("spec.healthCheckNodePort") !== "") page.line(0, "HealthCheck NodePort:", text("spec.healthCheckNodePort"));
  if (list("spec.loadBalancerSourceRanges") !== "")
    page.line(0, "LoadBalancer Source Ranges:", list("spec.loadBalancerSourceRanges"));
  if (text("spec.trafficDistribution") !== "") page.line(0, "Traffic Distribution:", text("spec.trafficDistribution"));
  await page.events(info);
};

export const describeEndpoints: Describer = async (page, info) => {
  page.head(info);
  page.line(0, "Subsets:");
  for (const subset of mapsAt(info.object, "subsets")) {
    const addresses = (field: string): string =>
      mapsAt(subset, field)
        .map((one) => textAt(one, "ip"))
        .join(",") || "<none>";
    page.line(1, "Addresses:", addresses("addresses"));
    page.line(1, "NotReadyAddresses:", addresses("notReadyAddresses"));
    const ports = mapsAt(subset, "ports");
    if (ports.length > 0) {
      page.line(1, "Ports:");
      page.table(2, [
        ["Name", "Port", "Protocol"],
        ...ports.map((port) => [textAt(port, "name") || "<unset>", textAt(port, "port"), textAt(port, "protocol")]),
      ]);
    }
    page.line(0);
  }
  await page.events(info);
};

export const describeSlice: Describer = async (page, info) => {
  const { object } = info;
  const ports = mapsAt(object, "ports");
  const endpoints = mapsAt(object, "endpoints");
  page.head(info);
  page.line(0, "AddressType:", textAt(object, "addressType"));
  page.line(0, ports.length === 0 ? "Ports: <unset>" : "Ports:");
  if (ports.length > 0)
    page.table(1, [
      ["Name", "Port", "Protocol"],
      ...ports.map((port) => [
        textAt(port, "name") || "<unset>",
        textAt(port, "port") || "<unset>",
        textAt(port, "protocol"),
      ]),
    ]);
  page.line(0, endpoints.length === 0 ? "Endpoints: <none>" : "Endpoints:");
  for (const endpoint of endpoints) {
    page.line(1, "- Addresses:", listAt(endpoint, "addresses").map(textOf).join(", ") || "<none>");
    page.line(2, "Conditions:");
    page.line(3, "Ready:", textAt(endpoint, "conditions.ready") || "<unset>");
    page.line(2, "Hostname:", textAt(endpoint, "hostname") || "<unset>");
    if (isPlainObject(endpoint["targetRef"]))
      page.line(2, "TargetRef:", `${textAt(endpoint, "targetRef.kind")}/${textAt(endpoint, "targetRef.name")}`);
    page.line(2, "NodeName:", textAt(endpoint, "nodeName") || "<unset>");
    page.line(2, "Zone:", textAt(endpoint, "zone") || "<unset>");
  }
  await page.events(info);
};

async function backend(session: Session, namespace: string, target: Json): Promise<string> {
  const resource = target["resource"];
  if (isPlainObject(resource))
    return `APIGroup: ${textAt(resource, "apiGroup") || "<none>"}, Kind: ${textAt(resource, "kind")}, Name: ${textAt(resource, "name")}`;
  const service = mapAt(target, "service");
  const name = textAt(service, "name");
  const port = textAt(service, "port.name") || textAt(service, "port.number");
  const found = (
    await listAll(session, await session.discovery.resolve("services"), namespace, {
      fieldSelector: `metadata.name=${name}`,
    })
  )[0];
  const known = mapsAt(found, "spec.ports").find((one) => textAt(one, "name") === port || textAt(one, "port") === port);
  const behind =
    found === undefined
      ? `<error: services "${name}" not found>`
      : known === undefined
        ? ""
        : await endpointsOf(session, namespace, name, textAt(known, "name"));
  return `${name}:${port} (${behind === "<none>" ? "" : behind})`;
}

export const describeIngressClass: Describer = async (page, info) => {
  const { object } = info;
  page.head(info, { namespace: false });
  page.line(0, "Controller:", textAt(object, "spec.controller"));
  const parameters = at(object, "spec.parameters");
  if (isPlainObject(parameters)) {
    page.line(0, "Parameters:");
    for (const [title, field] of [
      ["APIGroup", "apiGroup"],
      ["Kind", "kind"],
      ["Name", "name"],
    ] as const)
      if (textAt(parameters, field) !== "") page.line(1, `${title}:`, textAt(parameters, field));
  }
  await page.events(info);
};

export const describeIngress: Describer = async (page, info, session) => {
  const { object, namespace } = info;
  page.line(0, "Name:", info.name);
  page.labels("Labels", object.metadata.labels);
  page.line(0, "Namespace:", namespace);
  page.line(
    0,
    "Address:",
    mapsAt(object, "status.loadBalancer.ingress")
      .map((one) => textAt(one, "ip") || textAt(one, "hostname"))
      .join(","),
  );
  page.line(0, "Ingress Class:", textAt(object, "spec.ingressClassName") || "<none>");
  const fallback = at(object, "spec.defaultBackend");
  const otherwise = isPlainObject(fallback) ? await backend(session, namespace, fallback) : "<default>";
  page.line(0, "Default backend:", otherwise);
  const tls = mapsAt(object, "spec.tls");
  if (tls.length > 0) page.line(0, "TLS:");
  for (const one of tls)
    page.line(
      1,
      textAt(one, "secretName") === ""
        ? `SNI routes ${listAt(one, "hosts").map(textOf).join(",")}`
        : `${textAt(one, "secretName")} terminates ${listAt(one, "hosts").map(textOf).join(",")}`,
    );
  page.line(0, "Rules:");
  page.line(1, "Host", "Path", "Backends");
  page.line(1, "----", "----", "--------");
  const rules = mapsAt(object, "spec.rules").filter((rule) => rule["http"] !== undefined);
  if (rules.length === 0) page.line(1, "*", "*", otherwise);
  for (const rule of rules) {
    page.line(1, textAt(rule, "host") || "*", "");
    for (const path of mapsAt(rule, "http.paths"))
      page.line(2, "", `${textAt(path, "path")} `, await backend(session, namespace, mapAt(path, "backend")));
  }
  page.annotations("Annotations", object.metadata.annotations);
  await page.events(info);
};
