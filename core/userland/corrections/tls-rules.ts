/** Rules for commands that use http:// or omit certificates on a host whose etcd requires TLS. */
import { type CommandWords, programOf, type Rule, type RuleContext } from "./correction.ts";
import { apiOf, etcdctlArguments } from "./etcdctl-arguments.ts";

const PROGRAMS = new Set(["etcd", "etcdctl", "etcdutl"]);
const URL_FLAG =
  /^--?(endpoints?|peers|C|initial-cluster|(initial-)?advertise-(client|peer)-urls|listen-(client|peer)-urls|peer-urls)$/;
const URL_VARIABLES = [
  "ETCD_INITIAL_CLUSTER",
  "ETCD_INITIAL_ADVERTISE_PEER_URLS",
  "ETCD_LISTEN_PEER_URLS",
  "ETCD_LISTEN_CLIENT_URLS",
  "ETCD_ADVERTISE_CLIENT_URLS",
];
/** Only the cluster's ports. Another port belongs to the user's own etcd, whose scheme the user chooses. */
const PLAIN_URL = /http:\/\/(?=[^/,:]+(?::(?:2379|2380|4001))?(?:[/,]|$))/g;

export const secureUrls: Rule = {
  name: "http:// where etcd uses TLS",
  apply(command, facts) {
    if (facts.etcdFiles === undefined || !PROGRAMS.has(programOf(command))) return undefined;
    if (!hostsInvolved(command, facts).some((name) => facts.usesTls(name))) return undefined;
    const words = command.words.map((word, at) => (hasUrls(command, at) ? word.replace(PLAIN_URL, "https://") : word));
    const env: Record<string, string> = {};
    for (const name of programOf(command) === "etcd" ? URL_VARIABLES : []) {
      const secured = command.env[name]?.replace(PLAIN_URL, "https://");
      if (secured !== undefined && secured !== command.env[name]) env[name] = secured;
    }
    if (Object.keys(env).length === 0 && words.every((word, at) => word === command.words[at])) return undefined;
    return { words, env, remark: "replaced http:// with https://: etcd uses TLS on this host" };
  },
};

function hasUrls({ words }: CommandWords, at: number): boolean {
  return URL_FLAG.test(/^(--?[a-zA-Z-]+)=/.exec(words[at]!)?.[1] ?? words[at - 1] ?? "");
}

/** The endpoints of a client. For any other command, this host and the hosts in its URLs. */
function hostsInvolved(command: CommandWords, facts: RuleContext): string[] {
  const endpoints = programOf(command) === "etcdctl" ? endpointsOf(command) : undefined;
  const hostsIn = (urls: string): string[] =>
    urls.split(",").map((url) => /^(?:.*\/\/)?(\[.*\]|[^:/]*)/.exec(url)![1]!);
  if (endpoints !== undefined) return hostsIn(endpoints);
  const urls = [
    ...command.words.filter((_, at) => hasUrls(command, at)),
    ...URL_VARIABLES.map((name) => command.env[name] ?? ""),
  ];
  return [facts.host, ...urls.filter((text) => text.includes("//")).flatMap(hostsIn)];
}

/** Commands that only read files and contact no server. */
const OFFLINE = new Set(["status", "restore", "version", "help", "completion"]);
const CERTIFICATE_FLAGS = ["cacert", "cert", "key", "ca-file", "cert-file", "key-file", "insecure-skip-tls-verify"];
const CERTIFICATE_VARIABLES = ["ETCDCTL_CACERT", "ETCDCTL_CERT", "ETCDCTL_KEY", "ETCDCTL_CA_FILE", "ETCDCTL_CERT_FILE"];

export const clientCertificates: Rule = {
  name: "etcdctl without certificates where etcd requires them",
  apply(command, facts) {
    const parsed = etcdctlArguments(command);
    const files = facts.memberFiles;
    if (parsed === undefined || files === undefined || programOf(command) !== "etcdctl") return undefined;
    const [group, verb] = parsed.positional;
    if (group === undefined || OFFLINE.has(group) || (group === "snapshot" && OFFLINE.has(verb ?? "")))
      return undefined;
    // a variable that is not a flag's value may contain these very flags
    if (
      parsed.positional.some((word) => word.startsWith("\0")) ||
      CERTIFICATE_FLAGS.some((name) => parsed.flags.has(name))
    )
      return undefined;
    if (
      CERTIFICATE_VARIABLES.some((name) => (command.env[name] ?? "") !== "") ||
      /http:/.test(endpointsOf(command) ?? "")
    )
      return undefined;
    const remark = `added --cacert ${files.ca} --cert ${files.cert} --key ${files.key}: etcd on this host requires a client certificate (mTLS)`;
    if (apiOf(command) !== "2")
      return { env: { ETCDCTL_CACERT: files.ca, ETCDCTL_CERT: files.cert, ETCDCTL_KEY: files.key }, remark };
    const endpoints = endpointsOf(command) === undefined ? { ETCDCTL_ENDPOINTS: "https://127.0.0.1:2379" } : {};
    return {
      env: { ETCDCTL_CA_FILE: files.ca, ETCDCTL_CERT_FILE: files.cert, ETCDCTL_KEY_FILE: files.key, ...endpoints },
      remark,
    };
  },
};

function endpointsOf(command: CommandWords): string | undefined {
  const flags = etcdctlArguments(command)?.flags;
  return (
    ["endpoints", "endpoint", "peers", "C"].map((name) => flags?.get(name)).find((value) => value !== undefined) ??
    command.env.ETCDCTL_ENDPOINTS
  );
}

export const memberCertificates: Rule = {
  name: "etcd started without certificates in a cluster that uses TLS",
  apply(command, facts) {
    const files = facts.etcdFiles;
    if (files === undefined || programOf(command) !== "etcd" || !asksForTls(command)) return undefined;
    // A proxy is not a member, and has other flags.
    if (command.words.some((word) => word === "grpc-proxy" || word === "gateway")) return undefined;
    const flags = {
      ...{
        "cert-file": files.serverCert,
        "key-file": files.serverKey,
        "trusted-ca-file": files.ca,
        "client-cert-auth": "true",
      },
      ...{
        "peer-cert-file": files.peerCert,
        "peer-key-file": files.peerKey,
        "peer-trusted-ca-file": files.ca,
        "peer-client-cert-auth": "true",
      },
    };
    const given = (name: string): boolean => command.words.some((word) => new RegExp(`^--?${name}(=|$)`).test(word));
    if (["cert-file", "peer-cert-file", "auto-tls", "peer-auto-tls", "config-file"].some(given)) return undefined;
    return {
      words: [...command.words, ...Object.entries(flags).map(([name, value]) => `--${name}=${value}`)],
      remark: `added --cert-file=${files.serverCert}, --peer-cert-file=${files.peerCert} and the related TLS flags: the other members accept only TLS`,
    };
  },
};

/** Whether the command listens or contacts its peers over https. */
function asksForTls(command: CommandWords): boolean {
  return [...command.words, ...URL_VARIABLES.map((name) => command.env[name] ?? "")].some((text) =>
    text.includes("https://"),
  );
}
