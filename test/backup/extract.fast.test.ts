/** `quorum-lab backup extract` on the backups of a real cluster. */
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { FIXTURES, TestBackups } from "../../core/recovery/backup/testing/backups.ts";
import type { ExtractReport } from "../../core/contract/backups/report.ts";
import { quorumLab } from "../shell/quorum-lab.ts";

const files = new TestBackups();
afterAll(() => files.close());
const plain = files.fixture("plain");
const extract = (...args: string[]) => quorumLab(["backup", "extract", ...args]);
const withoutComments = (yaml: string): string => yaml.replace(/^#.*\n/gm, "");
const kindsOf = (yaml: string): string[] => yaml.match(/(?<=^kind: ).*/gm) ?? [];

it("prints a deleted namespace in dependency order, with exact values and without generated fields", async () => {
  const { code, stdout, stderr } = await extract(plain, "-n", "legacy");
  expect(code).toBe(0);
  expect(kindsOf(stdout).join(" ")).toBe(
    "Namespace NetworkPolicy ServiceAccount Secret ConfigMap ConfigMap " +
      "Role RoleBinding PersistentVolumeClaim Service Deployment StatefulSet CronJob HorizontalPodAutoscaler " +
      "Ingress PodDisruptionBudget Database",
  );
  expect(stdout.match(/(?<=^#create-if-missing )\w+/gm)).toEqual(["customresourcedefinitions", "persistentvolumes"]);
  for (const text of [
    '"apiextensions.k8s.io/v1"',
    "kubectl patch pv pv-legacy",
    'mode: "on"',
    'zip: "01234"',
    "bytes: 9007199254740993",
  ])
    expect(stdout).toContain(text);
  expect(withoutComments(stdout)).not.toMatch(
    /^status:|uid:|resourceVersion|managedFields|Timestamp|clusterIP|last-applied|bind-comp/m,
  );
  expect(stderr).toMatch(/^Exported 19 objects.*\nLeft out 24 objects/);
  for (const text of ["began at revision 2881", "values of Secrets", "only if the cluster lacks them"])
    expect(stderr).toContain(text);
  expect(stderr).not.toContain(Buffer.from("made-up-legacy").toString("base64"));
});

it("mentions a namespace's deleted object, and finds it by name", async () => {
  expect((await extract(plain, "-n", "shop", "cm")).stderr).toContain("deleted earlier (configmaps/feature-flags)");
  expect(withoutComments((await extract(plain, "-n", "shop", "cm/feature-flags")).stdout)).toBe(
    "apiVersion: v1\ndata:\n  checkout: v2\nkind: ConfigMap\nmetadata:\n  name: feature-flags\n  namespace: shop\n",
  );
});

it("exports a cluster-scoped object with its definition, and an earlier revision", async () => {
  const { stdout } = await extract(plain, "tenant", "acme");
  expect(kindsOf(stdout)).toEqual(["Tenant"]);
  expect(stdout).toContain("\n#create-if-missing customresourcedefinitions.apiextensions.k8s.io/tenants.");
  expect(stdout).toContain('"on": "yes"');
  const settings = [files.fixture("later"), "-n", "payments", "cm", "settings"];
  expect((await extract(...settings)).stdout).toContain('mode: "off"');
  expect((await extract(...settings, "--revision", "2977")).stdout).toContain('mode: "on"');
});

it("keeps Helm's release Secrets, and exits with 1 if it cannot decrypt them", async () => {
  const monitoring = [files.fixture("encrypted"), "-n", "monitoring"];
  const locked = await extract(...monitoring);
  expect(locked.code).toBe(1);
  expect(locked.stderr).toContain('secrets/sh.helm.release.v1.dash.v3: encrypted with the aescbc key "key1"');
  expect(kindsOf(locked.stdout)).toContain("Deployment");
  const unlocked = await extract(...monitoring, "--encryption-config", join(FIXTURES, "encryption.yaml"));
  expect([unlocked.code, kindsOf(unlocked.stdout).filter((kind) => kind === "Secret").length]).toEqual([0, 4]);
  const without = await extract(...monitoring, "--no-secrets", "--json");
  const report: ExtractReport = JSON.parse(without.stdout);
  expect([without.code, without.stderr, kindsOf(report.yaml).includes("Secret")]).toEqual([0, "", false]);
  expect(report.leftOut.filter(({ reason }) => reason === "Secrets are excluded")).toHaveLength(4);
});

it.each([
  [[], 2, "needs -n NAMESPACE or a TYPE"],
  [["-n", "shop", "cm/a", "b"], 2, "all must have it"],
  [["-n", "shop", "cm", "a", "-l", "b"], 2, "a NAME cannot be combined with a selector"],
  [["-A", "-l", ""], 2, "--selector is empty"],
  [["cm", "--helm-release", "dash"], 2, "cannot be combined with a TYPE"],
  [["--helm-release", "typo"], 1, "The backup has dash in monitoring"],
  [["cm"], 1, "configmaps are namespaced"],
  [["-n", "typo"], 1, 'cannot find the namespace "typo"'],
  [["-n", "shop", "typo"], 1, 'no resource type "typo"'],
  [["-n", "shop", "cm", "typo"], 1, 'cannot find configmaps "typo"'],
  [["-n", "shop", "--revision", "99999"], 1, "later than this backup"],
])("%j exits with %i", async (args, code, message) => {
  expect(await extract(plain, ...args)).toMatchObject({ code, stdout: "", stderr: expect.stringContaining(message) });
});
