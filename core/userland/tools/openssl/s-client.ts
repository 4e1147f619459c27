/** openssl s_client: performs a TLS handshake with a server and prints the result. */
import { isIP } from "node:net";
import type { TLSSocket } from "node:tls";
import type { ProgramIo } from "../../../programs/program.ts";
import { issuerText, subjectText } from "./name-text.ts";
import { OpensslError, readOpenssl } from "./options.ts";
import { systemCaBundle } from "../../../programs/system-ca-bundle.ts";
import { readFileSync } from "../../../base/platform/permissions/fs.ts";
import { fileError } from "../../../base/platform/errno-text.ts";
import { PURPOSE, STRICTER_THAN_GO, chainProblem, peerChain, presentedChain } from "../../../base/tls/chain-problem.ts";
import { hostTime } from "../../../programs/host-time.ts";
import { isPlainTextAnswer, opensslAlert } from "../../../base/tls/openssl-alerts.ts";
import { connectTls, destination } from "../../../base/platform/confinement/sockets.ts";

const CODES: Readonly<Record<string, string>> = {
  "": "0 (ok)",
  CERT_NOT_YET_VALID: "9 (certificate is not yet valid)",
  CERT_HAS_EXPIRED: "10 (certificate has expired)",
  DEPTH_ZERO_SELF_SIGNED_CERT: "18 (self-signed certificate)",
  SELF_SIGNED_CERT_IN_CHAIN: "19 (self-signed certificate in certificate chain)",
  UNABLE_TO_GET_ISSUER_CERT_LOCALLY: "20 (unable to get local issuer certificate)",
  UNABLE_TO_VERIFY_LEAF_SIGNATURE: "21 (unable to verify the first certificate)",
};

export async function sClient(io: ProgramIo, argv: readonly string[]): Promise<number> {
  const options = readOpenssl(
    "s_client",
    argv,
    "connect cert key CAfile servername verify alpn",
    "showcerts brief quiet tls1_2 tls1_3 verify_return_error",
  );
  const target = options.value("connect") ?? options.words[0] ?? "localhost:4433";
  const [, host = "", port = ""] = /^\[?(.*?)\]?:(\d+)$/.exec(target) ?? [];
  if (host === "") throw new OpensslError(`s_client: -connect argument or target parameter malformed or ambiguous`);
  const place = destination(io.addressBook, { host, port: Number(port) });
  const file = (name: string): Buffer | undefined => {
    const path = options.value(name) ?? (name === "CAfile" ? systemCaBundle(io) : undefined);
    if (path === undefined) return undefined;
    try {
      return readFileSync(io.path(path));
    } catch (error) {
      throw new OpensslError(`Could not open file or uri for loading ${name} from ${path}: ${fileError(error)}`);
    }
  };
  const servername = options.value("servername") ?? host;
  const [ca, cert, key] = ["CAfile", "cert", "key"].map(file);
  const socket = connectTls({
    ...place,
    // Node refuses to send an address as a name.
    servername: isIP(servername) === 0 ? servername : "",
    rejectUnauthorized: false,
    checkServerIdentity: () => undefined,
    ...(ca && { ca }),
    ...(cert && { cert, key: key ?? cert }),
  });
  const problem = await new Promise<string | undefined>((resolve) => {
    socket.once("secureConnect", () => resolve(undefined));
    socket.once("error", (error: NodeJS.ErrnoException) => resolve(errorLine(error)));
    io.signal.addEventListener("abort", () => socket.destroy(new Error("interrupted")), { once: true });
  });
  if (problem !== undefined) {
    io.stderr.write(`${problem}\n`);
    return 1;
  }
  const code = String(socket.authorizationError);
  const verdict = STRICTER_THAN_GO.has(code)
    ? code
    : (chainProblem(peerChain(socket, ca, PURPOSE.server), hostTime(io))?.code ?? "");
  io.stdout.write(`CONNECTED(00000003)\n${report(socket, verdict, options.has("showcerts"))}`);
  return exchange(socket, io);
}

function errorLine(error: NodeJS.ErrnoException): string {
  if (error.code === "ECONNREFUSED") return "connect:errno=111";
  if (error.code === "EHOSTUNREACH") return "connect:errno=113";
  if (isPlainTextAnswer(error)) return "error:0A00010B:SSL routines:ssl3_get_record:wrong version number";
  return opensslAlert(error)?.line ?? error.message;
}

function report(socket: TLSSocket, code: string, all: boolean): string {
  const chain = presentedChain(socket);
  const [leaf] = chain;
  const sent = chain.map(
    (one, at) =>
      ` ${at} s:${subjectText(one)}\n   i:${issuerText(one)}\n   v:NotBefore: ${one.validFrom}; NotAfter: ${one.validTo}\n${all ? one.toString() : ""}`,
  );
  const cipher = socket.getCipher();
  return [
    "---\nCertificate chain\n",
    ...sent,
    "---\nServer certificate\n",
    ...(leaf === undefined ? [] : [leaf.toString(), `subject=${subjectText(leaf)}\n`, `issuer=${issuerText(leaf)}\n`]),
    `---\nNew, ${socket.getProtocol() ?? ""}, Cipher is ${cipher.standardName}\n`,
    `Verify return code: ${CODES[code] ?? code}\n---\n`,
  ].join("");
}

/**
 * Sends stdin to the server and prints its response until either side closes. TLS 1.3 rejects a client only after the
 * handshake.
 */
async function exchange(socket: TLSSocket, io: ProgramIo): Promise<number> {
  let code = 0;
  const ended = new Promise<void>((resolve) => {
    socket.on("data", (data: Buffer) => io.stdout.write(data));
    socket.on("error", (error) => {
      io.stderr.write(`${errorLine(error)}\n`);
      code = 1;
    });
    socket.once("close", () => resolve());
  });
  for await (const part of io.stdin) socket.write(part);
  socket.end();
  await ended;
  return io.signal.aborted ? 130 : code;
}
