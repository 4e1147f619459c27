/** The files beside the data that a salvage has not read, and how to use them. */
import type { FixStep } from "../../../contract/diagnosis/report.ts";
import { layoutOf, type MemberFiles } from "../../etcd-files/index.ts";
import type { Member } from "../members.ts";
import { argument } from "./lists.ts";

const COMMANDS_MAX = 5;

const isSegment = (path: string): boolean => /\.wal[._~-][^/]*$/.test(path);

/** @param members what was read from `files`, which includes the newest `.snap.db` file */
export function unusedFiles(files: readonly MemberFiles[], members: readonly Member[]): string[] {
  const read = new Set(members.flatMap(({ databases }) => databases.map(({ path }) => path)));
  const paths = files.flatMap((one) => {
    const names = [...one.snapshots].flatMap(([name, path]) => (read.has(path) ? `/${name}` : []));
    return one.unused.filter((path) => !names.some((name) => path.endsWith(name)));
  });
  return [...new Set(paths)];
}

export function unusedSteps(unused: readonly string[], files: readonly MemberFiles[], output: string): FixStep[] {
  const isArchived = (path: string): boolean =>
    files.some((one) => layoutOf(one).archived && one.unused.includes(path));
  const steps = unused
    .filter((path) => !isSegment(path) && !isArchived(path))
    .slice(0, COMMANDS_MAX)
    .map((path, at) => ({
      text: `See what ${path} has. If it has data that you need, use that result, or salvage again with it as another input.`,
      command: `quorum-lab salvage ${argument(path)} -o ${argument(output.replace(/(\.db)?$/, `-other${at + 1}.db`))}`,
    }));
  if (unused.some(isArchived))
    steps.push({ text: "To use the unread files in an archive, unpack it and salvage the directory.", command: "" });
  if (unused.some(isSegment))
    steps.push({
      text: "To use an unread WAL file, copy the data directory. In the copy, shorten the file's name to end in .wal, and remove the .wal files that etcd has written since it was set aside. Then salvage the copy.",
      command: "",
    });
  return steps;
}
