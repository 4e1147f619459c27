/**
 * Serves a backup as a read-only Kubernetes API on loopback. It runs no controllers and opens no connections. It uses
 * TLS because kubectl sends a token only over TLS; the keys and the token exist only in memory and in the kubeconfig.
 */
import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { createServer } from "node:https";
import type { AddressInfo } from "node:net";
import { goError } from "../../../base/platform/errno-text.ts";
import { CertificateAuthority, newPrivateKey, validity } from "../../../base/tls/certificate-authority.ts";
import { kubeconfigText } from "../../../kubernetes/client/kubeconfig.ts";
import { BackupError } from "../../etcd-files/index.ts";
import type { Backup } from "../backup.ts";
import { Catalog } from "./catalog.ts";
import { Handler, type HandlerOptions, USER } from "./handler.ts";

const HOST = "127.0.0.1";
const CERTIFICATE_DAYS = 365;

export interface ServeOptions extends Pick<HandlerOptions, "onError"> {
  /** undefined: any free port */
  readonly port?: number | undefined;
  /** undefined: the newest */
  readonly revision?: number | undefined;
}

export interface BackupServer {
  readonly url: string;
  readonly revision: number;
  readonly token: string;
  /** YAML, with the certificate of the CA and the token */
  readonly kubeconfig: string;
  /** see Catalog */
  readonly unserved: readonly string[];
  /** Also ends the open watches. */
  close(): Promise<void>;
}

/** @throws BackupError */
export async function serveBackup(backup: Backup, options: ServeOptions): Promise<BackupServer> {
  const { summary, objects } = backup;
  const { port = 0, revision = summary.revision, onError } = options;
  if (summary.prefixes.length === 0)
    throw new BackupError("not-found", `${summary.file.name} has no Kubernetes objects. Use get to read its keys.`);
  objects.checkRevision(revision);
  const catalog = new Catalog(objects, revision);

  const now = new Date();
  const authority = CertificateAuthority.make("quorum-lab backup CA", now, CERTIFICATE_DAYS);
  const key = newPrivateKey();
  const cert = authority.issue({
    name: "quorum-lab backup",
    publicKey: key.publicKey,
    hosts: [HOST, "localhost"],
    usages: ["server"],
    ...validity(now, CERTIFICATE_DAYS),
  });
  const token = randomBytes(32).toString("hex");

  const address = (): string => `${HOST}:${(server.address() as AddressInfo).port}`;
  const handler = new Handler({ catalog, token, address, onError });
  const server = createServer({ key: key.pem, cert }, (request, response) => void handler.handle(request, response));
  // closeAllConnections() misses a connection that has not finished its TLS handshake.
  const sockets = new Set<{ destroy(): void }>();
  server.on("connection", (socket) => sockets.add(socket.once("close", () => sockets.delete(socket))));
  try {
    await once(server.listen(port, HOST), "listening");
  } catch (error) {
    throw new BackupError("invalid", `cannot listen on ${HOST}:${port}: ${goError(error)}`, { cause: error });
  }
  const url = `https://${address()}`;
  return {
    url,
    revision,
    token,
    kubeconfig: kubeconfigText("backup", USER.name, { server: url, ca: authority.certificate, token }),
    unserved: catalog.unserved,
    async close() {
      const closed = once(server.close(), "close");
      for (const socket of sockets) socket.destroy();
      await closed;
    },
  };
}
