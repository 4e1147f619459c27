/** Writes the directories that a test describes, salvages them, and reads the snapshot. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Lease } from "../../../base/proto/gen/leasepb.ts";
import type { SalvageReport } from "../../../contract/diagnosis/report.ts";
import { PageFile } from "../../etcd-files/database/page-file.ts";
import { recordsOf } from "../database/slices.ts";
import { readTree } from "../database/tree.ts";
import { salvage } from "../salvage.ts";
import { AuthState } from "../replay/buckets/auth-state.ts";
import { salvageText } from "../text.ts";
import { type DirectoryPlan, writeDirectory } from "./directories.ts";

export interface Salvaged extends SalvageReport {
  readonly text: string;
  readonly values: Record<string, string>;
  readonly auth: AuthState;
  /** by lease ID */
  readonly ttls: Record<string, number>;
}

export class Workspace {
  private readonly root = mkdtempSync(join(tmpdir(), "salvage-"));

  async directory(plan: DirectoryPlan): Promise<string> {
    const path = mkdtempSync(join(this.root, "member"));
    await writeDirectory(path, plan);
    return path;
  }

  salvage(...inputs: (string | DirectoryPlan)[]): Promise<Salvaged> {
    return this.salvageAt(undefined, ...inputs);
  }

  async salvageAt(revision: number | undefined, ...inputs: (string | DirectoryPlan)[]): Promise<Salvaged> {
    const paths: { path: string }[] = [];
    for (const one of inputs) paths.push({ path: typeof one === "string" ? one : await this.directory(one) });
    const report = await salvage(paths, { path: join(mkdtempSync(join(this.root, "output")), "out.db") }, { revision });
    const file = new PageFile(report.file);
    try {
      const { slices, buckets } = (await readTree(file, file.meta!.root, {}))!;
      const values = new Map<string, string>();
      for (const [{ pair, deleted }] of recordsOf(slices))
        if (deleted) values.delete(pair.key.toString());
        else values.set(pair.key.toString(), pair.value.toString());
      const leases = [...buckets.entries.get("lease")!.values()].map((value) => Lease.decode(value));
      const ttls = Object.fromEntries(leases.map(({ ID, TTL }) => [String(ID), TTL]));
      const auth = new AuthState(buckets.entries);
      return { ...report, text: salvageText(report), values: Object.fromEntries(values), auth, ttls };
    } finally {
      file.close();
    }
  }

  close(): void {
    rmSync(this.root, { recursive: true });
  }
}
