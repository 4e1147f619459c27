/** The command line of `quorum-lab check`, with etcdctl's connection flags and their environment variables. */
import { noTls, type TlsInfo } from "../../base/tls/tls-info.ts";
import type { ETCDCTL_OPTIONS } from "../syntax/commands/check.ts";
import { booleanOf, type CommandInput } from "../syntax/input.ts";
import type { Finding } from "../../contract/backups/report.ts";
import { type Platform, PLATFORMS } from "../../contract/diagnosis/platforms.ts";
import { endpointProblem, type LiveOptions, metricsUrlProblem, RULE_IDS } from "../../recovery/live/index.ts";
import { parseDurationNs } from "../../programs/go/duration.ts";
import { quote } from "../../userland/shell/quote.ts";
import { UsageError } from "../syntax/usage-error.ts";
import { failureTest } from "../findings.ts";

const TIMEOUT_MAX_MS = 3_600_000;

type EtcdctlOption = keyof typeof ETCDCTL_OPTIONS;
/** An option's value from the command line or the environment; "" if it has none. */
type Setting = (name: EtcdctlOption) => string;

export interface CheckArguments extends Omit<LiveOptions, "signal" | "user"> {
  /** without a password if it must be asked for */
  readonly user: { readonly name: string; readonly password: string | undefined } | undefined;
  readonly platform: Platform | undefined;
  readonly json: boolean;
  readonly fails: (finding: Finding) => boolean;
}

/** @throws UsageError, whose message never contains a password */
export function readCheckArguments(input: CommandInput, env: NodeJS.ProcessEnv): CheckArguments {
  const endpoints = urlsOf(input, "endpoints", endpointProblem);
  if (endpoints.length === 0)
    throw new UsageError("check needs --endpoints; there is no default, and ETCDCTL_ENDPOINTS is not used");
  const metricsUrls = urlsOf(input, "metrics-urls", metricsUrlProblem);
  if (input.has("metrics-urls") && metricsUrls.length === 0) throw new UsageError("--metrics-urls is empty");
  const setting: Setting = (name) => {
    const variable = `ETCDCTL_${name.toUpperCase().replaceAll("-", "_")}`;
    const [flag, inherited = ""] = [input.text(name), env[variable]];
    if (flag !== undefined && inherited !== "") throw new UsageError(`--${name} conflicts with ${variable}; unset one`);
    if (flag === "" && name !== "user" && name !== "password") throw new UsageError(`--${name} is empty`);
    return flag ?? inherited;
  };
  const user = userOf(setting("user"), setting("password"));
  const flags: Partial<Record<EtcdctlOption, string>> = Object.fromEntries(
    input.options.map(({ name, value }) => [name, value]),
  );
  return {
    endpoints,
    metricsUrls,
    hashKv: input.has("hash-kv"),
    etcdctl: etcdctlOf({ ...flags, ...(flags.user && { user: user!.name }) }, env),
    cluster: input.has("cluster"),
    tls: tlsOf(setting),
    user,
    dialTimeoutMs: timeoutOf(setting, "dial-timeout", "2s"),
    commandTimeoutMs: timeoutOf(setting, "command-timeout", "5s"),
    platform: input.choice("platform", PLATFORMS),
    json: input.has("json"),
    fails: failureTest(input.text("fail-on"), input.list("ignore"), RULE_IDS),
  };
}

/** @throws UsageError */
function urlsOf(input: CommandInput, option: string, problemOf: (url: string) => string | undefined): string[] {
  const urls = input
    .list(option)
    .flatMap((list) => list.split(","))
    .flatMap((one) => one.trim() || []);
  // A comma in a password would split its URL, so the part with the "@" is reported first.
  const problem = [...urls.filter((one) => one.includes("@")), ...urls].map(problemOf).find(Boolean);
  if (problem !== undefined) throw new UsageError(`--${option}: ${problem}`);
  return urls;
}

/** etcdctl refuses a flag whose variable is set, so only the flags are repeated. It asks for the password. */
function etcdctlOf(flags: Partial<Record<EtcdctlOption, string>>, env: NodeJS.ProcessEnv): LiveOptions["etcdctl"] {
  const names = ["cacert", "cert", "key", "user", "insecure-skip-tls-verify", "insecure-transport"] as const;
  return {
    program: env["ETCDCTL_ENDPOINTS"] ? "env -u ETCDCTL_ENDPOINTS etcdctl" : "etcdctl",
    flags: names.flatMap((name) => (flags[name] ? [`--${name}=${quote(flags[name])}`] : [])),
  };
}

function tlsOf(setting: Setting): TlsInfo | undefined {
  const files = { trustedCaFile: setting("cacert"), certFile: setting("cert"), keyFile: setting("key") };
  if ((files.certFile === "") !== (files.keyFile === ""))
    throw new UsageError("--cert and --key must be given together");
  const insecureSkipVerify = booleanOf("insecure-skip-tls-verify", setting("insecure-skip-tls-verify") || "false");
  const isPlain =
    booleanOf("insecure-transport", setting("insecure-transport") || "true") && Object.values(files).join("") === "";
  return isPlain && !insecureSkipVerify ? undefined : { ...noTls, ...files, insecureSkipVerify };
}

function userOf(user: string, password: string): CheckArguments["user"] {
  if (user === "") return undefined;
  if (password !== "") return { name: user, password };
  const colon = user.indexOf(":");
  return colon < 0
    ? { name: user, password: undefined }
    : { name: user.slice(0, colon), password: user.slice(colon + 1) };
}

function timeoutOf(setting: Setting, name: EtcdctlOption, initial: string): number {
  const value = setting(name) || initial;
  const ms = /^(\d+(\.\d+)?(ms|s|m|h))+$/.test(value) ? parseDurationNs(value) / 1e6 : 0;
  if (ms < 1 || ms > TIMEOUT_MAX_MS)
    throw new UsageError(`--${name} takes a duration from 1ms to 1h, such as ${initial}`);
  return ms;
}
