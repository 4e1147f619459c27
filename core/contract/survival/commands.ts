/** The command of the Survival tab. */
import * as v from "valibot";
import { type CommandTable, READS_LAB, replyOf } from "../command-entry.ts";
import type { SurvivalReport } from "./state.ts";

export const survivalCommands = {
  /**
   * Reads the running lab. With `probe`, it also sends a write that changes nothing and two reads to etcd. Refused
   * while a drill hides its faults, because a correct table would name them.
   */
  "survival.read": {
    ...READS_LAB,
    inDrill: "refused",
    args: v.object({ probe: v.boolean() }),
    reply: replyOf<SurvivalReport>(),
  },
} satisfies CommandTable;
