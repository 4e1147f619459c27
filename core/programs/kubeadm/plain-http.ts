/** A GET request without TLS, for the kubelet's health check and for an external etcd. */
import { once } from "node:events";
import type { IncomingMessage } from "node:http";
import { text } from "node:stream/consumers";
import { destination } from "../../base/platform/confinement/sockets.ts";
import { request as httpRequest } from "../../base/platform/confinement/http.ts";
import { dialErrorText } from "../../base/tls/dial-errors.ts";
import { KubeadmError, type KubeadmHost } from "./host.ts";

const TIMEOUT_MS = 10_000;

/** @returns the response body @throws KubeadmError */
export async function plainGet({ io }: KubeadmHost, url: string): Promise<string> {
  const { hostname, host, port, pathname: path } = new URL(url);
  try {
    const place = destination(io.addressBook, { host: hostname, port: Number(port || 80) });
    const request = httpRequest({ ...place, path, signal: io.signal, timeout: TIMEOUT_MS }).end();
    request.on("timeout", () => request.destroy(new Error("context deadline exceeded")));
    const [response] = (await once(request, "response")) as [IncomingMessage];
    return await text(response);
  } catch (error) {
    throw new KubeadmError(`Get "${url}": ${dialErrorText(error as Error, host)}`, { cause: error });
  }
}
