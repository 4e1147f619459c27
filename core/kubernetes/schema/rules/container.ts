/** Validation of a container: ports, environment, mounts, probes and resources. */
import { parseQuantity } from "../quantity.ts";
import { isPlainObject } from "../../../base/proto/plain-object.ts";
import { validateDownward } from "./downward.ts";
import { type Findings, items, type Json, missing, part } from "./findings.ts";

const RESOURCES = /^(?:cpu|memory|ephemeral-storage|hugepages-.+)$/;
const VALUE_SOURCES = ["fieldRef", "resourceFieldRef", "configMapKeyRef", "secretKeyRef"];

function resources(findings: Findings, path: string, value: Json): void {
  const limits = part(value, "limits");
  for (const kind of ["limits", "requests"]) {
    for (const [name, amount] of Object.entries(part(value, kind))) {
      const field = `${path}.${kind}[${name}]`;
      const page = name.startsWith("hugepages-") ? (parseQuantity(name.slice("hugepages-".length))?.nanos ?? 0n) : 0n;
      if (page > 0n && (parseQuantity(String(amount))?.nanos ?? 0n) % page !== 0n)
        findings.invalid(field, amount, `${String(amount)} is not positive integer multiple of ${name}`);
      if (name.includes("/") || RESOURCES.test(name)) continue;
      findings.invalid(field, name, "must be a standard resource type or fully qualified");
      findings.invalid(field, name, "must be a standard resource for containers");
    }
  }
  for (const [name, request] of Object.entries(part(value, "requests"))) {
    const asked = parseQuantity(String(request));
    const most = limits[name] === undefined ? undefined : parseQuantity(String(limits[name]));
    if (asked === undefined) continue;
    if (asked.nanos < 0n) findings.invalid(`${path}.requests[${name}]`, request, "must be greater than or equal to 0");
    if (most !== undefined && asked.nanos > most.nanos)
      findings.invalid(
        `${path}.requests`,
        request,
        `must be less than or equal to ${name} limit of ${String(limits[name])}`,
      );
  }
}

/** Validates the handler of a probe or lifecycle hook. */
function handler(findings: Findings, path: string, value: Json): void {
  const handlers = ["exec", "httpGet", "tcpSocket", "grpc", "sleep"].filter((name) => value[name] !== undefined);
  for (const name of handlers.slice(1))
    findings.add("FieldValueForbidden", `${path}.${name}`, "may not specify more than 1 handler type");
  const [first] = handlers;
  if (first === undefined) findings.required(path, "must specify a handler type");
  else if (
    first === "exec" &&
    !(Array.isArray(part(value, "exec")["command"]) && (part(value, "exec")["command"] as unknown[]).length > 0)
  )
    findings.required(`${path}.exec.command`);
  else if (first === "httpGet" || first === "tcpSocket" || first === "grpc") {
    const { port, scheme } = part(value, first);
    if (typeof port === "string") findings.portName(`${path}.${first}.port`, port);
    else findings.port(`${path}.${first}.port`, port);
    findings.oneOf(`${path}.${first}.scheme`, scheme, ["HTTP", "HTTPS"]);
  }
}

function probe(findings: Findings, path: string, value: unknown): void {
  if (!isPlainObject(value)) return;
  handler(findings, path, value);
  for (const name of ["initialDelaySeconds", "timeoutSeconds", "periodSeconds", "successThreshold", "failureThreshold"])
    findings.notNegative(`${path}.${name}`, value[name]);
}

function variable(findings: Findings, where: string, one: Json): void {
  const { name } = one;
  if (missing(one, "name")) findings.required(`${where}.name`);
  else if (!/^[ -<>-~]+$/.test(String(name)))
    findings.invalid(
      `${where}.name`,
      name,
      "a valid environment variable name must consist only of printable ASCII characters other than '='",
    );
  const from = one["valueFrom"];
  if (!isPlainObject(from)) return;
  validateDownward(findings, `${where}.valueFrom`, from, false);
  for (const ref of ["configMapKeyRef", "secretKeyRef"])
    if (isPlainObject(from[ref])) findings.given(`${where}.valueFrom.${ref}`, from[ref], "key");
  const sources = VALUE_SOURCES.filter((source) => isPlainObject(from[source]));
  if (sources.length === 0)
    findings.invalid(
      `${where}.valueFrom`,
      "",
      "must specify one of: `fieldRef`, `resourceFieldRef`, `configMapKeyRef` or `secretKeyRef`",
    );
  else if (!missing(one, "value"))
    findings.invalid(`${where}.valueFrom`, "", "may not be specified when `value` is not empty");
  else if (sources.length > 1)
    findings.invalid(`${where}.valueFrom`, "", "may not have more than one field specified at a time");
}

function wholeSources(findings: Findings, path: string, all: readonly Json[]): void {
  for (const [index, source] of all.entries()) {
    const refs = ["configMapRef", "secretRef"].filter((ref) => isPlainObject(source[ref]));
    if (refs.length === 0) findings.invalid(path, "", "must specify one of: `configMapRef` or `secretRef`");
    for (const ref of refs) {
      const field = `${path}[${index}].${ref}.name`;
      if (missing(part(source, ref), "name")) findings.required(field);
      else findings.name(field, part(source, ref)["name"], "subdomain");
    }
  }
}

function devices(findings: Findings, path: string, all: readonly Json[], volumes: ReadonlyMap<unknown, Json>): void {
  for (const [index, device] of all.entries()) {
    const where = `${path}[${index}]`;
    const { name = "" } = device;
    const volume = volumes.get(name);
    findings.given(where, device, "name", "devicePath");
    for (const field of ["name", "devicePath"])
      if (all.slice(0, index).some((other) => other[field] === device[field]))
        findings.invalid(`${where}.${field}`, device[field], "must be unique");
    if (volume === undefined) findings.add("FieldValueNotFound", `${where}.name`, "", name);
    else if (!isPlainObject(volume["persistentVolumeClaim"] ?? volume["ephemeral"]))
      findings.invalid(
        `${where}.name`,
        name,
        "can only use volume source type of PersistentVolumeClaim or Ephemeral for block mode",
      );
  }
}

/** @param owner a pod's spec, or a container */
export function validateSeccomp(findings: Findings, path: string, owner: Json): void {
  const profile = part(owner, "securityContext")["seccompProfile"];
  if (!isPlainObject(profile)) return;
  const where = `${path}.securityContext.seccompProfile`;
  const { type, localhostProfile: file } = profile;
  if (missing(profile, "type")) findings.required(`${where}.type`, "type is required when seccompProfile is set");
  findings.oneOf(`${where}.type`, type, ["Localhost", "RuntimeDefault", "Unconfined"]);
  if (type === "Localhost" && file === undefined)
    findings.required(`${where}.localhostProfile`, "must be set when seccomp type is Localhost");
  if (type !== "Localhost" && file !== undefined)
    findings.invalid(`${where}.localhostProfile`, profile, "can only be set when seccomp type is Localhost");
}

function ports(findings: Findings, path: string, all: readonly Json[]): void {
  const names = new Set<unknown>();
  for (const [index, port] of all.entries()) {
    const where = `${path}[${index}]`;
    const { name } = port;
    if (typeof name === "string" && name !== "") {
      findings.portName(`${where}.name`, name);
      if (names.has(name)) findings.add("FieldValueDuplicate", `${where}.name`, "", name);
      names.add(name);
    }
    if (port["containerPort"] === undefined || port["containerPort"] === 0) findings.required(`${where}.containerPort`);
    else findings.port(`${where}.containerPort`, port["containerPort"]);
    if (port["hostPort"] !== undefined && port["hostPort"] !== 0) findings.port(`${where}.hostPort`, port["hostPort"]);
    findings.oneOf(`${where}.protocol`, port["protocol"], ["SCTP", "TCP", "UDP"]);
  }
}

/** @param volumes the pod's valid volumes, by name */
export function validateContainer(
  findings: Findings,
  path: string,
  one: Json,
  volumes: ReadonlyMap<unknown, Json>,
): void {
  if (missing(one, "image")) findings.required(`${path}.image`);
  else if (typeof one["image"] === "string" && one["image"] !== one["image"].trim())
    findings.invalid(`${path}.image`, one["image"], "must not have leading or trailing whitespace");
  findings.oneOf(`${path}.imagePullPolicy`, one["imagePullPolicy"], ["Always", "IfNotPresent", "Never"]);
  findings.oneOf(`${path}.terminationMessagePolicy`, one["terminationMessagePolicy"], [
    "FallbackToLogsOnError",
    "File",
  ]);
  ports(findings, `${path}.ports`, items(one["ports"]));
  for (const [index, each] of items(one["env"]).entries()) variable(findings, `${path}.env[${index}]`, each);
  wholeSources(findings, `${path}.envFrom`, items(one["envFrom"]));
  const mounted = new Set<unknown>();
  for (const [index, mount] of items(one["volumeMounts"]).entries()) {
    const where = `${path}.volumeMounts[${index}]`;
    if (missing(mount, "name")) findings.required(`${where}.name`);
    if (!volumes.has(mount["name"])) findings.add("FieldValueNotFound", `${where}.name`, "", mount["name"]);
    if (missing(mount, "mountPath")) findings.required(`${where}.mountPath`);
    if (mounted.has(mount["mountPath"])) findings.invalid(`${where}.mountPath`, mount["mountPath"], "must be unique");
    mounted.add(mount["mountPath"]);
  }
  devices(findings, `${path}.volumeDevices`, items(one["volumeDevices"]), volumes);
  for (const name of ["livenessProbe", "readinessProbe", "startupProbe"]) probe(findings, `${path}.${name}`, one[name]);
  for (const [name, hook] of Object.entries(part(one, "lifecycle")))
    if (isPlainObject(hook)) handler(findings, `${path}.lifecycle.${name}`, hook);
  resources(findings, `${path}.resources`, part(one, "resources"));
  for (const name of ["runAsUser", "runAsGroup"])
    findings.between(`${path}.securityContext.${name}`, part(one, "securityContext")[name], 0);
  validateSeccomp(findings, path, one);
}
