/** `quorum-lab backup get`. */
import { ReadProblems } from "../../recovery/backup/index.ts";
import { UsageError } from "../syntax/usage-error.ts";
import type { BackupCommand } from "./command.ts";
import { getKeys } from "./get-keys.ts";
import { getObjects } from "./get-objects.ts";
import { getOptions } from "./get-options.ts";
import { openAtMoment } from "./moment.ts";

export const get: BackupCommand = {
  async run(call) {
    const [file = "", ...args] = call.input.operands;
    const given = getOptions(call);
    const { backup, revision } = await openAtMoment(call, file, {
      withWal: true,
      withHistory: call.flag("deleted"),
      withCompacted: call.flag("deleted"),
    });
    const options = { ...given, scope: { ...given.scope, revision } };
    const problems = new ReadProblems();
    const byKey = args[0]!.startsWith("/") || backup.summary.prefixes.length === 0;
    if (byKey && given.template !== undefined)
      throw new UsageError("-o jsonpath needs one object: give a TYPE and a NAME");
    if (byKey) await getKeys(call, backup, args, options, problems);
    const complete = byKey ? problems.unreadable === 0 : await getObjects(call, backup, args, options, problems);
    for (const sentence of problems.sentences()) call.note(`warning: ${sentence}`);
    return complete ? 0 : 1;
  },
};
