/** node's agent for https, with Go's verdict on a server that bears the name of its authority. */
import { Agent, type AgentOptions, type RequestOptions } from "node:https";
import { type ConnectionOptions, type TLSSocket, checkServerIdentity, connect } from "node:tls";
import { PURPOSE, certificatesIn, namesakeAuthority, peerCertificate } from "./chain-problem.ts";
import { verdictText } from "./tls-words.ts";

export class HttpsAgent extends Agent {
  /** @param authorities PEM, as the requests or the context have it */
  constructor(
    private readonly authorities: string | Buffer | undefined,
    options: AgentOptions = {},
  ) {
    super(options);
  }

  /** No session is taken up again: node would not look at the server's names then. */
  override createConnection(request: RequestOptions): TLSSocket {
    const options = request as ConnectionOptions;
    const socket = connect({ ...options, rejectUnauthorized: false });
    if (options.rejectUnauthorized === false) return socket;
    // in the same turn in which node would end it, before a byte of the request is sent
    return socket.once("secureConnect", () => {
      const refusal = socket.authorized ? undefined : this.refusal(socket, options);
      if (refusal !== undefined) socket.destroy(refusal);
    });
  }

  private refusal(socket: TLSSocket, options: ConnectionOptions): Error | undefined {
    const code = String(socket.authorizationError);
    if (code === "ERR_TLS_CERT_ALTNAME_INVALID" || namesakeAuthority(socket, certificatesIn(this.authorities), PURPOSE.server) !== undefined)
      return (options.checkServerIdentity ?? checkServerIdentity)(options.servername || (options.host ?? ""), socket.getPeerCertificate());
    const certificate = peerCertificate(socket);
    return Object.assign(new Error(`tls: failed to verify certificate: ${certificate === undefined ? code : verdictText(code, certificate, new Date())}`), {
      code,
    });
  }
}
