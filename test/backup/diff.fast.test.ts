/** `quorum-lab backup diff` on the backups of a real cluster. */
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { FIXTURES, TestBackups } from "../../core/recovery/backup/testing/backups.ts";
import { quorumLab } from "../shell/quorum-lab.ts";

const files = new TestBackups();
afterAll(() => files.close());
const [plain, later, encrypted] = [files.fixture("plain"), files.fixture("later"), files.fixture("encrypted")];
const diff = (...args: string[]) => quorumLab(["backup", "diff", ...args]);

it("says first what a restore would lose, then lists the objects and their diffs", async () => {
  const { code, stdout } = await diff(plain, later);
  expect([code, stdout.split("\n")[0]]).toEqual([
    0,
    `Restoring ${plain} would lose 3 added objects, revert 4 changed objects and bring back 1 removed object.`,
  ]);
  expect(stdout).toMatch(/^added +shop +secrets\/api-key\nremoved +payments +configmaps\/feature-flags$/m);
  expect(stdout).toMatch(/^events +3 +0 +0$/m);
  expect(stdout).toContain('-  mode: "on"\n+  mode: "off"\n');
  expect(stdout).not.toMatch(/managedFields|resourceVersion/);
});

it("limits the report to a namespace, and to the list", async () => {
  const { stdout } = await diff(plain, later, "-n", "payments", "--summary");
  expect(stdout).toContain("revert 1 changed object and bring back 1 removed object in the namespace payments.");
  expect(stdout).not.toMatch(/shop|@@/);
});

it("prints each change with its diff as JSON, and no value of a Secret", async () => {
  const { stdout } = await diff(plain, later, "--json");
  const { changes, added } = JSON.parse(stdout);
  expect([added, changes.length]).toEqual([3, 8]);
  expect(changes).toContainEqual(
    expect.objectContaining({ name: "api-key", diff: expect.stringContaining("+  key: '***'") }),
  );
  expect(stdout).not.toContain(Buffer.from("made-up").toString("base64"));
  expect(JSON.parse((await diff(plain, plain, "--json")).stdout).changes).toEqual([]);
});

it("does not count encryption as a change, and admits what it cannot compare without the key", async () => {
  const unlocked = await diff(later, encrypted, "--encryption-config", join(FIXTURES, "encryption.yaml"));
  expect(unlocked.stdout).not.toContain("secrets/");
  const { code, stdout } = await diff(later, encrypted);
  expect(code).toBe(0);
  expect(stdout.split("\n")[0]).toContain("8 objects could not be compared");
  expect(stdout).toMatch(/^unknown +shop +secrets\/api-key$/m);
  expect(stdout).toContain("the cluster's encryption configuration is needed");
});

it("compares plain keys, and prints no control character", async () => {
  const snapshot = (value: string) => files.snapshot([["/a\x1b[2J", `${value}\r\n\u202e`]]);
  const { stdout } = await diff(await snapshot("one"), await snapshot("two"));
  expect(stdout).toContain("would revert 1 changed key.");
  expect(stdout).toContain("-one\\r\n+two\\r\n");
  expect(stdout).not.toMatch(/[^\P{C}\n]/u);
});

it("exits with 2 for wrong usage", async () => {
  expect(await diff(plain)).toMatchObject({ code: 2, stderr: expect.stringContaining("diff takes two files") });
});
