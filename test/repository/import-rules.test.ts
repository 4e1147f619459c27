/** Verifies the import rules: one deliberate violation of each, in a copy of the directory tree, must be reported. */
import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { afterAll, beforeAll, describe, expect, test } from "vitest";

const project = fileURLToPath(new URL("../../", import.meta.url));

/** importing file, imported file or package, words the report must contain */
const violations = [
  ["core/etcd/raft/a.ts", "core/etcd/wal/b.ts", "core/etcd/raft imports only the modules listed for it"],
  ["core/etcd/bbolt/a.ts", "core/etcd/mvcc/b.ts", "core/etcd/bbolt imports only the modules listed for it"],
  ["core/base/proto/a.ts", "core/etcd/server/b.ts", "core/base/proto imports only the modules listed for it"],
  ["core/etcd/mvcc/a.ts", "core/etcd/rpc/b.ts", "core/etcd/mvcc imports only the modules listed for it"],
  ["core/etcd/server/a.ts", "core/programs/etcd/b.ts", "core/etcd/server imports only the modules listed for it"],
  ["core/etcd/client/a.ts", "core/etcd/rpc/b2.ts", "core/etcd/client imports only the modules listed for it"],
  [
    "core/etcd/grpc-proxy/a.ts",
    "core/programs/etcd/b3.ts",
    "core/etcd/grpc-proxy imports only the modules listed for it",
  ],
  ["core/etcd/rpc/a2.ts", "core/etcd/grpc-proxy/b.ts", "core/etcd/rpc imports only the modules listed for it"],
  ["core/userland/a.ts", "core/lab/b.ts", "core/userland imports only the modules listed for it"],
  [
    "core/programs/etcdctl/a.ts",
    "core/etcd/backend/b.ts",
    "core/programs/etcdctl imports only the modules listed for it",
  ],
  ["core/contract/a.ts", "core/lab/b3.ts", "core/contract imports only the modules listed for it"],
  ["core/lab/c.ts", "core/drills/b.ts", "core/lab imports only the modules listed for it"],
  ["core/drills/a.ts", "core/etcd/server/b5.ts", "core/drills imports only the modules listed for it"],
  ["core/drills/checks/a.ts", "core/drills/run/b.ts", "do not import the code that runs a drill"],
  ["core/api/a.ts", "core/etcd/server/b6.ts", "core/api imports only the modules listed for it"],
  [
    "core/recovery/findings/a.ts",
    "core/recovery/backup/b.ts",
    "core/recovery/findings imports only the modules listed for it",
  ],
  ["core/recovery/live/a.ts", "core/recovery/backup/b.ts", "core/recovery/live imports only the modules listed for it"],
  ["core/recovery/backup/a.ts", "core/hosts/b.ts", "core/recovery/backup imports only the modules listed for it"],
  ["core/recovery/backup/c.ts", "core/userland/c.ts", "the recovery tools do not reach the lab"],
  ["core/kubernetes/server/c.ts", "core/hosts/c.ts", "the recovery tools do not reach the lab"],
  ["core/recovery/runbook/a.ts", "core/lab/b.ts", "the recovery tools do not reach the lab"],
  ["core/recovery/runbook/c.ts", "core/userland/c.ts", "the recovery tools do not reach the lab"],
  ["core/recovery/live/c.ts", "core/drills/b.ts", "the recovery tools do not reach the lab"],
  ["core/recovery/procedures/a.ts", "core/rehearsal/index.ts", "the recovery tools do not reach the lab"],
  ["core/recovery/new-tool/a.ts", "core/hosts/b.ts", "the recovery tools do not reach the lab"],
  ["core/lab/d.ts", "core/rehearsal/index.ts", "core/lab imports only the modules listed for it"],
  ["core/cli/c.ts", "core/rehearsal/lab/b.ts", "core/rehearsal is imported only through its index.ts"],
  [
    "core/recovery/backup/d.ts",
    "core/recovery/history/index.ts",
    "core/recovery/backup imports only the modules listed for it",
  ],
  [
    "core/recovery/configuration/a.ts",
    "core/recovery/backup/index.ts",
    "core/recovery/configuration imports only the modules listed for it",
  ],
  [
    "core/cli/a.ts",
    "core/recovery/backup/check/index.ts",
    "core/recovery/backup is imported only through its index.ts",
  ],
  [
    "core/recovery/history/a.ts",
    "core/recovery/salvage/b.ts",
    "core/recovery/salvage is imported only through its index.ts",
  ],
  ["electron/a.ts", "core/recovery/live/b.ts", "core/recovery/live is imported only through its index.ts"],
  ["core/somewhere/a.ts", "core/base/proto/b.ts", "every directory of core has a rule"],
  ["renderer/a.ts", "core/lab/b4.ts", "renderer imports only the contract"],
  ["renderer/b.ts", "renderer/testing/b.ts", "the UI and the desktop app import no test code"],
  ["core/lab/a.ts", "electron/b.ts", "core imports neither electron nor svelte"],
  ["core/etcd/rpc/a.ts", "@grpc/grpc-js", "grpc-js and etcd3 are for tests"],
] as const;

/** importing file, imported file */
const permitted = [
  ["core/rehearsal/above-the-lab.ts", "core/lab/b.ts"],
  ["core/rehearsal/above-the-tools.ts", "core/recovery/runbook/index.ts"],
  ["core/cli/through-entry-point.ts", "core/recovery/backup/index.ts"],
  ["core/recovery/backup/own-file.ts", "core/recovery/backup/check/index.ts"],
  ["core/cli/part.test.ts", "core/recovery/backup/check/index.ts"],
  ["core/lab/testing/helper.ts", "core/recovery/backup/testing/b.ts"],
] as const;

describe("import directions", () => {
  let directory: string;
  let report: string;

  beforeAll(() => {
    directory = mkdtempSync(join(tmpdir(), "fences-"));
    symlinkSync(join(project, "node_modules"), join(directory, "node_modules"));
    writeFileSync(
      join(directory, "tsconfig.json"),
      JSON.stringify({
        compilerOptions: {
          module: "esnext",
          moduleResolution: "bundler",
          allowImportingTsExtensions: true,
          noEmit: true,
        },
      }),
    );
    const write = (path: string, text: string): void => {
      mkdirSync(dirname(join(directory, path)), { recursive: true });
      writeFileSync(join(directory, path), text);
    };
    for (const [from, to] of [...violations, ...permitted]) {
      const isFile = to.endsWith(".ts");
      const depth = from.split("/").length - 1;
      write(
        from,
        `import { thing } from "${isFile ? `${"../".repeat(depth)}${to}` : to}";\nexport const used = thing;\n`,
      );
      if (isFile) write(to, "export const thing = 1;\n");
    }
    write("test/one.ts", 'import { two } from "./two.ts";\nexport const one = (): number => two();\n');
    write("test/two.ts", 'import { one } from "./one.ts";\nexport const two = (): number => one();\n');
    for (const [from, to] of [
      ["checks", "format"],
      ["format", "checks"],
    ])
      write(
        `core/drills/${from}/types.ts`,
        `import type { T as Other } from "../${to}/types.ts";\nexport type T = Other[];\n`,
      );
    const program = join(project, "node_modules/dependency-cruiser/bin/dependency-cruiser.mjs");
    try {
      report = execFileSync(
        process.execPath,
        [program, "--config", join(project, ".dependency-cruiser.cjs"), "core", "renderer", "electron", "test"],
        {
          cwd: directory,
          encoding: "utf8",
        },
      );
    } catch (error) {
      // Its exit code is the number of violations.
      report = String((error as { stdout: unknown }).stdout);
    }
  });
  afterAll(() => rmSync(directory, { recursive: true, force: true }));

  for (const [from, to, rule] of violations) {
    test(`${from} may not import ${to}`, () => {
      const line = report.split("\n").find((one) => one.includes(rule) && one.includes(from));
      expect(line, report).toBeDefined();
    });
  }
  for (const [from, to] of permitted) {
    test(`${from} may import ${to}`, () => {
      expect(report).not.toContain(from);
    });
  }
  test("a cycle of types through the checks of drills is reported", () => {
    expect(report).toContain("not even through types: core/drills/checks/types.ts");
  });
  test("cycles are reported", () => {
    expect(report).toMatch(/no cycles: test\/(one|two)\.ts/);
  });
});
