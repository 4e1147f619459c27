/**
 * Resolves the server, credentials and namespace from the kubeconfig's current context and the flags that override it.
 */
import { isAbsolute, posix } from "node:path";
import type { FlagSet } from "../../cobra/flags.ts";
import { parseDurationNs } from "../../go/duration.ts";
import type { ProgramIo } from "../../program.ts";
import { KubectlError } from "../failures.ts";
import { type Json, textOf } from "../objects/json.ts";
import type { Kubeconfig, Named } from "./kubeconfig.ts";
import { readFileSync } from "../../../base/platform/permissions/fs.ts";
import { readErrorText } from "../../../base/platform/errno-text.ts";

export interface Target {
  /** without a slash at the end */
  readonly server: string;
  readonly namespace: string;
  readonly insecure: boolean;
  readonly serverName: string;
  readonly ca: Buffer | undefined;
  readonly cert: Buffer | undefined;
  readonly key: Buffer | undefined;
  readonly token: string;
  readonly basic: string;
  readonly asUser: string;
  readonly asUid: string;
  readonly asGroups: readonly string[];
  /** each as key=value */
  readonly asExtras: readonly string[];
  /** 0 for no timeout */
  readonly timeoutMs: number;
}

const DEFAULT_SERVER = "http://localhost:8080";

function invalid(problem: string): KubectlError {
  return new KubectlError(`Error in configuration: ${problem}`, 1, true);
}

/** @throws KubectlError with clientcmd's message */
export function targetOf(io: ProgramIo, config: Kubeconfig, flags: FlagSet): Target {
  // some commands have flags of their own by this name, which are lists
  const asked: unknown = flags.string("user");
  const userFlag = typeof asked === "string" ? asked : "";
  const contextName = flags.string("context") || config.currentContext;
  const context = config.find("contexts", contextName);
  if (context === undefined && flags.string("context") !== "")
    throw invalid(`context was not found for specified context: ${contextName}`);
  if (context === undefined && contextName !== "")
    throw invalid(`context was not found for specified context: ${contextName}`);
  const clusterName = flags.string("cluster") || textOf(context?.value["cluster"]);
  const userName = userFlag || textOf(context?.value["user"]);
  const cluster = config.find("clusters", clusterName);
  const user = config.find("users", userName);
  if (flags.string("cluster") !== "" && cluster === undefined)
    throw new KubectlError(`cluster "${clusterName}" does not exist`);
  if (userFlag !== "" && user === undefined) throw new KubectlError(`auth info "${userName}" does not exist`);
  const overServer = flags.string("server");
  if (cluster === undefined && clusterName !== "" && overServer === "")
    throw invalid(`cluster "${clusterName}" does not exist`);
  let server = overServer || textOf(cluster?.value["server"]) || DEFAULT_SERVER;
  if (!/^https?:\/\//.test(server)) server = `http://${server}`;

  const fromFlag = (name: string): Buffer | undefined =>
    flags.string(name) === "" ? undefined : readCredential(io.path(flags.string(name)), flags.string(name), name);
  const insecure = flags.changed("insecure-skip-tls-verify")
    ? flags.bool("insecure-skip-tls-verify")
    : cluster?.value["insecure-skip-tls-verify"] === true;
  const timeout = flags.string("request-timeout");
  const basicUser = flags.string("username") || textOf(user?.value["username"]);
  return {
    server: server.replace(/\/+$/, ""),
    namespace: flags.string("namespace") || textOf(context?.value["namespace"]) || "default",
    insecure,
    serverName: flags.string("tls-server-name") || textOf(cluster?.value["tls-server-name"]),
    ca: insecure
      ? undefined
      : (fromFlag("certificate-authority") ?? material(io, config, cluster, "certificate-authority")),
    cert: fromFlag("client-certificate") ?? material(io, config, user, "client-certificate"),
    key: fromFlag("client-key") ?? material(io, config, user, "client-key"),
    token:
      flags.string("token") ||
      textOf(user?.value["token"]) ||
      textOf(material(io, config, user, "tokenFile", true)?.toString("utf8").trim()),
    basic:
      basicUser === ""
        ? ""
        : Buffer.from(`${basicUser}:${flags.string("password") || textOf(user?.value["password"])}`).toString("base64"),
    asUser: flags.string("as") || textOf(user?.value["as"]),
    asUid: flags.string("as-uid"),
    asGroups: flags.strings("as-group"),
    asExtras: flags.strings("as-user-extra"),
    timeoutMs: timeout === "" || timeout === "0" ? 0 : duration(timeout),
  };
}

function duration(text: string): number {
  try {
    return /^\d+$/.test(text) ? Number(text) * 1000 : parseDurationNs(text) / 1e6;
  } catch (error) {
    throw new KubectlError(
      `Invalid timeout value. Timeout must be a single integer in seconds, or an integer followed by a corresponding time unit (e.g. 1s | 2m | 3h): ${(error as Error).message}`,
    );
  }
}

function readCredential(real: string, shown: string, what: string): Buffer {
  try {
    return readFileSync(real);
  } catch (error) {
    throw invalid(`unable to read ${what} ${shown} due to ${readErrorText(shown, error)}`);
  }
}

/** `<name>-data` in the file itself, else the file that `<name>` names, relative to the kubeconfig. */
function material(
  io: ProgramIo,
  config: Kubeconfig,
  entry: Named | undefined,
  name: string,
  fileOnly = false,
): Buffer | undefined {
  const value: Json = entry?.value ?? {};
  const data = fileOnly ? "" : textOf(value[`${name}-data`]);
  if (data !== "") return Buffer.from(data, "base64");
  const path = textOf(value[name]);
  if (path === "" || entry === undefined) return undefined;
  const shown = isAbsolute(path) ? path : posix.join(posix.dirname(config.shownPath(entry.file)), path);
  return readCredential(io.path(shown), shown, name);
}
