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

/** Makers of flags. */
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
  string("as", "user to act as"),
  flag.strings("as-group", "group to act as"),
  string("as-uid", "uid to act as"),
  string("cache-dir", "where answers of discovery would be kept", { default: "$HOME/.kube/cache" }),
  string("certificate-authority", "file with the certificate of the authority that the server is trusted by"),
  string("client-certificate", "file with the client's certificate"),
  string("client-key", "file with the client's key"),
  string("cluster", "cluster of the kubeconfig to use"),
  string("context", "context of the kubeconfig to use"),
  bool("disable-compression", "ask for uncompressed responses, as this kubectl always does"),
  bool("insecure-skip-tls-verify", "do not check the server's certificate"),
  string("kubeconfig", "the kubeconfig to read"),
  flag.duration("log-flush-frequency", "5s", "longest time between log flushes; this kubectl writes each line at once"),
  bool("match-server-version", "insist on a server of the client's version"),
  string("namespace", "namespace of this request", { shorthand: "n" }),
  string("password", "password for basic authentication"),
  string("profile", "profile to capture; only none is supported", { default: "none" }),
  string("profile-output", "file to write the profile to", { default: "profile.pprof" }),
  string("request-timeout", "how long a single request may take; 0 for ever", { default: "0" }),
  string("server", "address and port of the API server", { shorthand: "s" }),
  string("tls-server-name", "name that the server's certificate must have"),
  string("token", "bearer token"),
  string("user", "user of the kubeconfig to be"),
  string("username", "name for basic authentication"),
  flag.int("v", 0, "how much is told: 6 shows requests, 8 answers too", { shorthand: "v" }),
  string("vmodule", "verbosity by source file; not supported"),
  bool("warnings-as-errors", "a warning of the server is a failure"),
];

export const EXEC_FLAGS: readonly FlagDefinition[] = [
  string("container", "which container", { shorthand: "c" }),
  flag.duration("pod-running-timeout", "1m0s", "longest wait for a running pod; this kubectl does not wait"),
  bool("quiet", "print only the output of the command", { shorthand: "q" }),
  bool("stdin", "pass the input on", { shorthand: "i" }),
  bool("tty", "it is a terminal", { shorthand: "t" }),
];

/** The error for a flag that is about the Go program itself. */
export function unsupportedFlag(flags: FlagSet): KubectlError | undefined {
  const name = flags.string("profile") !== "none" ? "profile" : flags.string("vmodule") !== "" ? "vmodule" : undefined;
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
