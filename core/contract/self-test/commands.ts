/** The commands of the self-test. */
import { type CommandTable, noReply, replyOf, servedBy } from "../command-entry.ts";
import { noArguments } from "../fields.ts";
import type { SelfTestReport } from "./report.ts";

const SELF_TEST = servedBy("self-test");

export const selfTestCommands = {
  /** Starts the self-test, unless it is running. */
  "selfTest.start": { ...SELF_TEST, args: noArguments, reply: replyOf<SelfTestReport>() },
  /** The running or the last self-test; null if none was started. */
  "selfTest.read": { ...SELF_TEST, args: noArguments, reply: replyOf<SelfTestReport | null>() },
  /** The result becomes "canceled" once the test's labs are deleted. */
  "selfTest.cancel": { ...SELF_TEST, args: noArguments, reply: noReply },
} satisfies CommandTable;
