/** The self-test, as every installed form must pass it. */
import { expect } from "vitest";
import type { SelfTestReport } from "../../core/contract/self-test/report.ts";

export const SELF_TEST = ["info", "--check", "--json"];

/** @param output of the command; if it fails, its report is in the error's `stdout` */
export async function expectPassed(output: Promise<string>): Promise<SelfTestReport> {
  const text = await output.catch((error: Error & { readonly stdout?: string }) => {
    throw new Error(`${error.message}\n${error.stdout ?? ""}`, { cause: error });
  });
  const report = JSON.parse(text) as SelfTestReport;
  expect(report.checks.filter(({ status }) => status !== "passed").map(({ id }) => id)).toEqual(["keyboard"]);
  expect(report.result).toBe("passed");
  return report;
}
