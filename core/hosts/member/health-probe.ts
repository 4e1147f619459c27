/**
 * Checks a member's /health endpoint over HTTP: true if it has a leader and serves linearizable reads. Works with any
 * etcd.
 */
import { Agent, get } from "node:http";
import type { AddressBook } from "../../base/platform/address-book.ts";
import { type SecureTarget, TlsAgent } from "../../base/tls/tls-agent.ts";
import type { TlsDialer } from "../../base/tls/tls-dial.ts";

/** @param tls for an https URL */
export function healthy(clientUrl: string, book: AddressBook, timeoutMs: number, tls?: TlsDialer): Promise<boolean> {
  if (!URL.canParse(clientUrl)) return Promise.resolve(false);
  const url = new URL(clientUrl);
  const agent = tls === undefined ? new Agent() : new TlsAgent(tls, {});
  const target: SecureTarget = { verifiedHost: url.hostname, handshakeMs: timeoutMs };
  return new Promise((resolve) => {
    const options = {
      ...book.resolve({ host: url.hostname, port: Number(url.port) }),
      path: "/health",
      timeout: timeoutMs,
      agent,
      headers: { connection: "close" },
      ...target,
    };
    const request = get(options, (response) => {
      let text = "";
      response.setEncoding("utf8");
      response.on("data", (part: string) => {
        if (text.length < 4096) text += part;
      });
      response.on("end", () => resolve(response.statusCode === 200 && /"health":\s*"?true/.test(text)));
      response.on("error", () => resolve(false));
    });
    request.on("timeout", () => request.destroy());
    request.on("error", () => resolve(false));
  });
}
