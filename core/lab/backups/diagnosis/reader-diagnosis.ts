/** The diagnosis and the salvage inside a reader process. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { salvage } from "../../../recovery/salvage/index.ts";
import type { Task } from "../../../recovery/etcd-files/index.ts";
import { SALVAGED_NAMES } from "../../../contract/diagnosis/commands.ts";
import type { Handlers } from "../../../contract/handlers.ts";
import { diagnose } from "../../../recovery/diagnosis/index.ts";
import type { JobCommands } from "../reader-protocol.ts";

/** All keys of a large cluster would not fit in a reply. */
const DOUBTFUL_KEYS_MAX = 200;

export const jobHandlers: Handlers<JobCommands, [task: Task]> = {
  diagnose: ({ inputs, directory, platform }, task) =>
    diagnose(inputs, { ...task, platform: platform ?? undefined, temporaryDirectory: directory }),
  salvage: async ({ inputs, directory }, task) => {
    const output = { path: join(directory, SALVAGED_NAMES.snapshot), name: SALVAGED_NAMES.snapshot };
    const report = await salvage(inputs, output, { ...task, temporaryDirectory: directory });
    await writeFile(join(directory, SALVAGED_NAMES.report), `${JSON.stringify(report, null, 2)}\n`, { mode: 0o600 });
    const { doubtfulKeys } = report;
    return {
      report: { ...report, doubtfulKeys: doubtfulKeys.slice(0, DOUBTFUL_KEYS_MAX) },
      doubtfulKeys: doubtfulKeys.length,
    };
  },
};
