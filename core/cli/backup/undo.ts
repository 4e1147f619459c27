/** `quorum-lab backup undo`. */
import { plural } from "../../base/text/numbers.ts";
import { plainJson } from "../../base/text/plain-json.ts";
import { defaultScript } from "../../recovery/backup/index.ts";
import { undoChanges, type UndoSelection } from "../../recovery/history/index.ts";
import { UsageError } from "../syntax/usage-error.ts";
import type { BackupCall, BackupCommand } from "./command.ts";
import { openWithFilter } from "./history-filter.ts";
import { checkScriptFile, saveScript, setEarlierScriptAside } from "./undo-file.ts";
import { printPlan } from "./undo-text.ts";

export const undo: BackupCommand = {
  async run(call) {
    const changes = changesOf(call);
    const file = call.text("output");
    if (file !== undefined) checkScriptFile(file);
    const { backup, filter } = await openWithFilter(call);
    const options = { ...call.task, file, force: call.list("force"), deleteCreated: call.flag("delete-created") };
    const { plan, script } = await undoChanges(backup, { ...filter, ...changes }, options);
    if (plan.script !== null) saveScript(plan.script.file, script);
    else setEarlierScriptAside(file ?? defaultScript(plan.changes[0]!.revision));
    if (call.json) await call.print(`${plainJson(plan)}\n`);
    else await printPlan(call, plan);
    if (plan.unreadable === 0) return 0;
    call.note(
      `error: the plan lacks ${plural(plan.unreadable, "object")} that could not be decrypted or decoded, or whose value is unknown`,
    );
    return 1;
  },
};

/** @throws UsageError */
function changesOf(call: BackupCall): UndoSelection {
  const parsed = call.list("change").map((text) => {
    const match = /^([1-9]\d{0,14})(?:(?:\.\.|-)([1-9]\d{0,14}))?$/.exec(text);
    if (match === null)
      throw new UsageError(
        "--change takes a revision that backup history lists, or a range such as 260..270. For times, use --since and --until",
      );
    return { first: Number(match[1]), last: match[2] === undefined ? undefined : Number(match[2]) };
  });
  const [range, ...more] = parsed.filter(({ last }) => last !== undefined);
  const hasPeriod = call.flag("since") || call.flag("until");
  if (more.length > 0 || (range !== undefined && hasPeriod))
    throw new UsageError("undo takes only one range or period");
  if (call.flag("until") && !call.flag("since")) throw new UsageError("--until needs --since");
  if (parsed.length === 0 && !hasPeriod)
    throw new UsageError("undo needs --change REVISION or --since; backup history lists the revisions");
  if (range !== undefined && range.first > range.last!)
    throw new UsageError("the range of --change ends before it begins");
  const revisions = parsed.flatMap(({ first, last }) => (last === undefined ? first : []));
  return { revisions, ...(range && { after: range.first - 1, until: range.last }) };
}
