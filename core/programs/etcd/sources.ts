/**
 * The sources of flag values: either the command line plus the environment, or a YAML file alone
 * (server/etcdmain/config.go, pkg/flags/flag.go, server/embed/config.go).
 */
import type { LogFields } from "../../etcd/server/log.ts";
import { checkValue } from "./flag-set.ts";
import { type FlagSpec, flagTable } from "./flag-table.ts";
import { SettingsError } from "./settings.ts";
import { ValueError } from "./values.ts";
import { readFileSync } from "../../base/platform/permissions/fs.ts";
import { readErrorText } from "../../base/platform/errno-text.ts";
import { decodeYaml } from "../../base/platform/decode-yaml.ts";

/** A message to log once the logger exists. */
export interface DeferredLogEntry {
  readonly level: "info" | "warn";
  readonly message: string;
  readonly fields: LogFields;
}

/** The same setting on the command line and in the environment: fatal. */
export class ConflictError extends Error {
  override readonly name = "ConflictError";
  constructor(readonly variable: string) {
    super(
      "conflicting environment variable is shadowed by corresponding command-line flag (either unset environment variable or disable flag))",
    );
  }
}

export interface Source {
  readonly values: ReadonlyMap<string, string>;
  readonly notes: readonly DeferredLogEntry[];
}

function variableOf(flag: string): string {
  return `ETCD_${flag.toUpperCase().replaceAll("-", "_")}`;
}

/** @throws ConflictError, SettingsError */
export function addEnvironment(
  given: ReadonlyMap<string, string>,
  env: Readonly<Record<string, string | undefined>>,
): Source {
  const values = new Map(given);
  const notes: DeferredLogEntry[] = [];
  const used = new Set<string>();
  if (env.ETCD_VERSION !== undefined && env.ETCD_VERSION !== "") {
    notes.push({
      level: "warn",
      message: "cannot set special environment variable",
      fields: { key: "ETCD_VERSION", value: env.ETCD_VERSION },
    });
    used.add("ETCD_VERSION");
  }
  for (const spec of flagTable.values()) {
    const variable = variableOf(spec.name);
    const value = env[variable];
    if (given.has(spec.name) || used.has(variable) || value === undefined || value === "") continue;
    try {
      checkValue(spec, value);
    } catch (error) {
      if (error instanceof ValueError)
        throw new SettingsError(`invalid value ${JSON.stringify(value)} for ${variable}: ${error.message}`);
      throw error;
    }
    used.add(variable);
    values.set(spec.name, value);
    notes.push({
      level: "info",
      message: "recognized and used environment variable",
      fields: { "variable-name": variable, "variable-value": value },
    });
  }
  const shadowed = new Set([...given.keys()].map(variableOf));
  for (const variable of Object.keys(env)) {
    if (used.has(variable)) continue;
    if (shadowed.has(variable)) throw new ConflictError(variable);
    if (variable.startsWith("ETCD_")) {
      notes.push({
        level: "warn",
        message: "unrecognized environment variable",
        fields: { "environment-variable": `${variable}=${env[variable]}` },
      });
    }
  }
  return { values, notes };
}

/** etcd prints this without its logger, and exits with 1. */
export class ConfigFileExit extends Error {
  override readonly name = "ConfigFileExit";
}

/** Settings that are lists in the file. All other comma-separated values are strings there too. */
const lists = new Set([
  "log-outputs",
  "cipher-suites",
  "peer-cert-allowed-cn",
  "peer-cert-allowed-hostname",
  "client-cert-allowed-hostname",
]);

/** Flag kinds for which an empty string means the default, because templates produce it for unset variables. */
const emptyIsDefault = new Set(["urls", "origins", "cluster-state", "v2-stage"]);

const goTypes: Readonly<Record<string, string>> = {
  bool: "bool",
  uint: "uint",
  int: "int",
  uint32: "uint32",
  duration: "time.Duration",
};

/** Converts a YAML value to its command-line form. Durations in the file are in nanoseconds. */
function textOf(spec: FlagSpec, value: unknown): string {
  // versions are usually written without quotes
  if (spec.kind === "minor" && typeof value === "number") return String(value);
  const list = lists.has(spec.name);
  const wanted = list ? "[]string" : (goTypes[spec.kind] ?? "string");
  const kind = Array.isArray(value)
    ? "array"
    : value === null
      ? "null"
      : typeof value === "boolean"
        ? "bool"
        : typeof value;
  const fits = list
    ? Array.isArray(value) && value.every((item) => typeof item === "string")
    : wanted === "string" || wanted === "bool"
      ? kind === wanted
      : kind === "number";
  if (!fits)
    throw new SettingsError(
      `error unmarshaling JSON: while decoding JSON: json: cannot unmarshal ${kind} into Go struct field configYAML.Config.${spec.name} of type ${wanted}`,
    );
  if (Array.isArray(value)) return value.join(",");
  return spec.kind === "duration" ? `${String(value)}ns` : String(value);
}

/** Maps the keys in `client-transport-security` and `peer-transport-security` to their flags. */
export const securityKeys: Readonly<Record<string, string>> = {
  "cert-file": "cert-file",
  "key-file": "key-file",
  "client-cert-file": "client-cert-file",
  "client-key-file": "client-key-file",
  "client-cert-auth": "client-cert-auth",
  "trusted-ca-file": "trusted-ca-file",
  "auto-tls": "auto-tls",
  "allowed-cn": "cert-allowed-cn",
  "allowed-hostname": "cert-allowed-hostname",
  "skip-client-san-verification": "skip-client-san-verification",
};

/** Flags that are nested in other blocks, by path. */
export const nestedKeys: Readonly<Record<string, string>> = {
  "socket-options.reuse-port": "socket-reuse-port",
  "socket-options.reuse-address": "socket-reuse-address",
  "discovery-config.token": "discovery-token",
  "discovery-config.client.auth.username": "discovery-user",
  "discovery-config.client.auth.password": "discovery-password",
  ...Object.fromEntries([
    ...["endpoints", "request-timeout", "dial-timeout", "keepalive-time", "keepalive-timeout"].map(
      (key) => [`discovery-config.client.${key}`, `discovery-${key}`] as const,
    ),
    ...["cert", "key", "cacert", "insecure-transport", "insecure-skip-tls-verify"].map(
      (key) => [`discovery-config.client.secure.${key}`, `discovery-${key}`] as const,
    ),
  ]),
};

/** Flags that are not top-level keys of the file. TLS settings have their own blocks. */
const notInFile = new Set([
  ...Object.values(securityKeys)
    .flatMap((name) => [name, `peer-${name}`])
    .filter((name) => flagTable.has(name)),
  ...[
    "client-crl-file",
    "peer-crl-file",
    "client-cert-allowed-hostname",
    "config-file",
    "version",
    "raft-read-timeout",
    "raft-write-timeout",
  ],
  // only a flag: etcd's sample file sets it to "proxy", but etcd ignores that key
  "discovery-fallback",
]);

/** Parses YAML, which includes JSON. */
async function readYaml(text: string): Promise<unknown> {
  if (text.startsWith("{")) {
    try {
      return JSON.parse(text) as unknown;
    } catch {
      // YAML flow syntax, or an error that the YAML parser reports with etcd's message
    }
  }
  // the parser is big, and most members start without a file
  const { parseEtcdYaml } = await import("../etcd-yaml.ts");
  try {
    return parseEtcdYaml(text);
  } catch (error) {
    throw new SettingsError(`error converting YAML to JSON: ${(error as Error).message}`, { cause: error });
  }
}

/** @throws SettingsError if the file is unreadable or invalid; ConfigFileExit */
export async function readConfigFile(path: string): Promise<Source> {
  let text: string;
  try {
    text = decodeYaml(readFileSync(path));
  } catch (error) {
    throw new SettingsError(readErrorText(path, error), { cause: error });
  }
  const document = await readYaml(text);
  if (document !== null && document !== undefined && (typeof document !== "object" || Array.isArray(document))) {
    const kind = Array.isArray(document) ? "array" : typeof document;
    throw new SettingsError(
      `error unmarshaling JSON: while decoding JSON: json: cannot unmarshal ${kind} into Go value of type embed.configYAML`,
    );
  }
  const values = new Map<string, string>();
  const notes: DeferredLogEntry[] = [];
  const unknown = (setting: string): void =>
    void notes.push({
      level: "warn",
      message: "unknown setting in configuration file is ignored",
      fields: { path, setting },
    });
  const set = (name: string, value: unknown): void => {
    if (value === null || value === undefined) return;
    const spec = flagTable.get(name)!;
    const written = textOf(spec, value);
    if (written === "" && emptyIsDefault.has(spec.kind)) return;
    try {
      checkValue(spec, written);
    } catch (error) {
      if (!(error instanceof ValueError)) throw error;
      if (spec.kind === "urls")
        throw new ConfigFileExit(`unexpected error setting up ${name}: ${error.message}`, { cause: error });
      throw new SettingsError(error.message, { cause: error });
    }
    values.set(name, written);
  };
  const setNested = (place: string, value: unknown): void => {
    if (Object.hasOwn(nestedKeys, place)) set(nestedKeys[place]!, Array.isArray(value) ? value.join(",") : value);
    else if (typeof value === "object" && Object.keys(nestedKeys).some((known) => known.startsWith(`${place}.`)))
      for (const [key, inner] of Object.entries(value ?? {})) setNested(`${place}.${key}`, inner);
    else unknown(place);
  };
  for (const [key, value] of Object.entries((document ?? {}) as Record<string, unknown>)) {
    if (key !== "client-transport-security" && key !== "peer-transport-security") {
      // an old spelling that only the file has
      const name = key === "experimental-snapshot-catch-up-entries" ? "experimental-snapshot-catchup-entries" : key;
      if (flagTable.has(name) && !notInFile.has(name)) set(name, value);
      else setNested(key, value);
      continue;
    }
    if (value === null) continue;
    if (typeof value !== "object" || Array.isArray(value)) {
      throw new SettingsError(
        `error unmarshaling JSON: while decoding JSON: json: cannot unmarshal ${Array.isArray(value) ? "array" : typeof value} into Go struct field configYAML.configJSON.${key} of type embed.securityConfig`,
      );
    }
    for (const [inner, setting] of Object.entries(value as Record<string, unknown>)) {
      const flag = securityKeys[inner];
      const name =
        flag === undefined
          ? ""
          : key === "peer-transport-security"
            ? `peer-${flag}`
            : flag === "cert-allowed-hostname"
              ? "client-cert-allowed-hostname"
              : flag;
      if (flagTable.has(name)) set(name, setting);
      else unknown(`${key}.${inner}`);
    }
  }
  return { values, notes };
}
