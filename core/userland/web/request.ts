/** One HTTP or HTTPS request from one lab host to another. Nothing outside the lab is reachable. */
import type { IncomingMessage } from "node:http";
import { basename } from "node:path";
import type { ConnectionOptions, TLSSocket } from "node:tls";
import type { AddressBook } from "../../base/platform/address-book.ts";
import { readFileSync } from "../../base/platform/permissions/fs.ts";
import { destination } from "../../base/platform/confinement/sockets.ts";
import { request as httpRequest } from "../../base/platform/confinement/http.ts";
import { OutsideLabError } from "../../base/platform/confinement/lab-network.ts";
import { STRICTER_THAN_GO } from "../../base/tls/chain-problem.ts";
import { expectingServer, HttpsAgent } from "../../base/tls/https-agent.ts";
import { opensslAlert } from "../../base/tls/openssl-alerts.ts";

export const CURL_VERSION = "8.14.1";

export interface WebRequest {
  readonly url: URL;
  /** the host to connect to: the URL's, unless the user overrides it */
  readonly host: string;
  readonly method: string;
  readonly headers: readonly (readonly [string, string])[];
  readonly body: Buffer | undefined;
  /** real paths; "" for none */
  readonly ca: string;
  readonly cert: string;
  readonly key: string;
  /** accept any certificate */
  readonly insecure: boolean;
  /** the host's wall clock, used to validate certificates */
  readonly now: () => number;
  /** 0 for no timeout */
  readonly timeoutMs: number;
  /** timeout for connecting only */
  readonly connectMs: number;
  readonly onReached: (moment: "connect" | "appconnect") => void;
  readonly signal: AbortSignal;
}

/** A request that got no response. The message and the code are curl's. */
export class WebError extends Error {
  override readonly name = "WebError";
  constructor(
    readonly code: number,
    message: string,
  ) {
    super(message);
  }
}

/** curl uses OpenSSL, which rejects some certificates that Go accepts. */
class OpensslAgent extends HttpsAgent {
  protected override refusal(socket: TLSSocket, options: ConnectionOptions): Error | undefined {
    const code = String(socket.authorizationError);
    return STRICTER_THAN_GO.has(code) ? Object.assign(new Error(code), { code }) : super.refusal(socket, options);
  }
}

/** The caller must read the response body. @throws WebError */
export async function send(request: WebRequest, book: AddressBook): Promise<IncomingMessage> {
  const { url } = request;
  const secure = url.protocol === "https:";
  if (!secure && url.protocol !== "http:")
    throw new WebError(1, `Protocol "${url.protocol.slice(0, -1)}" not supported or disabled in libcurl`);
  const name = url.hostname.replace(/^\[|\]$/g, "");
  const port = Number(url.port || (secure ? "443" : "80"));
  const headers: Record<string, string | string[]> = {
    host: url.host,
    "user-agent": `curl/${CURL_VERSION}`,
    accept: "*/*",
  };
  if (request.body !== undefined) headers["content-length"] = String(request.body.length);
  for (const [header, value] of request.headers) {
    if (value === "") delete headers[header.toLowerCase()];
    else headers[header.toLowerCase()] = value;
  }
  const options = {
    ...destination(book, { host: request.host, port }),
    path: `${url.pathname}${url.search}`,
    method: request.method,
    headers,
    signal: request.signal,
  };
  return new Promise((resolve, reject) => {
    const ca =
      secure && request.ca !== "" ? fileOf(request.ca, 77, "error setting certificate verify locations") : undefined;
    const sent = secure
      ? httpRequest({
          ...options,
          agent: new OpensslAgent(ca, expectingServer(name), request.now),
          rejectUnauthorized: !request.insecure,
          ...(ca !== undefined && { ca }),
          ...(request.cert !== "" && {
            cert: fileOf(request.cert, 58, "could not load PEM client certificate"),
            key: fileOf(request.key || request.cert, 58, "unable to set private key file"),
          }),
        })
      : httpRequest(options);
    sent.once("socket", (socket) => book.observer?.opened(socket));
    let answer: IncomingMessage | undefined;
    const limit = (ms: number, words: string): (() => void) => {
      const timer = ms > 0 ? setTimeout(() => (answer ?? sent).destroy(new WebError(28, words)), ms) : undefined;
      sent.once("close", () => clearTimeout(timer));
      return () => clearTimeout(timer);
    };
    limit(request.timeoutMs, `Operation timed out after ${request.timeoutMs} milliseconds with 0 bytes received`);
    const connected = limit(request.connectMs, `Connection timed out after ${request.connectMs} milliseconds`);
    sent.once("socket", (socket) => {
      socket
        .once("connect", () => request.onReached("connect"))
        .once("secureConnect", () => request.onReached("appconnect"));
      socket.once(secure ? "secureConnect" : "connect", connected);
    });
    sent.once("response", (response) => resolve((answer = response)));
    sent.once("error", (error: NodeJS.ErrnoException) =>
      reject(error instanceof WebError ? error : failure(error, name, port)),
    );
    sent.end(request.body);
  });
}

function fileOf(path: string, code: number, words: string): Buffer {
  try {
    return readFileSync(path);
  } catch {
    throw new WebError(code, `${words}: ${basename(path)}`);
  }
}

/** OpenSSL's verification errors in curl's wording. */
const VERIFY: Readonly<Record<string, string>> = {
  UNABLE_TO_VERIFY_LEAF_SIGNATURE: "unable to get local issuer certificate",
  UNABLE_TO_GET_ISSUER_CERT_LOCALLY: "unable to get local issuer certificate",
  SELF_SIGNED_CERT_IN_CHAIN: "self-signed certificate in certificate chain",
  DEPTH_ZERO_SELF_SIGNED_CERT: "self-signed certificate",
  CERT_HAS_EXPIRED: "certificate has expired",
  CERT_NOT_YET_VALID: "certificate is not yet valid",
  INVALID_PURPOSE: "unsuitable certificate purpose",
  CERT_SIGNATURE_FAILURE: "certificate signature failure",
};

function failure(error: NodeJS.ErrnoException, host: string, port: number): WebError {
  const code = error.code ?? "";
  if (code === "ENOTFOUND") return new WebError(6, `Could not resolve host: ${host}`);
  if (error instanceof OutsideLabError)
    return error.isName
      ? new WebError(6, `Could not resolve host: ${host}. ${error.advice}`)
      : new WebError(7, `Failed to connect to ${host} port ${port} after 0 ms: ${error.advice}`);
  if (code === "ECONNREFUSED" || code === "EHOSTUNREACH")
    return new WebError(7, `Failed to connect to ${host} port ${port} after 0 ms: Could not connect to server`);
  if (VERIFY[code] !== undefined) return new WebError(60, `SSL certificate problem: ${VERIFY[code]}`);
  if (code === "ERR_TLS_CERT_ALTNAME_INVALID")
    return new WebError(60, `SSL: no alternative certificate subject name matches target host name '${host}'`);
  if (/^(ERR_SSL|EPROTO)/.test(code)) {
    const alert = opensslAlert(error)?.name;
    return alert === undefined
      ? new WebError(35, "TLS connect error: error:0A00010B:SSL routines::wrong version number")
      : new WebError(56, `OpenSSL SSL_read: ssl/tls alert ${alert}, errno 0`);
  }
  if (code === "ECONNRESET" || /socket hang up/.test(error.message)) return new WebError(52, "Empty reply from server");
  if (/^HPE_/.test(code)) return new WebError(1, "Received HTTP/0.9 when not allowed");
  return new WebError(56, `Recv failure: ${error.message}`);
}
