/** An HTTPS agent that verifies the server's certificate as Go does, using the clock of the client's host. */
import type { AgentOptions, RequestOptions } from "node:https";
import { isIP } from "node:net";
import { type ConnectionOptions, type TLSSocket, checkServerIdentity } from "node:tls";
import { PURPOSE, chainProblem, peerChain } from "./chain-problem.ts";
import { keyExchangeGroups } from "./key-exchange.ts";
import { processTime } from "../platform/node/process-time.ts";
import { connectTls, type TlsOptions } from "../platform/confinement/sockets.ts";
import { SecureAgent } from "../platform/confinement/http.ts";

/**
 * The options of an agent that verifies this name or IP address, whichever real address its requests connect to. As
 * options of a request, they would make Node open a new connection for that request.
 */
export function expectingServer(name: string): AgentOptions {
  return {
    servername: isIP(name) === 0 ? name : "",
    checkServerIdentity: (_, certificate) => checkServerIdentity(name, certificate),
  };
}

export class HttpsAgent extends SecureAgent {
  /** @param authorities the CA certificates (PEM) that the requests or the context use */
  constructor(
    private readonly authorities: string | Buffer | undefined,
    options: AgentOptions = {},
    private readonly now: () => number = processTime,
  ) {
    super(options);
  }

  /** Sessions are never resumed, because Node would then skip hostname verification. */
  override createConnection(request: RequestOptions): TLSSocket {
    const options = request as TlsOptions;
    const socket = connectTls({ ecdhCurve: keyExchangeGroups(), ...options, rejectUnauthorized: false });
    if (options.rejectUnauthorized === false) return socket;
    // in the same turn in which Node would reject it, before any of the request is sent
    return socket.once("secureConnect", () => {
      const refusal = this.refusal(socket, options);
      if (refusal !== undefined) socket.destroy(refusal);
    });
  }

  protected refusal(socket: TLSSocket, options: ConnectionOptions): Error | undefined {
    const problem = chainProblem(peerChain(socket, this.authorities, PURPOSE.server), this.now());
    if (problem !== undefined)
      return Object.assign(new Error(`tls: failed to verify certificate: ${problem.text}`), { code: problem.code });
    if (socket.authorized) return undefined;
    return (options.checkServerIdentity ?? checkServerIdentity)(
      options.servername || (options.host ?? ""),
      socket.getPeerCertificate(),
    );
  }
}
