/**
 * The API server's client for kubelets: logs, streams and proxied requests (kubernetes pkg/kubelet/client, apimachinery
 * util/proxy). It connects over HTTPS to the node's address and port with this server's client certificate, and returns
 * dial errors to the caller.
 */
import type { IncomingMessage, ServerResponse } from "node:http";
import { type ConnectionOptions, checkServerIdentity, type TLSSocket } from "node:tls";
import type { Address, AddressBook } from "../../../base/platform/address-book.ts";
import { destination } from "../../../base/platform/confinement/sockets.ts";
import { request as httpRequest } from "../../../base/platform/confinement/http.ts";
import type { KubeObject } from "../../schema/index.ts";
import { ApiError, badRequest, internal, internalError } from "../api-error.ts";
import { isPlainObject, listAt, numberAt, textAt } from "../objects/kube-object.ts";
import { dialErrorText } from "../../../base/tls/dial-errors.ts";
import { HttpsAgent } from "../../../base/tls/https-agent.ts";

export interface KubeletCredentials {
  /** --kubelet-client-certificate, --kubelet-client-key, --kubelet-certificate-authority, as read */
  readonly cert: Buffer | undefined;
  readonly key: Buffer | undefined;
  readonly ca: Buffer | undefined;
  /** --kubelet-preferred-address-types */
  readonly addressTypes: readonly string[];
}

const PORT = 10_250;
const DIAL_MS = 10_000;
/** Subresources whose name differs in the kubelet's API. */
const STEPS: Readonly<Record<string, string>> = { log: "containerLogs", portforward: "portForward" };

/** The address of a pod's kubelet, and the path of the pod's stream there. */
export interface KubeletLocation {
  readonly host: string;
  readonly port: number;
  readonly path: string;
}

export class KubeletClient {
  constructor(
    private readonly credentials: KubeletCredentials,
    private readonly book: AddressBook,
  ) {}

  /** @throws ApiError 400, 500 */
  place(pod: KubeObject, node: KubeObject, subresource: string, query: URLSearchParams): KubeletLocation {
    const { name = "", namespace = "" } = pod.metadata;
    const passed = new URLSearchParams(query);
    const container = passed.get("container") ?? "";
    passed.delete("container");
    const step = `${STEPS[subresource] ?? subresource}/${namespace}/${name}`;
    return this.placeOn(node, subresource === "portforward" ? step : `${step}/${containerOf(pod, container)}`, passed);
  }

  /** @param path without its first slash @throws ApiError 500 */
  placeOn(node: KubeObject, path: string, query: URLSearchParams): KubeletLocation {
    const addresses = listAt(node, "status.addresses").filter(isPlainObject);
    const host = this.credentials.addressTypes
      .map((type) => addresses.find((one) => one["type"] === type))
      .find((one) => one !== undefined);
    if (host === undefined) throw internal(`no preferred addresses found; known addresses: []`);
    const place = {
      host: String(host["address"]),
      port: kubeletPort(node),
      path: `/${path}${query.size === 0 ? "" : `?${query.toString()}`}`,
    };
    const refusal = this.book.stored?.refusal(kubeletUrl(place), node.metadata.uid ?? "");
    if (refusal !== undefined) throw internal(`error dialing backend: ${refusal}`);
    return place;
  }

  /** Proxies a request without an upgrade, such as for logs, and its response. @throws ApiError 500 */
  async pass(place: KubeletLocation, response: ServerResponse): Promise<void> {
    const url = `https://${at(place)}${place.path}`;
    await new Promise<void>((resolve, reject) => {
      const { pathname, search } = new URL(url);
      const asked = httpRequest(
        {
          ...destination(this.book, place),
          ...this.tls(place),
          path: pathname + search,
          agent: new HttpsAgent(this.credentials.ca),
          timeout: DIAL_MS,
        },
        (answer: IncomingMessage) => {
          const code = answer.statusCode ?? 502;
          if (code < 200 || code > 206) {
            refusalOf(code, answer).then(reject, reject);
            return;
          }
          response.writeHead(code, { "Content-Type": answer.headers["content-type"] ?? "text/plain" });
          answer.pipe(response);
          answer.once("error", () => response.destroy());
          answer.once("end", resolve);
        },
      );
      response.once("close", () => asked.destroy());
      asked.once("timeout", () => asked.destroy(new Error("i/o timeout")));
      asked.once("error", (error) =>
        response.headersSent
          ? resolve()
          : reject(internal(`Get "${url}": ${dialErrorText(error, at(place))}`, { cause: error })),
      );
      this.book.dialled?.(asked, place);
      asked.end();
    });
  }

  /** Connects a client that requested a protocol upgrade to the kubelet, then relays raw bytes. @throws ApiError 500 */
  async join(place: KubeletLocation, request: IncomingMessage, head: Buffer): Promise<void> {
    const kubelet = await new Promise<TLSSocket>((resolve, reject) => {
      const made = new HttpsAgent(this.credentials.ca).createConnection({
        ...destination(this.book, { host: place.host, port: place.port }),
        ...this.tls(place),
      });
      made.once("secureConnect", () => void (made.destroyed || resolve(made)));
      made.setTimeout(DIAL_MS, () => made.destroy(new Error("i/o timeout")));
      made.once("error", (error) =>
        reject(internal(`error dialing backend: ${dialErrorText(error, at(place))}`, { cause: error })),
      );
      this.book.dialled?.(made, place);
    });
    kubelet.setTimeout(0);
    const lines = [`${request.method ?? "GET"} ${place.path} HTTP/1.1`, `Host: ${at(place)}`];
    const { rawHeaders } = request;
    for (let index = 0; index < rawHeaders.length; index += 2)
      if (!/^(host|authorization)$/i.test(rawHeaders[index]!))
        lines.push(`${rawHeaders[index]!}: ${rawHeaders[index + 1]!}`);
    kubelet.write(`${lines.join("\r\n")}\r\n\r\n`);
    if (head.length > 0) kubelet.write(head);
    const client = request.socket;
    const over = (): void => {
      kubelet.destroy();
      client.destroy();
    };
    for (const socket of [client, kubelet]) socket.once("error", over).once("close", over);
    kubelet.pipe(client);
    client.pipe(kubelet);
  }

  private tls({ host }: KubeletLocation): ConnectionOptions {
    const { cert, key, ca } = this.credentials;
    return {
      ...(cert === undefined ? {} : { cert }),
      ...(key === undefined ? {} : { key }),
      ...(ca === undefined
        ? { rejectUnauthorized: false }
        : { ca, checkServerIdentity: (_, certificate) => checkServerIdentity(host, certificate) }),
    };
  }
}

export const kubeletPort = (node: KubeObject): number =>
  numberAt(node, "status.daemonEndpoints.kubeletEndpoint.Port", 0) || PORT;

export const kubeletUrl = (address: Address): string => `https://${at(address)}`;

function at({ host, port }: Address): string {
  return `${host.includes(":") ? `[${host}]` : host}:${port}`;
}

/** The error for a kubelet's failure response. */
async function refusalOf(code: number, answer: IncomingMessage): Promise<ApiError> {
  const parts: Buffer[] = [];
  for await (const part of answer) parts.push(part as Buffer);
  const text = Buffer.concat(parts).toString("utf8").trim();
  if (code === 400) return badRequest(text);
  return code === 500 ? internalError(text) : new ApiError(code, "", text);
}

/** @throws ApiError 400 */
function containerOf(pod: KubeObject, wanted: string): string {
  const { name = "" } = pod.metadata;
  const all = ["containers", "initContainers", "ephemeralContainers"]
    .flatMap((list) => listAt(pod, `spec.${list}`))
    .map((one) => textAt(one, "name"));
  if (wanted !== "") {
    if (!all.includes(wanted)) throw badRequest(`container ${wanted} is not valid for pod ${name}`);
    return wanted;
  }
  const own = listAt(pod, "spec.containers").map((one) => textAt(one, "name"));
  if (own.length === 1) return own[0]!;
  throw badRequest(`a container name must be specified for pod ${name}, choose one of: [${own.join(" ")}]`);
}
