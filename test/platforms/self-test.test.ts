/** `quorum-lab info --check` passes on macOS and Windows, and leaves the user's directories as they were. */
import { readdirSync } from "node:fs";
import { describe, expect, it, onTestFinished } from "vitest";
import type { SelfTestReport } from "../../core/contract/self-test/report.ts";
import { Laptop, skipReason, systems } from "./systems.ts";

describe.skipIf(skipReason !== "").each(systems)("the self-test on $name", ({ platform }) => {
  it("passes, and leaves nothing behind", { timeout: 900_000 }, async () => {
    const laptop = new Laptop(platform);
    onTestFinished(() => laptop.remove());
    const out = await laptop.run("quorum-lab", "info", "--check", "--json");
    const report = JSON.parse(out) as SelfTestReport;
    expect(report).toMatchObject({ result: "passed", platform: { os: platform } });
    expect(report.checks.filter(({ status }) => status !== "passed").map(({ id }) => id)).toEqual(["keyboard"]);
    expect(out).not.toContain("Zoë");
    // Every command keeps its code cache.
    const files = readdirSync(laptop.home, { recursive: true, encoding: "utf8" });
    expect(files.filter((path) => /self-test|labs$/.test(path))).toEqual([]);
  });
});
