/** The command of the Watchers view. */
import * as v from "valibot";
import { matching } from "../../base/schema/fields.ts";
import { CHANGES_LAB, type CommandTable, noReply } from "../command-entry.ts";

export const watchingCommands = {
  "lease.revoke": {
    ...CHANGES_LAB,
    args: v.object({ lease: matching(/^[0-9a-f]{1,16}$/, "a lease ID in hex") }),
    reply: noReply,
  },
} satisfies CommandTable;
