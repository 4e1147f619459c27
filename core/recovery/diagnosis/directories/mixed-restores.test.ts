/** Members that were restored from different snapshots have one log, but different data. Then a database is damaged. */
import { cpSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import type { DiagnosisReport } from "../../../contract/diagnosis/report.ts";
import { logOf, overwrite, put, type Request } from "../../salvage/testing/directories.ts";
import { Workspace } from "../../salvage/testing/workspace.ts";
import { diagnose } from "../diagnose.ts";
import { concludeRisks, UNAFFECTED } from "../risk.ts";
import { diagnosisText } from "../text.ts";

const workspace = new Workspace();
afterAll(() => workspace.close());

const PAGE_BYTES = 4096;
const puts = (prefix: string, count: number): Request[] =>
  Array.from({ length: count }, (_, at) => put(`${prefix}${at}`, `value of ${prefix}${at};`.padEnd(300, "x")));
const databaseOf = (directory: string): string => join(directory, "member/snap/db");
const diagnosePaths = (paths: readonly string[]): Promise<DiagnosisReport> => diagnose(paths.map((path) => ({ path })));

/** @param keys of each member's snapshot @param later the writes after the restore */
function restored(keys: readonly number[], later = 8): Promise<string[]> {
  const log = logOf(puts("later", later), 3);
  return Promise.all(
    keys.map((count, at) =>
      workspace.directory({
        ...{ commits: [log], segments: [log], member: at + 1, restored: true },
        restoredFrom: { entries: logOf(puts("old", count)).slice(1), bump: 0 },
      }),
    ),
  );
}

function zeroLeaf(directory: string): void {
  overwrite(databaseOf(directory), "value of old5;", (bytes, at) => {
    let page = Math.floor(at / PAGE_BYTES);
    while (bytes.readBigUInt64LE(page * PAGE_BYTES) !== BigInt(page)) page--;
    bytes.fill(0, page * PAGE_BYTES, (page + 1) * PAGE_BYTES);
  });
}

function zeroMetaPages(directory: string): void {
  writeFileSync(databaseOf(directory), readFileSync(databaseOf(directory)).fill(0, 0, 2 * PAGE_BYTES));
}

test("a database that was set aside leaves the risk unknown", async () => {
  const paths = await restored([20, 20, 40]);
  renameSync(databaseOf(paths[2]!), `${databaseOf(paths[2]!)}.bak`);
  expect((await diagnosePaths(paths)).causes).toMatchObject([
    { dataAtRisk: "unknown", risk: expect.stringContaining("member/snap/db.bak") },
  ]);
});

describe("a database with a zeroed page", () => {
  test.each([8, 0])("still shows that its data differs, after %i later writes", async (later) => {
    const paths = await restored([20, 20, 40], later);
    zeroLeaf(paths[2]!);
    const report = await diagnosePaths(paths);
    expect(report.comparison?.agree).toBe("no");
    expect(report.causes[0]).toMatchObject({ id: "data-inconsistent", members: ["3"], dataAtRisk: "yes" });
    expect(diagnosisText(report).replace(/\s+/g, " ")).not.toMatch(/directories of all members|every member's data/);
  });

  test("does not differ because of the damage", async () => {
    const paths = await restored([40, 40, 40]);
    zeroLeaf(paths[2]!);
    expect(await diagnosePaths(paths)).toMatchObject({
      causes: [{ id: "database-corrupt", dataAtRisk: "no" }],
      comparison: { agree: "not-checked" },
    });
  });
});

describe("a database without its meta pages", () => {
  test("is not salvaged together with another history", async () => {
    const paths = await restored([20, 20, 40]);
    zeroMetaPages(paths[2]!);
    await expect(workspace.salvage(...paths)).rejects.toThrow(/different histories.*Salvage them separately/);
    expect((await workspace.salvage(paths[2]!)).keys).toBe(48);
  });

  test("is salvaged together with its own history", async () => {
    const paths = await restored([40, 40, 40]);
    zeroMetaPages(paths[2]!);
    expect(await workspace.salvage(...paths)).toMatchObject({ complete: true, keys: 48 });
  });
});

test("a directory that was copied over another member's is named", async () => {
  const paths = await restored([20, 20, 20]);
  cpSync(paths[0]!, paths[1]!, { recursive: true });
  const { comparison, notes } = await diagnosePaths(paths);
  expect(comparison?.details.join()).toContain(`${paths[0]!} and ${paths[1]!} have the same member ID, 1,`);
  expect(notes.join()).toContain("Several directories belong to 1, and none to 2.");
});

test.each([true, false])("a risk asks for data directories only if some are missing (all given: %s)", (areAllGiven) => {
  const cause = { id: "a", summary: "", members: ["m1"], evidence: [], avoid: [], fix: [], drill: "", ...UNAFFECTED };
  const [{ risk } = cause] = concludeRisks([cause], { names: [], areAllGiven });
  expect(risk.includes("add every member's data directory")).toBe(!areAllGiven);
});
