/**
 * TLS for incoming connections (client/pkg/transport/listener_tls.go): the handshake, then etcd's checks of the peer's
 * certificate. An accepted connection is passed on as an ordinary socket; a rejected one is reported and closed. As in
 * etcd, the key pair is reloaded for each handshake and the CA file is read only once.
 */
import { constants } from "node:crypto";
import type { Socket } from "node:net";
import { createServer, type SecureContextOptions, type Server, type TLSSocket } from "node:tls";
import type { HostAddressBook } from "../platform/address-book.ts";
import { ALERT, TrafficSecrets, plainAlert } from "./alert.ts";
import { withoutBundledCas } from "./trust-store.ts";
import { type CertificateNames, hostnameProblem, namesOf } from "./certificate-names.ts";
import { PURPOSE, chainProblem, peerChain } from "./chain-problem.ts";
import { hostProblem } from "./peer-host-names.ts";
import { revokedSerials } from "./revocation-list.ts";
import {
  type KeyPair,
  TlsError,
  type TlsInfo,
  requiresClientCert,
  contextOptions,
  isEmpty,
  readCaFile,
  readPair,
  readTlsFile,
} from "./tls-info.ts";
import { tlsErrorText } from "./tls-errors.ts";
import { processTime } from "../platform/node/process-time.ts";

/** A rejected connection. */
export interface Rejection {
  readonly remote: string;
  readonly serverName: string;
  /** from the presented certificate, if any */
  readonly names: CertificateNames | undefined;
  /** Go's error message */
  readonly error: string;
}

interface TlsAcceptorOptions {
  readonly info: TlsInfo;
  /** check the peer's address against its certificate; true on peer and metrics URLs, false on client URLs */
  readonly checkSan: boolean;
  /** in a lab, resolves the names in a certificate to lab hosts */
  readonly addressBook?: HostAddressBook | undefined;
  /** supported ALPN protocols, in order of preference */
  readonly protocols: readonly string[];
  readonly accepted: (socket: TLSSocket) => void;
  readonly rejected: (rejection: Rejection) => void;
  /** called if the certificate cannot be read for a handshake */
  readonly unreadable?: (error: TlsError) => void;
}

const HANDSHAKE_MS = 10_000;
/** How long a rejected client has to read the alert, ms. */
const ALERT_GRACE_MS = 1000;

interface Handshake {
  readonly raw: Socket;
  readonly remote: string;
  readonly local: string;
}

const commonNames = new WeakMap<object, string>();

/** With --client-cert-auth, the common name of the client's verified certificate; undefined for any other socket. */
export function verifiedCommonName(socket: object): string | undefined {
  return commonNames.get(socket);
}

/** Associates a connection's verified certificate with an object that wraps the connection. */
export function passCommonName(from: object, to: object): void {
  const name = commonNames.get(from);
  if (name !== undefined) commonNames.set(to, name);
}

export class TlsAcceptor {
  private readonly server: Server;
  private readonly authorities: readonly string[] | undefined;
  private readonly secrets = new TrafficSecrets("SERVER_TRAFFIC_SECRET_0");
  /** connections with a handshake in progress, by address and ports */
  private readonly pending = new Map<string, Handshake>();
  private pair: KeyPair;

  /** @throws TlsError if the TLS files are unusable */
  constructor(private readonly options: TlsAcceptorOptions) {
    const { info } = options;
    if (info.keyFile === "" || info.certFile === "")
      throw new TlsError(`KeyFile and CertFile must both be present[key: ${info.keyFile}, cert: ${info.certFile}]`);
    this.pair = readPair(info.certFile, info.keyFile);
    checkInfo(info);
    this.authorities = info.trustedCaFile === "" ? undefined : readCaFile(info.trustedCaFile);
    const { protocols } = options;
    this.server = withoutBundledCas(() =>
      createServer({
        ...this.context(),
        // verified below, because Node would close the connection without an alert
        requestCert: requiresClientCert(info),
        rejectUnauthorized: false,
        handshakeTimeout: HANDSHAKE_MS,
        ALPNCallback: ({ protocols: offered }) => protocols.find((name) => offered.includes(name)),
      }),
    );
    if (requiresClientCert(info)) this.server.on("keylog", (line, socket) => this.secrets.note(line, socket));
    this.server.on("secureConnection", (socket) => void this.verifyClient(socket));
    this.server.on("tlsClientError", (error: NodeJS.ErrnoException, socket) => {
      const { remote, local } = this.settle(socket);
      const route = `read tcp ${local}->${remote}`;
      const text =
        error.code === "ERR_TLS_HANDSHAKE_TIMEOUT"
          ? `${route}: i/o timeout`
          : (tlsErrorText(error) ??
            (error.code === "ECONNRESET" ? `${route}: read: connection reset by peer` : error.message));
      this.options.rejected({ remote, serverName: "", names: undefined, error: text });
      socket.destroy();
    });
  }

  /** Accepts a new connection, or one whose first bytes were pushed back. */
  accept(raw: Socket): void {
    try {
      this.reload();
    } catch (error) {
      if (!(error instanceof TlsError)) throw error;
      this.options.unreadable?.(error);
      this.options.rejected({ remote: addressOf(raw), serverName: "", names: undefined, error: error.message });
      // the handshake has not started, so an unencrypted alert is enough
      raw.once("error", () => raw.destroy());
      raw.once("data", () => this.closeWithAlert(raw, plainAlert(ALERT.internalError)));
      raw.setTimeout(HANDSHAKE_MS, () => raw.destroy());
      return;
    }
    const key = keyOf(raw);
    this.pending.set(key, { raw, remote: addressOf(raw), local: hostPort(raw.localAddress, raw.localPort) });
    raw.once("close", () =>
      // wait one turn: the TLS layer reports its error after the socket closes
      setImmediate(() => {
        if (this.pending.get(key)?.raw === raw) this.pending.delete(key);
      }),
    );
    this.server.emit("connection", raw);
  }

  /** Aborts handshakes in progress. */
  close(): void {
    for (const { raw } of this.pending.values()) raw.destroy();
  }

  private reload(): void {
    const { info } = this.options;
    const pair = readPair(info.certFile, info.keyFile, readTlsFile, this.pair);
    if (pair === this.pair) return;
    this.pair = pair;
    withoutBundledCas(() => this.server.setSecureContext(this.context()));
  }

  private context(): SecureContextOptions {
    const { info } = this.options;
    return {
      ...contextOptions(info),
      ...this.pair,
      ca: [...(this.authorities ?? [])],
      // a resumed session would not present its certificate, and Go clients never resume
      ...(requiresClientCert(info) ? { secureOptions: constants.SSL_OP_NO_TICKET } : {}),
    };
  }

  /** Removes a handshake from the pending list. */
  private settle(socket: Socket): Handshake {
    let key = keyOf(socket);
    // a destroyed socket no longer has its remote address
    if (!this.pending.has(key)) key = [...this.pending].find(([, { raw }]) => raw.destroyed)?.[0] ?? key;
    const handshake = this.pending.get(key) ?? { raw: socket, remote: addressOf(socket), local: "" };
    this.pending.delete(key);
    return handshake;
  }

  private async verifyClient(socket: TLSSocket): Promise<void> {
    const { raw, remote } = this.settle(socket);
    const { info, checkSan, accepted } = this.options;
    const ignore = (): void => undefined;
    // ignore errors until the new owner takes over the socket
    socket.on("error", ignore);
    const chain = requiresClientCert(info)
      ? peerChain(socket, this.authorities?.join("\n"), PURPOSE.client)
      : undefined;
    const certificate = chain?.path[0];
    const names = certificate === undefined ? undefined : namesOf(certificate);
    const reject = (error: string, alert?: number): void => {
      this.options.rejected({ remote, serverName: nameOf(socket), names, error });
      const bytes =
        alert === undefined
          ? undefined
          : socket.getProtocol() === "TLSv1.3"
            ? this.secrets.alert(socket, alert)
            : plainAlert(alert);
      if (bytes !== undefined && raw !== socket) this.closeWithAlert(raw, bytes);
      else socket.destroy();
    };
    if (requiresClientCert(info)) {
      if (chain === undefined || names === undefined) {
        reject(
          "tls: client didn't provide a certificate",
          socket.getProtocol() === "TLSv1.3" ? ALERT.certificateRequired : ALERT.badCertificate,
        );
        return;
      }
      const verdict = chainProblem(chain, processTime())?.text;
      if (verdict !== undefined) {
        const alert = verdict.includes("unknown authority")
          ? ALERT.unknownCa
          : verdict.includes("expired")
            ? ALERT.certificateExpired
            : ALERT.badCertificate;
        reject(`tls: failed to verify certificate: ${verdict}`, alert);
        return;
      }
      if (!isAllowed(info, names)) {
        reject("client certificate authentication failed", ALERT.badCertificate);
        return;
      }
      const problem = await this.lateProblem(socket, names, checkSan && !info.skipClientSanVerify);
      if (problem !== undefined) {
        reject(problem);
        return;
      }
      if (socket.destroyed) return;
      if (info.clientCertAuth && names.commonName !== "") commonNames.set(socket, names.commonName);
    }
    socket.removeListener("error", ignore);
    accepted(socket);
  }

  /** The checks that etcd makes after the handshake: the peer's address and the revocation list. */
  private async lateProblem(
    socket: TLSSocket,
    names: CertificateNames,
    checkSan: boolean,
  ): Promise<string | undefined> {
    const problem = checkSan
      ? await hostProblem(names, socket.remoteAddress ?? "", this.options.addressBook)
      : undefined;
    const { crlFile } = this.options.info;
    if (problem !== undefined || crlFile === "") return problem;
    try {
      return revokedSerials(readTlsFile(crlFile)).has(names.serial)
        ? `transport: certificate serial ${names.serial} revoked`
        : undefined;
    } catch (error) {
      return (error as Error).message;
    }
  }

  /** Writes `bytes` directly to the socket, bypassing TLS, and closes it after giving the client time to read them. */
  private closeWithAlert(raw: Socket, bytes: Buffer): void {
    raw.on("error", () => raw.destroy());
    raw.end(bytes);
    raw.resume();
    const timer = setTimeout(() => raw.destroy(), ALERT_GRACE_MS);
    raw.once("close", () => clearTimeout(timer));
  }
}

/** Rejects conflicting options. @throws TlsError */
function checkInfo(info: TlsInfo): void {
  if ((info.clientKeyFile === "") !== (info.clientCertFile === "")) {
    throw new TlsError(
      `ClientKeyFile and ClientCertFile must both be present or both absent: key: ${info.clientKeyFile}, cert: ${info.clientCertFile}]`,
    );
  }
  if (info.clientCertFile !== "") readPair(info.clientCertFile, info.clientKeyFile);
  const list = (items: readonly string[]): string => `[${items.map((item) => JSON.stringify(item)).join(" ")}]`;
  if (info.allowedCns.length > 0 && info.allowedHostnames.length > 0) {
    throw new TlsError(
      `AllowedCNs and AllowedHostnames are mutually exclusive (cns=${list(info.allowedCns)}, hostnames=${list(info.allowedHostnames)})`,
    );
  }
}

/** @throws TlsError "cannot listen on TLS for ADDRESS: KeyFile and CertFile are not presented" */
export function mustHavePair(info: TlsInfo | undefined, address: string): asserts info is TlsInfo {
  if (info === undefined || isEmpty(info))
    throw new TlsError(`cannot listen on TLS for ${address}: KeyFile and CertFile are not presented`);
}

function isAllowed(info: TlsInfo, names: CertificateNames): boolean {
  if (info.allowedCns.length > 0) return info.allowedCns.includes(names.commonName);
  if (info.allowedHostnames.length > 0)
    return info.allowedHostnames.some((host) => hostnameProblem(names, host) === undefined);
  return true;
}

function keyOf(socket: Socket): string {
  return `${socket.remoteAddress ?? ""} ${socket.remotePort ?? 0} ${socket.localPort ?? 0}`;
}

function addressOf(socket: Socket): string {
  return hostPort(socket.remoteAddress, socket.remotePort);
}

function hostPort(host = "", port = 0): string {
  return `${host.includes(":") ? `[${host}]` : host}:${port}`;
}

function nameOf(socket: TLSSocket): string {
  const { servername } = socket as { readonly servername?: string | false };
  return typeof servername === "string" ? servername : "";
}
