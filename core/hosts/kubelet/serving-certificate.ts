/**
 * The serving certificate of the kubelet's port 10250: self-signed, read from `tlsCertFile`, or issued by the cluster
 * with `serverTLSBootstrap`. Without a certificate, every handshake fails.
 */
import { createServer, type Socket } from "node:net";
import { dirname } from "node:path";
import type { Address, AddressBook } from "../../base/platform/address-book.ts";
import { ALERT, plainAlert } from "../../base/tls/alert.ts";
import { CertificateAuthority, newPrivateKey, validity } from "../../base/tls/certificate-authority.ts";
import { readPair, TlsError } from "../../base/tls/tls-info.ts";
import { StartupError } from "../control-plane/flags.ts";
import type { FileTree } from "../files/host-tree.ts";
import type { KeyPair } from "./certificate-request.ts";
import type { Klog } from "./klog.ts";
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "../../base/platform/confinement/fs.ts";
import { openToLab } from "../../base/platform/confinement/sockets.ts";

export const KUBELET_SERVER = "/var/lib/kubelet/pki/kubelet-server-current.pem";
const SELF_SIGNED = "/var/lib/kubelet/pki/kubelet";
const DAYS = 365;

/**
 * @returns undefined if only one of the files is named: upstream then starts without a certificate
 * @throws StartupError
 */
export function configuredPair(tree: FileTree, certFile: string, keyFile: string): KeyPair | undefined {
  if (certFile === "" || keyFile === "") return undefined;
  try {
    const { cert, key } = readPair(tree.real(certFile), tree.real(keyFile));
    return { cert: cert.toString(), key: key.toString() };
  } catch (error) {
    if (!(error instanceof TlsError)) throw error;
    throw new StartupError(
      `failed to run Kubelet: failed to create kubelet: failed to initialize file based certificate manager: unable to set up dynamic certificate manager for kubelet server cert files: ${tree.shownText(error.message)}`,
      { cause: error },
    );
  }
}

/** Created on first use. */
export function selfSignedPair(tree: FileTree, node: string, address: string, now: Date): KeyPair {
  const [certFile, keyFile] = [tree.real(`${SELF_SIGNED}.crt`), tree.real(`${SELF_SIGNED}.key`)];
  if (!existsSync(certFile) || !existsSync(keyFile)) {
    const name = `${node}@${Math.floor(now.getTime() / 1000)}`;
    const authority = CertificateAuthority.make(name.replace("@", "-ca@"), now, DAYS);
    const own = newPrivateKey();
    mkdirSync(dirname(certFile), { recursive: true });
    writeFileSync(
      certFile,
      authority.issue({
        name,
        publicKey: own.publicKey,
        hosts: [node, address],
        usages: ["server"],
        ...validity(now, DAYS),
      }) + authority.certificate,
    );
    writeFileSync(keyFile, own.pem, { mode: 0o600 });
  }
  return { cert: readFileSync(certFile, "utf8"), key: readFileSync(keyFile, "utf8") };
}

/** Listens, and answers each ClientHello with the alert that Go sends when it has no certificate. */
export function refuseHandshakes(at: Address, book: AddressBook, log: Klog): { close(): void } {
  const sockets = new Set<Socket>();
  const server = createServer((socket) => {
    sockets.add(socket.once("close", () => sockets.delete(socket)));
    socket.on("error", () => socket.destroy());
    socket.once("data", () => {
      const from = `${socket.remoteAddress ?? ""}:${socket.remotePort ?? 0}`;
      log.plain(
        "I",
        "log.go:245",
        `http: TLS handshake error from ${from}: no serving certificate available for the kubelet`,
      );
      socket.end(plainAlert(ALERT.internalError));
    });
  });
  server.on("error", (error) => log.error("server.go:245", "Failed to listen and serve", error.message));
  openToLab(server, book).listen(at.port, at.host).unref();
  return {
    close: () => {
      server.close();
      for (const socket of sockets) socket.destroy();
    },
  };
}
