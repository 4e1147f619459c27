/**
 * Checks a member's /health endpoint over HTTP: true if it has a leader and serves linearizable reads. Works with any
 * etcd.
 */
import type { AddressBook } from "../../base/platform/address-book.ts";
import { destination } from "../../base/platform/confinement/sockets.ts";
import { PlainAgent, request as httpRequest } from "../../base/platform/confinement/http.ts";
import { type SecureTarget, TlsAgent } from "../../base/tls/tls-agent.ts";
import type { TlsDialer } from "../../base/tls/tls-dial.ts";

/** @param tls for an https URL */
export async function healthy(
  clientUrl: string,
  book: AddressBook,
  timeoutMs: number,
  tls?: TlsDialer,
): Promise<boolean> {
  return /"health":\s*"?true/.test((await pageOf(clientUrl, "/health", book, timeoutMs, tls)) ?? "");
}

/** Enough for etcd's /metrics. */
const CHARS_MAX = 2 ** 21;

/** @returns undefined unless the member responds with status 200 */
export function pageOf(
  clientUrl: string,
  path: string,
  book: AddressBook,
  timeoutMs: number,
  tls?: TlsDialer,
): Promise<string | undefined> {
  if (!URL.canParse(clientUrl)) return Promise.resolve(undefined);
  const url = new URL(clientUrl);
  const agent = tls === undefined ? new PlainAgent() : new TlsAgent(tls, {});
  const target: SecureTarget = { verifiedHost: url.hostname, handshakeMs: timeoutMs };
  return new Promise((resolve) => {
    const options = {
      ...destination(book, { host: url.hostname, port: Number(url.port) }),
      path,
      timeout: timeoutMs,
      agent,
      headers: { connection: "close" },
      ...target,
    };
    const request = httpRequest(options, (response) => {
      let text = "";
      response.setEncoding("utf8");
      response.on("data", (part: string) => {
        if (text.length < CHARS_MAX) text += part;
      });
      response.on("end", () => resolve(response.statusCode === 200 ? text : undefined));
      response.on("error", () => resolve(undefined));
    });
    request.on("timeout", () => request.destroy());
    request.on("error", () => resolve(undefined));
    request.end();
  });
}
