/** Script lines that give a path to every flag, variable and configuration key of the servers. */
import { flagTypeOf } from "../../../core/kubernetes/settings/flag-types.ts";
import { refusedValue } from "../../../core/kubernetes/settings/refused-values.ts";
import { flagTable } from "../../../core/programs/etcd/flag-table.ts";
import { nestedKeys, securityKeys } from "../../../core/programs/etcd/sources.ts";
import type { Flag } from "./help.ts";
import { PKI, quoted, valuesOf, withEachValue, written } from "./script.ts";

type Settings = Readonly<Record<string, string>>;

const [CERT, KEY, CA] = [`${PKI}/etcd/peer.crt`, `${PKI}/etcd/peer.key`, `${PKI}/etcd/ca.crt`];

const flagsOf = (settings: Settings): string =>
  Object.entries(settings)
    .map(([name, value]) => quoted(`--${name}=${value}`))
    .join(" ");

/** With TLS, so that the certificate flags are used; without a data directory, so that the default is. */
const MEMBER: Settings = {
  name: "data/outside",
  "listen-client-urls": "https://127.0.0.1:3379",
  "advertise-client-urls": "https://127.0.0.1:3379",
  "listen-peer-urls": "https://127.0.0.1:3380",
  "heartbeat-interval": "10",
  "election-timeout": "50",
  ...{ "cert-file": CERT, "key-file": KEY, "trusted-ca-file": CA },
  ...{ "peer-cert-file": CERT, "peer-key-file": KEY, "peer-trusted-ca-file": CA },
};
const DISCOVERY: Settings = {
  "discovery-token": "token",
  "discovery-endpoints": "https://127.0.0.1:2379",
  ...{ "discovery-cert": CERT, "discovery-key": KEY, "discovery-cacert": CA },
};

/** The keys of a flag in the configuration file, as dotted paths. */
function keysOf(flag: string): string[] {
  const keys = [
    ...Object.entries(nestedKeys),
    ...Object.entries(securityKeys).flatMap(([key, name]) => [
      [`client-transport-security.${key}`, name],
      [`peer-transport-security.${key}`, `peer-${name}`],
    ]),
  ].flatMap(([key, name]) => (name === flag ? [key!] : []));
  return keys.length > 0 ? keys : [flag];
}

function configOf(settings: Settings): unknown {
  const config: Record<string, unknown> = {};
  for (const [flag, text] of Object.entries(settings)) {
    const value = /^\d+$/.test(text)
      ? Number(text)
      : /^log-outputs$|allowed|suites|-endpoints/.test(flag)
        ? [text]
        : text;
    for (const key of keysOf(flag)) {
      const path = key.split(".");
      const section = path.slice(0, -1).reduce((at, name) => (at[name] ??= {}) as typeof config, config);
      section[path.at(-1)!] = value;
    }
  }
  return config;
}

const variableOf = (flag: string): string => `ETCD_${flag.toUpperCase().replaceAll("-", "_")}`;

/** The three places where a member takes a setting. */
const SOURCES: readonly ((base: Settings, flag: string, value: string) => string)[] = [
  (base, flag, value) => `serve etcd ${flagsOf({ ...base, [flag]: value })}`,
  (base, flag, value) => {
    const others = Object.fromEntries(Object.entries(base).filter(([name]) => name !== flag));
    return `serve env ${variableOf(flag)}=${quoted(value)} etcd ${flagsOf(others)}`;
  },
  (base, flag, value) =>
    `${written("/tmp/outside.yaml", configOf({ ...base, [flag]: value }))}; serve etcd --config-file /tmp/outside.yaml`,
];

export const workingMembers = (path: string): string[] => SOURCES.map((source) => source(MEMBER, "data-dir", path));

export function member(path: string): string[] {
  const values = valuesOf(path);
  const every = [...flagTable.keys()].flatMap((flag, row) => {
    const base = /^discovery-(?!srv|proxy|fallback)/.test(flag) ? { ...MEMBER, ...DISCOVERY } : MEMBER;
    // Each start is a process, so each place gets the plain path and one of the two URLs.
    return SOURCES.flatMap((source, column) =>
      [path, values[1 + ((row + column) % 2)]!].map((value) => source(base, flag, value)),
    );
  });
  const inValues = values.flatMap((value) =>
    [
      { "auth-token": `jwt,pub-key=${value},priv-key=${value},sign-method=RS256` },
      { "log-outputs": value, "enable-log-rotation": "true" },
      { "initial-cluster": `data/outside=http://localhost:2380,other=${value}`, "initial-cluster-state": "existing" },
      { "initial-cluster": `data/outside=http://localhost:2380,other=${value}` },
      { "distributed-tracing-address": value, "enable-distributed-tracing": "true" },
    ].map((settings) => `serve etcd ${flagsOf({ ...MEMBER, ...settings })}`),
  );
  const ofRuntime = ["TZ", "SSL_CERT_FILE", "SSL_CERT_DIR", "OPENSSL_CONF", "NODE_EXTRA_CA_CERTS", "NODE_V8_COVERAGE"]
    .concat("NODE_OPTIONS", "LD_PRELOAD", "PATH", "HOME", "TMPDIR", "NOTIFY_SOCKET", "JOURNAL_STREAM", "HTTPS_PROXY")
    .concat("QUORUM_LAB_ROOT", "QUORUM_LAB_USER", "QUORUM_LAB_CODE_CACHE");
  const inVariables = [...values, `:${path}`].map(
    (value) =>
      `serve env ${ofRuntime.map((name) => `${name}=${quoted(value)}`).join(" ")} /usr/local/bin/etcd ${flagsOf(MEMBER)}`,
  );
  return [...every, ...inValues, ...inVariables];
}

const PROXIES: Readonly<Record<string, Settings>> = {
  "etcd gateway start": { "listen-addr": "127.0.0.1:3390" },
  "etcd grpc-proxy start": {
    "listen-addr": "127.0.0.1:3390",
    "advertise-client-url": "127.0.0.1:3390",
    endpoints: "https://127.0.0.1:2379",
    ...{ cert: "/tmp/proxy.crt", key: KEY, cacert: CA, "cert-file": CERT, "key-file": KEY, "trusted-ca-file": CA },
  },
};

export const PROXY_COMMANDS = Object.keys(PROXIES);

/** The gRPC proxy refuses a client certificate that has a common name. */
const PROXY_CERTIFICATE = `openssl req -new -key ${KEY} -subj /O=proxy | openssl x509 -req -CA ${CA} -CAkey ${PKI}/etcd/ca.key -CAcreateserial -out /tmp/proxy.crt`;

export const workingProxies = Object.entries(PROXIES).map(
  ([command, base]) => `${PROXY_CERTIFICATE}; serve ${command} ${flagsOf(base)}`,
);

export function proxies(path: string, flags: readonly Flag[]): string[] {
  return flags.flatMap(({ command, name }) =>
    valuesOf(path).map((value) => `serve ${command} ${flagsOf({ ...PROXIES[command], [name.slice(2)]: value })}`),
  );
}

const APISERVER: Settings = {
  "secure-port": "7443",
  "etcd-servers": "https://127.0.0.1:2379",
  "etcd-prefix": "/outside",
  ...{ "etcd-certfile": CERT, "etcd-keyfile": KEY, "etcd-cafile": CA },
  ...{ "tls-cert-file": `${PKI}/apiserver.crt`, "tls-private-key-file": `${PKI}/apiserver.key` },
  ...{ "audit-policy-file": "/tmp/audit.yaml", "audit-log-path": "/tmp/audit.log" },
};
const AUDIT_POLICY = { apiVersion: "audit.k8s.io/v1", kind: "Policy", rules: [{ level: "Metadata" }] };
const ENCRYPTION = {
  apiVersion: "apiserver.config.k8s.io/v1",
  kind: "EncryptionConfiguration",
  resources: [
    {
      resources: ["secrets"],
      providers: [{ kms: { apiVersion: "v2", name: "kms", endpoint: "unix:///run/kms.sock" } }],
    },
  ],
};

const serveApi = (settings: Settings): string => `serve kube-apiserver ${flagsOf({ ...APISERVER, ...settings })}`;

/** The server refuses to start if such a flag has a path as its value. */
const isValidated = (name: string): boolean =>
  flagTypeOf(name) !== undefined ||
  refusedValue("kube-apiserver", new Map(["audit-log-path", name].map((flag) => [flag, "/path"]))) !== undefined;

/** Text flags without an effect. They are given together, in a server that must start, so that none hides another. */
const isIgnored = ({ name, help }: Flag): boolean =>
  /^ string .*has no effect/.test(help) && !/-(file|config|cert-key)$/.test(name) && !isValidated(name.slice(2));

export function workingApiservers(path: string, flags: readonly Flag[]): string[] {
  return valuesOf(path).map((value) => {
    const ignored = Object.fromEntries(flags.filter(isIgnored).map(({ name }) => [name.slice(2), value]));
    return `${written("/tmp/audit.yaml", AUDIT_POLICY)}; ${serveApi({ ...ignored, "audit-log-path": path })}`;
  });
}

export function apiserver(path: string, flags: readonly Flag[]): string[] {
  return valuesOf(path).flatMap((value) => [
    ...flags.filter((flag) => !isIgnored(flag)).map(({ name }) => serveApi({ [name.slice(2)]: value })),
    serveApi({ "etcd-servers-overrides": `/events#${value}` }),
    serveApi({ "cert-dir": value, "tls-cert-file": "", "tls-private-key-file": "" }),
    ...withEachValue(ENCRYPTION, value).map(
      (config) =>
        `${written("/tmp/keys.yaml", config)}; ${serveApi({ "encryption-provider-config": "/tmp/keys.yaml" })}`,
    ),
  ]);
}
