/**
 * TLS for outgoing connections (client/pkg/transport, ClientConfig): handshake and verification, with Go's error
 * messages.
 */
import { isIP, type Socket } from "node:net";
import { createSecureContext, type SecureContext, type TLSSocket } from "node:tls";
import { ALERT, TrafficSecrets } from "./alert.ts";
import { systemCas, withoutBundledCas } from "./trust-store.ts";
import { hostnameProblem, namesOf } from "./certificate-names.ts";
import { PURPOSE, chainProblem, peerChain } from "./chain-problem.ts";
import {
  type KeyPair,
  type TlsInfo,
  TlsError,
  contextOptions,
  isEmpty,
  readCaFile,
  readPair,
  readTlsFile,
} from "./tls-info.ts";
import { tlsErrorText } from "./tls-errors.ts";
import { processTime } from "../platform/node/process-time.ts";
import { connectTls } from "../platform/confinement/sockets.ts";

/** The handshake failed; the message is Go's. */
class HandshakeError extends Error {
  override readonly name = "HandshakeError";
  readonly code = "tls.handshake";
}

export class TlsDialer {
  /** The trusted CAs in PEM, which are read only once; undefined for the system's CAs. */
  readonly authorities: readonly string[] | undefined;
  private readonly secrets = new TrafficSecrets("CLIENT_HANDSHAKE_TRAFFIC_SECRET");
  private pair: KeyPair | undefined;
  /** from the last handshake; reused while the files are unchanged */
  private last: { readonly pair: KeyPair | undefined; readonly context: SecureContext } | undefined;

  /**
   * @param protocols for ALPN; if empty, ALPN is not used
   * @param read reads a file that `info` names
   * @param now the wall-clock time on the dialing host
   * @throws TlsError if the TLS files are unusable
   */
  constructor(
    readonly info: TlsInfo,
    private readonly protocols: readonly string[],
    private readonly read: (name: string) => Buffer = readTlsFile,
    private readonly now: () => number = processTime,
  ) {
    if (!isEmpty(info)) {
      if (info.certFile === "" || info.keyFile === "")
        throw new TlsError(`KeyFile and CertFile must both be present[key: ${info.keyFile}, cert: ${info.certFile}]`);
      this.pair = readPair(info.certFile, info.keyFile, read);
      if ((info.clientKeyFile === "") !== (info.clientCertFile === "")) {
        throw new TlsError(
          `ClientKeyFile and ClientCertFile must both be present or both absent: key: ${info.clientKeyFile}, cert: ${info.clientCertFile}]`,
        );
      }
    }
    this.authorities = info.trustedCaFile === "" ? undefined : readCaFile(info.trustedCaFile, read);
    this.reload();
  }

  /**
   * Performs the handshake on a connected socket. The result owns the socket; on failure, the socket is destroyed.
   * @param host the host in the URL
   * @throws HandshakeError, TlsError
   */
  handshake(raw: Socket, host: string): Promise<TLSSocket> {
    const name = this.info.serverName === "" ? host : this.info.serverName;
    return new Promise((resolve, reject) => {
      let socket: TLSSocket;
      try {
        socket = connectTls({
          socket: raw,
          secureContext: this.context(),
          ...(this.protocols.length > 0 ? { ALPNProtocols: [...this.protocols] } : {}),
          servername: isIP(name) === 0 ? name : "",
          // verified below, so that errors have Go's messages and the peer receives an alert
          rejectUnauthorized: false,
          checkServerIdentity: () => undefined,
        });
      } catch (error) {
        raw.destroy();
        reject(error as Error);
        return;
      }
      const fail = (error: NodeJS.ErrnoException): void => {
        const text = tlsErrorText(error) ?? error.message;
        reject(new HandshakeError(text, { cause: error }));
        socket.destroy();
      };
      const closed = (): void => fail(Object.assign(new Error("socket hang up"), { code: "ECONNRESET" }));
      socket.on("keylog", (line: Buffer) => this.secrets.note(line, socket));
      socket.once("error", fail);
      socket.once("close", closed);
      socket.once("secureConnect", () => {
        socket.removeListener("close", closed);
        const problem = this.problem(socket, name);
        if (problem === undefined) {
          socket.removeListener("error", fail);
          resolve(socket);
          return;
        }
        reject(new HandshakeError(`tls: failed to verify certificate: ${problem}`));
        const alert = this.secrets.alert(socket, ALERT.badCertificate);
        if (alert !== undefined) raw.write(alert);
        setImmediate(() => socket.destroy());
      });
    });
  }

  private context(): SecureContext {
    this.reload();
    const { pair, last } = this;
    if (last !== undefined && last.pair === pair) return last.context;
    const ca = [...(this.authorities ?? systemCas())];
    const context = withoutBundledCas(() => createSecureContext({ ...contextOptions(this.info), ...pair, ca }));
    this.last = { pair, context };
    return context;
  }

  /** Runs for each handshake, so a renewed certificate takes effect immediately. */
  private reload(): void {
    const { info } = this;
    if (isEmpty(info)) return;
    const [cert, key] =
      info.clientCertFile === "" ? [info.certFile, info.keyFile] : [info.clientCertFile, info.clientKeyFile];
    this.pair = readPair(cert, key, this.read, this.pair);
  }

  private problem(socket: TLSSocket, name: string): string | undefined {
    if (this.info.insecureSkipVerify || this.info.selfCert) return undefined;
    const chain = peerChain(socket, (this.authorities ?? systemCas()).join("\n"), PURPOSE.server);
    return chainProblem(chain, this.now())?.text ?? hostnameProblem(namesOf(chain.path[0]!), name);
  }
}
