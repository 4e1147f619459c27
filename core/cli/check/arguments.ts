/** The command line of `quorum-lab check`, with etcdctl's connection flags and their environment variables. */
import { parseArgs } from "node:util";
import { noTls, type TlsInfo } from "../../base/tls/tls-info.ts";
import type { Finding } from "../../contract/backups.ts";
import { endpointProblem, type LiveOptions, metricsUrlProblem, RULE_IDS } from "../../live/index.ts";
import { parseDurationNs } from "../../programs/go/duration.ts";
import { quote } from "../../userland/shell/quote.ts";
import { UsageError } from "../arguments.ts";
import { failureTest } from "../findings.ts";

export const CHECK_HELP = `quorum-lab check --endpoints URLS [OPTIONS]
    Check a running etcd cluster once, without changing its data. The first line is the verdict.
    Exits with 0, with 1 if there are errors, and with 2 for wrong usage.
      --endpoints URLS    client URLs, separated by commas. Required: ETCDCTL_ENDPOINTS is not used
      --cluster           also contact the client URLs that the members advertise
      --metrics-urls URLS where members serve /metrics, if not on their client ports; in any order
      --hash-kv           also compare hashes of the members' keys; each member reads its whole database
      --json              print JSON
      --fail-on warning   also exit with 1 if there are warnings
      --ignore RULE,...   still list the findings of these rules, but do not exit with 1 because of them

As in etcdctl, also as ETCDCTL_CACERT and so on:
  --cacert FILE, --cert FILE, --key FILE
  --user NAME[:PASSWORD], --password PASSWORD   without a password, it is read from standard input
  --dial-timeout 2s, --command-timeout 5s
  --insecure-skip-tls-verify, --insecure-transport=false
`;

const text = { type: "string" } as const;
const ETCDCTL_OPTIONS = {
  cacert: text,
  cert: text,
  key: text,
  user: text,
  password: text,
  "dial-timeout": text,
  "command-timeout": text,
  "insecure-skip-tls-verify": text,
  "insecure-transport": text,
} as const;
const OPTIONS = {
  ...ETCDCTL_OPTIONS,
  endpoints: { ...text, multiple: true },
  cluster: { type: "boolean" },
  "metrics-urls": { ...text, multiple: true },
  "hash-kv": { type: "boolean" },
  json: { type: "boolean" },
  "fail-on": text,
  ignore: { ...text, multiple: true },
  help: { type: "boolean", short: "h" },
} as const;
const TIMEOUT_MAX_MS = 3_600_000;

type EtcdctlOption = keyof typeof ETCDCTL_OPTIONS;
/** An option's value from the command line or the environment; "" if it has none. */
type Setting = (name: EtcdctlOption) => string;

export interface CheckArguments extends Omit<LiveOptions, "signal" | "user"> {
  /** without a password if it must be asked for */
  readonly user: { readonly name: string; readonly password: string | undefined } | undefined;
  readonly json: boolean;
  readonly fails: (finding: Finding) => boolean;
}

function parse(argv: readonly string[]) {
  // Go's boolean flags take a value only after "=".
  const args = argv.map((arg) => (/^--insecure-(skip-tls-verify|transport)$/.test(arg) ? `${arg}=true` : arg));
  try {
    return parseArgs({ args, options: OPTIONS, allowPositionals: true });
  } catch (error) {
    // The rest of Node's message is about arguments that begin with a dash.
    throw new UsageError((error as Error).message.split(/\.\s/)[0]!);
  }
}

/** @throws UsageError, whose message never contains a password */
export function readCheckArguments(argv: readonly string[], env: NodeJS.ProcessEnv): CheckArguments | "help" {
  const { values, positionals } = parse(argv);
  if (values.help === true) return "help";
  // Not quoted, because it may be a password.
  if (positionals.length > 0)
    throw new UsageError("check takes only options; for a backup, use quorum-lab backup check FILE");
  const endpoints = urlsOf("endpoints", values.endpoints, endpointProblem);
  if (endpoints.length === 0)
    throw new UsageError("check needs --endpoints; there is no default, and ETCDCTL_ENDPOINTS is not used");
  const metricsUrls = urlsOf("metrics-urls", values["metrics-urls"], metricsUrlProblem);
  if (values["metrics-urls"] !== undefined && metricsUrls.length === 0) throw new UsageError("--metrics-urls is empty");
  const setting: Setting = (name) => {
    const variable = `ETCDCTL_${name.toUpperCase().replaceAll("-", "_")}`;
    const [flag, inherited = ""] = [values[name], env[variable]];
    if (flag !== undefined && inherited !== "") throw new UsageError(`--${name} conflicts with ${variable}; unset one`);
    if (flag === "" && name !== "user" && name !== "password") throw new UsageError(`--${name} is empty`);
    return flag ?? inherited;
  };
  const user = userOf(setting("user"), setting("password"));
  return {
    endpoints,
    metricsUrls,
    hashKv: values["hash-kv"] === true,
    etcdctl: etcdctlOf({ ...values, ...(values.user && { user: user!.name }) }, env),
    cluster: values.cluster === true,
    tls: tlsOf(setting),
    user,
    dialTimeoutMs: timeoutOf(setting, "dial-timeout", "2s"),
    commandTimeoutMs: timeoutOf(setting, "command-timeout", "5s"),
    json: values.json === true,
    fails: failureTest(values["fail-on"], values.ignore ?? [], RULE_IDS),
  };
}

/** @throws UsageError */
function urlsOf(
  option: string,
  lists: readonly string[] | undefined,
  problemOf: (url: string) => string | undefined,
): string[] {
  const urls = (lists ?? []).flatMap((list) => list.split(",")).flatMap((one) => one.trim() || []);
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
  const insecureSkipVerify = booleanOf(setting, "insecure-skip-tls-verify", "false");
  const isPlain = booleanOf(setting, "insecure-transport", "true") && Object.values(files).join("") === "";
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

function booleanOf(setting: Setting, name: EtcdctlOption, initial: string): boolean {
  const value = setting(name) || initial;
  if (!/^(1|t|true|0|f|false)$/i.test(value)) throw new UsageError(`--${name} takes true or false`);
  return /^[1t]/i.test(value);
}

function timeoutOf(setting: Setting, name: EtcdctlOption, initial: string): number {
  const value = setting(name) || initial;
  const ms = /^(\d+(\.\d+)?(ms|s|m|h))+$/.test(value) ? parseDurationNs(value) / 1e6 : 0;
  if (ms < 1 || ms > TIMEOUT_MAX_MS)
    throw new UsageError(`--${name} takes a duration from 1ms to 1h, such as ${initial}`);
  return ms;
}
