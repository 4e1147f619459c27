import { mkdtempSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { afterAll, describe, expect, it } from "vitest";
import { stored, TestChecks } from "../check/testing/checks.ts";
import { bootstrapWith, configOf, configText, encrypted, provider, secret } from "../check/testing/keys.ts";
import { readRehearsalSource } from "../../cluster-profile/rehearsal-source/index.ts";
import type { Write } from "../testing/backups.ts";
import { type Files, tar, zip } from "../testing/containers.ts";

const checks = new TestChecks();
afterAll(() => checks.close());
const CONFIG = configOf("aescbc", 1);

it("a token's keys reach a rehearsal, and a wrong token is reported", async () => {
  const backup = await checks.open(checks.cluster([bootstrapWith("right", CONFIG), encrypted(secret("a"))]));
  backup.setToken("wrong");
  expect(await backup.warnings()).toEqual([expect.stringContaining("The token does not decrypt")]);
  await expect(readRehearsalSource(backup)).rejects.toThrow("The token is not the one");
  backup.setToken("right\n");
  expect([await backup.warnings(), (await readRehearsalSource(backup)).encryptionConfig]).toEqual([[], CONFIG]);
});

describe("OpenShift", () => {
  const [SNAPSHOT, RESOURCES] = ["snapshot_2026-01-01_000000.db", "static_kuberesources_2026-01-01_000000.tar.gz"];
  const under = (prefix: string, [key, value]: Write): Write => [String(key).replace("/registry", prefix), value];
  const keyFile = (revision: number): string =>
    `static-pod-resources/kube-apiserver-pod-${revision}/secrets/encryption-config/encryption-config`;

  /** The Route's key has the same name as kube-apiserver's. @param fill of the key in the Secrets, if there are any */
  async function backupFiles(fill?: number): Promise<Files> {
    const data = {
      "encryption-config": btoa(configText(["routes.route.openshift.io", provider("aescbc", fill ?? 0)])),
    };
    const secrets = (fill === undefined ? [] : ["apiserver", "oauth-apiserver"]).map((server) =>
      stored(`secrets/openshift-config-managed/encryption-config-openshift-${server}`, "Secret", { data }),
    );
    const snapshot = await checks.snapshot([
      under("/kubernetes.io", stored("namespaces/kube-system", "Namespace")),
      ...[secret("a"), ...secrets].map((one) => encrypted(under("/kubernetes.io", one))),
      encrypted(
        under("/openshift.io", stored("routes/default/web", "Route", {}, "route.openshift.io/v1")),
        "aescbc",
        2,
      ),
    ]);
    const resources = await tar({ [keyFile(10)]: CONFIG, [keyFile(9)]: configOf("aescbc", 9) });
    return { [SNAPSHOT]: readFileSync(snapshot), [RESOURCES]: gzipSync(resources) };
  }

  function directoryOf(files: Files): string {
    const directory = mkdtempSync(join(checks.directory, "openshift-"));
    for (const [name, content] of Object.entries(files)) writeFileSync(join(directory, name), content);
    return directory;
  }

  it("both files are a complete backup: as a directory, side by side, or in an archive", async () => {
    const files = await backupFiles(2);
    for (const path of [directoryOf(files), join(directoryOf(files), SNAPSHOT), checks.file(zip(files))]) {
      const { verdict, rules } = await checks.check(path);
      expect([verdict, rules["encryption-keys"]?.status]).toEqual([
        "Will restore with etcd 3.6. Nothing else is needed.",
        "passed",
      ]);
      const { objects } = await checks.open(path);
      expect(objects.read(objects.list("routes")[0]!.record).object?.kind).toBe("Route");
    }
  });

  it.each([
    [2, "passed"],
    [3, "error"],
    [undefined, "not-checked"],
  ])("with kube-apiserver's configuration given, the Route key %s gives %s", async (fill, status) => {
    const { rules, verdict } = await checks.check(directoryOf(await backupFiles(fill)), { encryptionConfig: CONFIG });
    expect(rules["encryption-keys"]?.status).toBe(status);
    expect(verdict.endsWith("Not all of its encryption keys were checked.")).toBe(status === "not-checked");
  });

  it("warns if the archive is of another backup, or is cut off", async () => {
    const { [RESOURCES]: resources, ...rest } = await backupFiles(2);
    const other = await checks.check(directoryOf({ ...rest, [RESOURCES.replace("2026", "2025")]: resources! }));
    expect([other.rules["restore"]?.status, other.rules["encryption-keys"]?.status]).toEqual([
      "warning",
      "not-checked",
    ]);
    const cut = await checks.check(directoryOf({ ...rest, [RESOURCES]: Buffer.from(resources!).subarray(0, -30) }));
    expect(cut.verdict).toContain("static_kuberesources archive is damaged");
  });
});
