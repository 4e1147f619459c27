/** The flags that every kubectl command takes. The shell reads them too, for the `exec` that it runs itself. */
import type { FlagDefinition, FlagSet } from "../cobra/flags.ts";
import { KubectlError } from "./failures.ts";

const string = (name: string, usage: string, more: Partial<FlagDefinition> = {}): FlagDefinition => ({
  name,
  kind: "string",
  default: "",
  usage,
  ...more,
});
const bool = (name: string, usage: string, more: Partial<FlagDefinition> = {}): FlagDefinition => ({
  name,
  kind: "bool",
  default: "false",
  usage,
  ...more,
});

/** Flag constructors. */
export const flag = {
  string,
  bool,
  strings: (name: string, usage: string, more: Partial<FlagDefinition> = {}): FlagDefinition => ({
    name,
    kind: "strings",
    default: "",
    usage,
    ...more,
  }),
  int: (name: string, fallback: number, usage: string, more: Partial<FlagDefinition> = {}): FlagDefinition => ({
    name,
    kind: "int",
    default: String(fallback),
    usage,
    ...more,
  }),
  duration: (name: string, fallback: string, usage: string): FlagDefinition => ({
    name,
    kind: "duration",
    default: fallback,
    usage,
  }),
};

export const GLOBAL: readonly FlagDefinition[] = [
  string("as", "user to impersonate"),
  flag.strings("as-group", "group to impersonate"),
  string("as-uid", "UID to impersonate"),
  flag.strings("as-user-extra", "extra attribute of the impersonated user, as key=value", { whole: true }),
  string("cache-dir", "discovery cache directory; this kubectl keeps no cache", { default: "$HOME/.kube/cache" }),
  string("certificate-authority", "path of the CA certificate used to verify the server"),
  string("client-certificate", "path of the client certificate"),
  string("client-key", "path of the client key"),
  string("cluster", "kubeconfig cluster to use"),
  string("context", "kubeconfig context to use"),
  bool("disable-compression", "request uncompressed responses, as this kubectl always does"),
  bool("insecure-skip-tls-verify", "do not verify the server's certificate"),
  string("kubeconfig", "path of the kubeconfig file"),
  string("kuberc", "path of the preferences file; not supported"),
  flag.duration(
    "log-flush-frequency",
    "5s",
    "maximum time between log flushes; this kubectl writes each line immediately",
  ),
  bool("match-server-version", "require the server version to match the client version"),
  string("namespace", "namespace of this request", { shorthand: "n" }),
  string("password", "password for basic authentication"),
  string("profile", "profile to capture; only none is supported", { default: "none" }),
  string("profile-output", "file to write the profile to", { default: "profile.pprof" }),
  string("proxy-url", "proxy for requests to the API server; not supported"),
  string("request-timeout", "timeout for a single request; 0 means no timeout", { default: "0" }),
  string("server", "address and port of the API server", { shorthand: "s" }),
  string("tls-server-name", "server name used to verify the server's certificate"),
  string("token", "bearer token"),
  string("user", "kubeconfig user to use"),
  string("username", "username for basic authentication"),
  flag.int("v", 0, "log verbosity: 6 logs requests, 8 also logs responses", { shorthand: "v" }),
  string("vmodule", "verbosity by source file; not supported"),
  bool("warnings-as-errors", "treat server warnings as errors"),
];

export const EXEC_FLAGS: readonly FlagDefinition[] = [
  string("container", "container name", { shorthand: "c" }),
  flag.duration("pod-running-timeout", "1m0s", "how long to wait for a running pod; this kubectl does not wait"),
  bool("quiet", "print only the output of the command", { shorthand: "q" }),
  bool("stdin", "pass stdin to the container", { shorthand: "i" }),
  bool("tty", "stdin is a TTY", { shorthand: "t" }),
];

/** The error for a flag that is defined only so that it is not reported as unknown. */
export function unsupportedFlag(flags: FlagSet): KubectlError | undefined {
  const name =
    flags.string("profile") !== "none"
      ? "profile"
      : ["kuberc", "proxy-url", "vmodule"].find((one) => flags.string(one) !== "");
  return name === undefined ? undefined : new KubectlError(`--${name} is not supported by the lab's own kubectl`);
}

/** The global flags that were given, as arguments for another kubectl command. */
export function givenGlobalFlags(flags: FlagSet): string[] {
  return GLOBAL.filter(({ name }) => flags.changed(name)).flatMap(({ name, kind }) => {
    if (kind === "strings") return flags.strings(name).map((value) => `--${name}=${value}`);
    if (kind === "duration") return `--${name}=${flags.durationMs(name)}ms`;
    return `--${name}=${kind === "bool" ? flags.bool(name) : kind === "int" ? flags.int(name) : flags.string(name)}`;
  });
}
