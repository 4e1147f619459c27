/** The outcomes of a check. */
import type { SelfTestOutcome } from "../contract/self-test/report.ts";

export const passed = (detail: string): SelfTestOutcome => ({ status: "passed", detail });
export const failed = (detail: string, remedy: string): SelfTestOutcome => ({ status: "failed", detail, remedy });
export const notChecked = (detail: string): SelfTestOutcome => ({ status: "not checked", detail });
