/** Describes the containers of a pod or template: their spec and status. */
import { parseQuantity } from "../../../kubernetes/schema/quantity.ts";
import { at, isPlainObject, type Json, listAt, mapAt, mapsAt, numberAt, textAt, textOf } from "../objects/json.ts";
import { type Page, timeText } from "./page.ts";

const go = (value: unknown): string => (value === true ? "True" : "False");

function state(page: Page, title: string, value: Json): void {
  const ended = value["terminated"];
  if (isPlainObject(value["running"])) {
    page.line(2, `${title}:`, "Running");
    page.line(3, "Started:", timeText(textAt(value, "running.startedAt")));
  } else if (isPlainObject(ended)) {
    page.line(2, `${title}:`, "Terminated");
    for (const name of ["reason", "message"])
      if (textAt(ended, name) !== "") page.line(3, `${name === "reason" ? "Reason" : "Message"}:`, textAt(ended, name));
    page.line(3, "Exit Code:", String(numberAt(ended, "exitCode")));
    if (numberAt(ended, "signal") > 0) page.line(3, "Signal:", String(numberAt(ended, "signal")));
    page.line(3, "Started:", timeText(textAt(ended, "startedAt")));
    page.line(3, "Finished:", timeText(textAt(ended, "finishedAt")));
  } else {
    page.line(2, `${title}:`, "Waiting");
    if (textAt(value, "waiting.reason") !== "") page.line(3, "Reason:", textAt(value, "waiting.reason"));
  }
}

function probe({ session }: Page, value: Json): string {
  const threshold = (name: string): string =>
    `${session.has("describedProbeThresholds") ? `${name}Threshold` : `#${name}`}=${numberAt(value, `${name}Threshold`)}`;
  const times = `delay=${numberAt(value, "initialDelaySeconds")}s timeout=${numberAt(value, "timeoutSeconds")}s period=${numberAt(value, "periodSeconds")}s ${threshold("success")} ${threshold("failure")}`;
  const of = (name: string): string => textAt(value, name);
  if (isPlainObject(value["exec"])) return `exec [${listAt(value, "exec.command").map(textOf).join(" ")}] ${times}`;
  if (isPlainObject(value["httpGet"])) {
    const path = encodeURI(of("httpGet.path").replace(/^(?=[^/])/, "/")).replace(/[?#]/g, encodeURIComponent);
    return `http-get ${of("httpGet.scheme").toLowerCase()}://${of("httpGet.host")}:${of("httpGet.port")}${path} ${times}`;
  }
  if (isPlainObject(value["tcpSocket"])) return `tcp-socket ${of("tcpSocket.host")}:${of("tcpSocket.port")} ${times}`;
  return isPlainObject(value["grpc"])
    ? `grpc <pod>:${of("grpc.port")} ${of("grpc.service")} ${times}`
    : `unknown ${times}`;
}

/** The fields that kubectl can resolve without the kubelet. */
const KNOWN_FIELDS = /^metadata\.(name|namespace|uid)$/;

/** In units of its divisor, rounded up. Without a limit, the node's applies. */
function resourceValue(container: Json, reference: Json): string {
  const [, which, name = ""] = /^(\w+)\.(.*)$/.exec(textAt(reference, "resource")) ?? [];
  const nanos = (amount: unknown): bigint => parseQuantity(textOf(amount))?.nanos ?? 0n;
  const [amount, divisor] = [
    nanos(mapAt(container, `resources.${which}`)[name]),
    nanos(reference["divisor"]) || nanos(1),
  ];
  return amount === 0n && which === "limits" && (name === "cpu" || name === "memory")
    ? "node allocatable"
    : String((amount + divisor - 1n) / divisor);
}

/** @param owner a container, or a pod's spec */
export function describeSeccomp(page: Page, level: number, owner: unknown): void {
  const profile = mapAt(owner, "securityContext.seccompProfile");
  if (profile["type"] !== undefined) page.line(level, "SeccompProfile:", textAt(profile, "type"));
  if (profile["type"] === "Localhost")
    page.line(level === 0 ? 0 : level + 1, "LocalhostProfile:", textAt(profile, "localhostProfile"));
}

function environment(page: Page, container: Json, pod: unknown): void {
  const from = mapsAt(container, "envFrom");
  if (from.length > 0) page.line(2, "Environment Variables from:");
  for (const one of from) {
    const [kind, source] = isPlainObject(one["secretRef"])
      ? ["Secret", one["secretRef"]]
      : ["ConfigMap", mapAt(one, "configMapRef")];
    const prefix = textAt(one, "prefix");
    page.line(
      3,
      textAt(source, "name"),
      `${kind}${prefix === "" ? "" : ` with prefix '${prefix}'`}`,
      `Optional: ${String(source["optional"] === true)}`,
    );
  }
  const all = mapsAt(container, "env");
  page.line(2, "Environment:", ...(all.length === 0 ? ["<none>"] : []));
  for (const one of all) {
    const source = one["valueFrom"];
    const name = `${textAt(one, "name")}:`;
    if (!isPlainObject(source))
      textAt(one, "value")
        .split("\n")
        .forEach((part, index) => page.line(3, index === 0 ? name : "", part));
    else if (isPlainObject(source["fieldRef"])) {
      const path = textAt(source, "fieldRef.fieldPath");
      page.line(
        3,
        name,
        `${KNOWN_FIELDS.test(path) ? textAt(pod, path) : ""} (${textAt(source, "fieldRef.apiVersion")}:${path})`,
      );
    } else if (isPlainObject(source["resourceFieldRef"]))
      page.line(
        3,
        name,
        `${resourceValue(container, source["resourceFieldRef"])} (${textAt(source, "resourceFieldRef.resource")})`,
      );
    else {
      const secret = source["secretKeyRef"];
      const ref = isPlainObject(secret) ? secret : mapAt(source, "configMapKeyRef");
      const what = isPlainObject(secret)
        ? `in secret '${textAt(ref, "name")}'`
        : `of config map '${textAt(ref, "name")}'`;
      page.line(
        3,
        name,
        `<set to the key '${textAt(ref, "key")}' ${what}>`,
        `Optional: ${String(ref["optional"] === true)}`,
      );
    }
  }
}

/** @param space the extra indentation of a template @param pod undefined for a template */
export function describeContainers(
  page: Page,
  title: string,
  list: readonly Json[],
  statuses: readonly Json[],
  space: string,
  pod: unknown,
): void {
  page.line(0, `${space}${title}:${list.length === 0 ? " <none>" : ""}`);
  for (const container of list) {
    const status = statuses.find((one) => one["name"] === container["name"]);
    page.line(1, `${space === "" ? "" : " "}${textAt(container, "name")}:`);
    if (status !== undefined) page.line(2, "Container ID:", textAt(status, "containerID"));
    page.line(2, "Image:", textAt(container, "image"));
    if (status !== undefined) page.line(2, "Image ID:", textAt(status, "imageID"));
    const ports = mapsAt(container, "ports");
    const named = (port: Json): string =>
      textAt(port, "name") !== "" && page.session.has("describedPortNames") ? ` (${textAt(port, "name")})` : "";
    const several = ports.length > 1 ? "s" : "";
    for (const [name, field] of [
      ["Port", "containerPort"],
      ["Host Port", "hostPort"],
    ] as const) {
      page.line(
        2,
        `${name}${several}:`,
        ports.map((port) => `${numberAt(port, field)}/${textAt(port, "protocol") || "TCP"}${named(port)}`).join(", ") ||
          "<none>",
      );
    }
    describeSeccomp(page, 2, container);
    for (const [name, field] of [
      ["Command", "command"],
      ["Args", "args"],
    ] as const) {
      const words = listAt(container, field).map(textOf);
      if (words.length > 0) page.line(2, `${name}:`);
      for (const word of words.flatMap((one) => one.split("\n"))) page.line(3, word);
    }
    if (status !== undefined) {
      state(page, "State", mapAt(status, "state"));
      if (isPlainObject(at(status, "lastState.terminated"))) state(page, "Last State", mapAt(status, "lastState"));
      page.line(2, "Ready:", go(status["ready"]));
      page.line(2, "Restart Count:", String(numberAt(status, "restartCount")));
    }
    for (const [name, field] of [
      ["Limits", "limits"],
      ["Requests", "requests"],
    ] as const) {
      const amounts = Object.entries(mapAt(container, `resources.${field}`)).sort(([a], [b]) => (a < b ? -1 : 1));
      if (amounts.length > 0) page.line(2, `${name}:`);
      for (const [resource, amount] of amounts) page.line(3, `${resource}:`, textOf(amount));
    }
    for (const name of ["Liveness", "Readiness", "Startup"]) {
      const found = container[`${name.toLowerCase()}Probe`];
      if (isPlainObject(found)) page.line(2, `${name}:`, probe(page, found));
    }
    environment(page, container, pod);
    const mounts = [...mapsAt(container, "volumeMounts")].sort((a, b) =>
      textAt(a, "mountPath") < textAt(b, "mountPath") ? -1 : 1,
    );
    page.line(2, "Mounts:", ...(mounts.length === 0 ? ["<none>"] : []));
    for (const mount of mounts) {
      const path = textAt(mount, "subPath");
      page.line(
        3,
        `${textAt(mount, "mountPath")} from ${textAt(mount, "name")} (${mount["readOnly"] === true ? "ro" : "rw"}${path === "" ? "" : `,path=${JSON.stringify(path)}`})`,
      );
    }
    const devices = mapsAt(container, "volumeDevices").map(
      (one) => `${textAt(one, "devicePath")} from ${textAt(one, "name")}`,
    );
    // kubectl prints "<none>" for the devices if there are no mounts
    if (devices.length > 0) page.line(2, "Devices:", ...(mounts.length === 0 ? ["<none>"] : []));
    for (const device of devices.sort()) page.line(3, device);
  }
}
