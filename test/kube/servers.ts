/**
 * The fixture shared by API servers in tests: a directory, a CA, one of our members, and processes that stop with the
 * test.
 */
import { spawn, type ChildProcess } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { CertificateAuthority, newPrivateKey, validity } from "../../core/base/tls/certificate-authority.ts";

const project = join(import.meta.dirname, "../..");

/** A program that this project built. */
export const ownProgram = (name: string): string => join(project, "dist/bin", name);

export class Servers {
  readonly directory = mkdtempSync(join(tmpdir(), "apiserver-"));
  private readonly now = new Date();
  private readonly authority = CertificateAuthority.make("kubernetes", this.now, 10);
  private readonly running: ChildProcess[] = [];

  constructor() {
    const { cert, key } = this.issue("kube-apiserver", [], ["127.0.0.1", "localhost"], "server");
    for (const [name, content] of Object.entries({ "ca.crt": this.ca, "server.crt": cert, "server.key": key }))
      writeFileSync(join(this.directory, name), content);
  }

  get ca(): string {
    return this.authority.certificate;
  }

  /** @returns both as PEM */
  issue(
    name: string,
    organizations: readonly string[],
    hosts: readonly string[],
    usage: "server" | "client",
    from = this.now,
  ): { readonly cert: string; readonly key: string } {
    const key = newPrivateKey();
    return {
      cert: this.authority.issue({
        name,
        organizations: [...organizations],
        publicKey: key.publicKey,
        hosts: [...hosts],
        usages: [usage],
        ...validity(from, 10),
      }),
      key: key.pem,
    };
  }

  /** @returns the flags of a kube-apiserver on 127.0.0.1 that trusts this CA */
  secure(port: number): readonly string[] {
    return [
      "--bind-address",
      "127.0.0.1",
      "--secure-port",
      String(port),
      "--client-ca-file",
      "ca.crt",
      "--tls-cert-file",
      "server.crt",
      "--tls-private-key-file",
      "server.key",
    ];
  }

  /** @returns its client URL */
  member(port: number, peerPort: number): string {
    const url = `http://127.0.0.1:${port}`;
    const peerUrl = `http://127.0.0.1:${peerPort}`;
    this.run(ownProgram("etcd"), [
      "--data-dir",
      `data-${port}`,
      "--listen-client-urls",
      url,
      "--advertise-client-urls",
      url,
      "--listen-peer-urls",
      peerUrl,
      "--initial-advertise-peer-urls",
      peerUrl,
      "--initial-cluster",
      `default=${peerUrl}`,
    ]);
    return url;
  }

  run(program: string, args: readonly string[]): ChildProcess {
    const child = spawn(program, args, { stdio: "ignore", cwd: this.directory });
    this.keep(child);
    return child;
  }

  /** Stops this process along with the others. */
  keep(child: ChildProcess): void {
    this.running.push(child);
  }

  /** Stops the newest process first, so that an API server stops before its store. */
  async stop(): Promise<void> {
    for (const child of this.running.splice(0).reverse()) {
      if (child.exitCode !== null || child.signalCode !== null) continue;
      const gone = once(child, "exit");
      child.kill("SIGTERM");
      await gone;
    }
  }

  async close(): Promise<void> {
    await this.stop();
    rmSync(this.directory, { recursive: true, force: true });
  }
}
