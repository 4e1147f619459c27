/** Converts flags to settings, and reads and validates the files that they name. */
import { createPrivateKey, createPublicKey, type KeyObject, randomBytes, X509Certificate } from "node:crypto";
import { hostname } from "node:os";
import { dirname } from "node:path";
import { ClusterIps } from "../../kubernetes/server/registry/cluster-ips.ts";
import { NodePorts } from "../../kubernetes/server/registry/node-ports.ts";
import { type AuditPolicy, auditPolicy, AuditPolicyError } from "../../kubernetes/server/http/audit.ts";
import type { FrontProxy } from "../../kubernetes/server/auth/authentication.ts";
import { parseTokens, type User } from "../../kubernetes/server/auth/identity.ts";
import type { KubeletCredentials } from "../../kubernetes/server/registry/kubelet-client.ts";
import type { ServiceAccountKeys } from "../../kubernetes/server/auth/service-account-tokens.ts";
import { CertificateAuthority, newPrivateKey, validity } from "../../base/tls/certificate-authority.ts";
import { noTls, readPair, readTlsFile, type TlsInfo } from "../../base/tls/tls-info.ts";
import { parseDurationNs } from "../go/duration.ts";
import { type EncryptionFile, readEncryptionFile } from "./encryption-reload.ts";
import { type EtcdOverrides, parseOverrides } from "./etcd-overrides.ts";
import { FlagError, type FlagName, type FlagValues, isTrue, printedFlags } from "./flags.ts";
import { pluginsOf } from "./admission.ts";
import { decodeYaml } from "../../base/platform/decode-yaml.ts";
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "../../base/platform/confinement/fs.ts";

export interface Settings {
  readonly etcd: {
    readonly servers: readonly string[];
    readonly overrides: EtcdOverrides;
    readonly tls: TlsInfo | undefined;
    readonly root: string;
    readonly compactionMs: number;
    readonly healthMs: number;
    readonly readyMs: number;
    readonly leaseReuseS: number;
  };
  readonly bind: { readonly address: string; readonly port: number };
  readonly advertise: string;
  readonly serving: { readonly cert: Buffer; readonly key: Buffer };
  /** the serving certificate and key files, reloaded when they change */
  readonly servingFiles: readonly [string, string];
  readonly clientCa: Buffer | undefined;
  readonly frontProxyCa: Buffer | undefined;
  readonly frontProxy: FrontProxy | undefined;
  readonly accounts: ServiceAccountKeys | undefined;
  readonly bootstrapTokens: boolean;
  readonly kubelet: KubeletCredentials;
  readonly audit: { readonly path: string; readonly policy: AuditPolicy | undefined };
  /** the CA with which pods verify this server; "" if unknown */
  readonly rootCa: string;
  /** the settings published for extension API servers */
  readonly authentication: Readonly<Record<string, string>>;
  readonly shutdownDelayMs: number;
  /** log lines for flags that have no effect */
  readonly unheeded: readonly string[];
  /** the enabled admission plugins */
  readonly plugins: ReadonlySet<string>;
  readonly tokens: ReadonlyMap<string, User>;
  readonly anonymous: boolean;
  /** --authorization-mode, in order */
  readonly modes: readonly string[];
  readonly ips: ClusterIps;
  readonly nodePorts: NodePorts;
  readonly eventTtlS: number;
  readonly encryption: EncryptionFile | undefined;
  readonly reloadsEncryption: boolean;
  readonly watchCache: boolean;
  readonly storageInitializationMs: number;
  readonly controllers: boolean;
  /** see rehearsal.ts */
  readonly rehearsal: boolean;
  readonly node: string;
  readonly verbosity: number;
  /** for /flagz */
  readonly flags: Readonly<Record<string, string>>;
}

/** @param path resolves a path from the command line @throws FlagError, TlsError, EncryptionConfigError */
export async function settingsOf(flags: FlagValues, path: (name: string) => string): Promise<Settings> {
  const real = (name: FlagName): string => (flags[name] === "" ? "" : path(flags[name]));
  if (flags["etcd-servers"] === "") throw new FlagError("--etcd-servers must be specified");
  if (flags["storage-backend"] !== "etcd3")
    throw new FlagError(
      `--storage-backend invalid, allowed values: etcd3. If not specified, it will default to 'etcd3'`,
    );
  if (flags["storage-media-type"] !== "application/vnd.kubernetes.protobuf")
    throw new FlagError(`--storage-media-type must be application/vnd.kubernetes.protobuf here`);
  const port = Number(flags["secure-port"]);
  if (port > 65535) throw new FlagError(`--secure-port ${flags["secure-port"]} must be between 0 and 65535, inclusive`);
  const modes = flags["authorization-mode"].split(",");
  for (const mode of modes)
    if (!["AlwaysAllow", "AlwaysDeny", "RBAC", "Node"].includes(mode))
      throw new FlagError(`authorization-mode "${mode}" is not a valid mode`);
  if (flags["token-auth-file"] !== "" && isTrue(flags["anonymous-auth"]) && flags["authorization-mode"] === "")
    throw new FlagError("--authorization-mode must be specified");
  const advertise =
    flags["advertise-address"] !== ""
      ? flags["advertise-address"]
      : flags["bind-address"] === "0.0.0.0"
        ? "127.0.0.1"
        : flags["bind-address"];
  const ips = rangeOf(flags, "service-cluster-ip-range", ClusterIps);
  const plugins = pluginsOf(flags);
  for (const file of flags.unheededFiles) readTlsFile(path(file));
  // no request is proxied here, but a server without this pair must not start
  if (real("proxy-client-cert-file") !== "" && real("proxy-client-key-file") !== "")
    readPair(real("proxy-client-cert-file"), real("proxy-client-key-file"));
  const clientCa = read(real("client-ca-file"));
  const frontProxyCa = read(real("requestheader-client-ca-file"));
  const servingFiles: [string, string] =
    flags["tls-cert-file"] === ""
      ? [path(`${flags["cert-dir"] || "."}/apiserver.crt`), path(`${flags["cert-dir"] || "."}/apiserver.key`)]
      : [real("tls-cert-file"), real("tls-private-key-file")];
  const encryption = real("encryption-provider-config");
  const reloadsEncryption = isTrue(flags["encryption-provider-config-automatic-reload"]);
  if (reloadsEncryption && encryption === "")
    throw new FlagError("--encryption-provider-config-automatic-reload must be set with --encryption-provider-config");
  const tokens = real("token-auth-file");
  return {
    etcd: {
      servers: flags["etcd-servers"].split(",").map((server) => server.trim()),
      overrides: parseOverrides(flags["etcd-servers-overrides"]),
      tls: etcdTls(real),
      root: `/${flags["etcd-prefix"].replace(/^\/+|\/+$/g, "")}`,
      compactionMs: duration(flags, "etcd-compaction-interval"),
      healthMs: duration(flags, "etcd-healthcheck-timeout"),
      readyMs: duration(flags, "etcd-readycheck-timeout"),
      leaseReuseS: Number(flags["lease-reuse-duration-seconds"]),
    },
    bind: { address: flags["bind-address"], port },
    advertise,
    serving: serving(flags, real, servingFiles, [
      advertise,
      flags["bind-address"],
      "127.0.0.1",
      "::1",
      "localhost",
      ips.first,
    ]),
    servingFiles,
    clientCa,
    frontProxyCa,
    frontProxy: frontProxyCa === undefined ? undefined : frontProxyOf(flags, frontProxyCa),
    accounts: accountKeys(flags, path),
    bootstrapTokens: isTrue(flags["enable-bootstrap-token-auth"]),
    kubelet: {
      cert: read(real("kubelet-client-certificate")),
      key: read(real("kubelet-client-key")),
      ca: read(real("kubelet-certificate-authority")),
      addressTypes: words(flags["kubelet-preferred-address-types"]),
    },
    audit: {
      path: flags["audit-log-path"] === "-" ? "-" : real("audit-log-path"),
      policy: await auditPolicyOf(real("audit-policy-file")),
    },
    rootCa: (read(real("quorum-lab-root-ca")) ?? clientCa)?.toString("utf8") ?? "",
    authentication: {
      "client-ca-file": clientCa?.toString("utf8") ?? "",
      ...(frontProxyCa === undefined
        ? {}
        : {
            "requestheader-allowed-names": JSON.stringify(words(flags["requestheader-allowed-names"])),
            "requestheader-client-ca-file": frontProxyCa.toString("utf8"),
            "requestheader-extra-headers-prefix": JSON.stringify(words(flags["requestheader-extra-headers-prefix"])),
            "requestheader-group-headers": JSON.stringify(words(flags["requestheader-group-headers"])),
            "requestheader-username-headers": JSON.stringify(words(flags["requestheader-username-headers"])),
          }),
    },
    shutdownDelayMs: duration(flags, "shutdown-delay-duration"),
    unheeded: [...flags.unheeded, ...plugins.unheeded],
    plugins: plugins.on,
    tokens: tokens === "" ? new Map() : parseTokens(readTlsFile(tokens).toString("utf8")),
    anonymous: isTrue(flags["anonymous-auth"]),
    modes,
    ips,
    nodePorts: rangeOf(flags, "service-node-port-range", NodePorts),
    eventTtlS: Math.floor(duration(flags, "event-ttl") / 1000),
    encryption: encryption === "" ? undefined : readEncryptionFile(encryption),
    reloadsEncryption,
    watchCache: isTrue(flags["watch-cache"]),
    storageInitializationMs: duration(flags, "storage-initialization-timeout"),
    controllers: isTrue(flags["quorum-lab-controllers"]),
    rehearsal: false,
    node: flags["quorum-lab-node"] === "" ? hostname().toLowerCase() : flags["quorum-lab-node"],
    verbosity: Number(flags.v),
    // last, because the lines above reject invalid durations
    flags: { ...printedFlags(flags), "advertise-address": advertise },
  };
}

/** ms */
function duration(flags: FlagValues, name: FlagName): number {
  try {
    return parseDurationNs(flags[name]) / 1e6;
  } catch (error) {
    throw new FlagError(`invalid argument "${flags[name]}" for "--${name}" flag: ${(error as Error).message}`, {
      cause: error,
    });
  }
}

function words(text: string): string[] {
  return text
    .split(",")
    .map((word) => word.trim())
    .filter((word) => word !== "");
}

/** @throws TlsError */
function read(file: string): Buffer | undefined {
  return file === "" ? undefined : readTlsFile(file);
}

/** The SHA-256 fingerprints of a bundle's certificates, in Node's format. @throws FlagError */
export function fingerprints(bundle: Buffer | undefined): ReadonlySet<string> {
  const found = new Set<string>();
  for (const [pem] of bundle
    ?.toString("utf8")
    .matchAll(/-----BEGIN CERTIFICATE-----[\s\S]*?-----END CERTIFICATE-----/g) ?? []) {
    try {
      found.add(new X509Certificate(pem).fingerprint256);
    } catch (error) {
      throw new FlagError(`unable to load client CA provider: ${(error as Error).message}`, { cause: error });
    }
  }
  return found;
}

function frontProxyOf(flags: FlagValues, ca: Buffer): FrontProxy {
  return {
    authorities: fingerprints(ca),
    names: words(flags["requestheader-allowed-names"]),
    userHeaders: words(flags["requestheader-username-headers"]),
    groupHeaders: words(flags["requestheader-group-headers"]),
    extraPrefixes: words(flags["requestheader-extra-headers-prefix"]),
  };
}

/** @throws FlagError */
function accountKeys(flags: FlagValues, path: (name: string) => string): ServiceAccountKeys | undefined {
  const issuers = words(flags["service-account-issuer"]);
  const signingFile = flags["service-account-signing-key-file"];
  const files = words(flags["service-account-key-file"]);
  if (issuers.length === 0 && signingFile === "" && files.length === 0) return undefined;
  if (issuers.length === 0)
    throw new FlagError(
      "service-account-issuer is a required flag, --service-account-signing-key-file and --service-account-issuer are required flags",
    );
  const key = <T>(file: string, make: (text: Buffer) => T): T => {
    try {
      return make(readFileSync(path(file)));
    } catch (error) {
      throw new FlagError(`failed to parse service-account-issuer-key-file: ${(error as Error).message}`, {
        cause: error,
      });
    }
  };
  const signing = signingFile === "" ? undefined : key(signingFile, (text): KeyObject => createPrivateKey(text));
  const verifying = files.flatMap((file) => key(file, publicKeys));
  const audiences = words(flags["api-audiences"]);
  return {
    issuers,
    audiences: audiences.length > 0 ? audiences : issuers,
    signing,
    verifying: verifying.length > 0 || signing === undefined ? verifying : [createPublicKey(signing)],
    longest: Math.floor(duration(flags, "service-account-max-token-expiration") / 1000),
  };
}

/** The public keys of all public keys, private keys and certificates in a file. */
function publicKeys(text: Buffer): KeyObject[] {
  return [...text.toString("utf8").matchAll(/-----BEGIN ([A-Z ]+)-----[\s\S]*?-----END \1-----/g)].map(([pem]) =>
    createPublicKey(pem),
  );
}

/** @throws FlagError */
async function auditPolicyOf(file: string): Promise<AuditPolicy | undefined> {
  if (file === "") return undefined;
  try {
    return auditPolicy((await import("yaml")).parse(decodeYaml(readFileSync(file))));
  } catch (error) {
    if (
      !(error instanceof AuditPolicyError) &&
      (error as NodeJS.ErrnoException).code === undefined &&
      (error as Error).name !== "YAMLParseError"
    )
      throw error;
    throw new FlagError(`loading audit policy file: failed to read file path "${file}": ${(error as Error).message}`, {
      cause: error,
    });
  }
}

function etcdTls(real: (name: FlagName) => string): TlsInfo | undefined {
  const [certFile, keyFile, trustedCaFile] = [real("etcd-certfile"), real("etcd-keyfile"), real("etcd-cafile")];
  return certFile === "" && keyFile === "" && trustedCaFile === ""
    ? undefined
    : { ...noTls, certFile, keyFile, trustedCaFile };
}

/**
 * The certificate from the flags, or else one that is generated once and stored in --cert-dir, as in kube-apiserver.
 */
function serving(
  flags: FlagValues,
  real: (name: FlagName) => string,
  [certFile, keyFile]: readonly [string, string],
  hosts: readonly string[],
): { cert: Buffer; key: Buffer } {
  if (flags["tls-cert-file"] !== "" || flags["tls-private-key-file"] !== "")
    return readPair(real("tls-cert-file"), real("tls-private-key-file"));
  if (!existsSync(certFile) || !existsSync(keyFile)) {
    const now = new Date();
    const authority = CertificateAuthority.make(`${hosts[0]!}-ca@${randomBytes(4).readUInt32BE()}`, now, 365);
    const own = newPrivateKey();
    const names = hosts.filter((host) => host !== "0.0.0.0" && host !== "::");
    const cert = authority.issue({
      name: hosts[0]!,
      publicKey: own.publicKey,
      hosts: names,
      usages: ["server"],
      ...validity(now, 365),
    });
    mkdirSync(dirname(certFile), { recursive: true });
    writeFileSync(certFile, cert + authority.certificate);
    writeFileSync(keyFile, own.pem, { mode: 0o600 });
  }
  return { cert: readFileSync(certFile), key: readFileSync(keyFile) };
}

/** @throws FlagError */
function rangeOf<Range>(flags: FlagValues, name: FlagName, Kind: new (range: string) => Range): Range {
  try {
    return new Kind(flags[name]);
  } catch (error) {
    throw new FlagError(`--${name}: ${(error as Error).message}`, { cause: error });
  }
}
