/** `quorum-lab backup history`. */
import { listHistory } from "../../recovery/history/index.ts";
import type { BackupCommand } from "./command.ts";
import { openWithFilter } from "./history-filter.ts";
import { printHistory, printHistoryJson } from "./history-text.ts";

export const history: BackupCommand = {
  async run(call) {
    const { backup, filter, path, olderSnapshot } = await openWithFilter(call);
    const report = await listHistory(backup, { ...filter, routine: call.flag("all") }, call.task);
    const { targets = [], keyPrefixes = [] } = filter;
    const namesObject =
      targets.some(({ name }) => name !== undefined) ||
      keyPrefixes.some((key) => backup.database.records.at(key) !== undefined);
    const withDiffs = call.flag("diff") || namesObject;
    if (call.json) await printHistoryJson(call, backup, report, withDiffs);
    else await printHistory(call, backup, report, { path, olderSnapshot, filter, withDiffs, namesObject });
    return 0;
  },
};
