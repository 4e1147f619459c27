/** Runs `check` on backups that a test describes. */
import { createCipheriv, createHash, pbkdf2Sync, randomBytes } from "node:crypto";
import type { CheckReport, Finding } from "../../../../contract/backups/report.ts";
import type { BackupOptions } from "../../backup.ts";
import { type SnapshotOptions, TestBackups, type Write } from "../../testing/backups.ts";
import { checkBackup } from "../index.ts";
import type { CheckOptions } from "../prepare.ts";

export const NOW = Date.parse("2030-01-10T00:00:00Z");

export interface Checked extends CheckReport {
  /** undefined for a rule that does not apply */
  readonly rules: Readonly<Record<string, Finding | undefined>>;
}

type Options = CheckOptions & BackupOptions & SnapshotOptions;

/** An object in JSON, which can have any shape. @param path "pods/default/web" */
export function stored(path: string, kind: string, fields: Record<string, unknown> = {}, apiVersion = "v1"): Write {
  const metadata = { name: path.split("/").at(-1), ...(fields["metadata"] as object) };
  return [`/registry/${path}`, JSON.stringify({ apiVersion, kind, ...fields, metadata })];
}

export function node(nodeInfo: object, metadata: object = {}): Write {
  return stored("minions/n1", "Node", { metadata, status: { nodeInfo } });
}

export class TestChecks extends TestBackups {
  async check(path: string | Promise<string>, options: Options = {}): Promise<Checked> {
    const report = await checkBackup(await this.open(path, options), { now: NOW, ...options });
    return { ...report, rules: Object.fromEntries(report.findings.map((finding) => [finding.rule, finding])) };
  }

  /** A snapshot of a Kubernetes cluster with these writes. */
  cluster(writes: readonly Write[] = [], options: SnapshotOptions = {}): Promise<string> {
    const namespaces = ["default", "kube-system"].map((name) => stored(`namespaces/${name}`, "Namespace"));
    return this.snapshot([...namespaces, ...writes], options);
  }

  checkCluster(writes: readonly Write[] = [], options: Options = {}): Promise<Checked> {
    return this.check(this.cluster(writes, options), options);
  }
}

/** The record that K3s writes for a token's password. */
export function bootstrapRecord(password: string, files: object = {}, hash: "sha1" | "sha256" = "sha1"): Write {
  const [salt, nonce] = [randomBytes(8).toString("hex"), randomBytes(12)];
  const cipher = createCipheriv("aes-256-gcm", pbkdf2Sync(password, salt, 4096, 32, hash), nonce);
  const sealed = Buffer.concat([nonce, cipher.update(JSON.stringify(files)), cipher.final(), cipher.getAuthTag()]);
  return [
    `/bootstrap/${createHash("sha256").update(password).digest("hex").slice(0, 12)}`,
    `${hash === "sha256" ? "sha256:" : ""}${salt}:${sealed.toString("base64")}`,
  ];
}
