/** node tools/run-ts.mjs test/diagnosis/store-observations.ts DIR: stores the files that the stage real-diagnose has kept. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { realObservations, storeObservations } from "./real-observations.ts";

const LINES_KEPT = 40;
const ROUTINE = /"level":"info"|level=info|: I\d{4} (?!.*(?:Failed|not ready))| F I\d{4} /;

/** Logs are most of a file. The mounts name the directories of the computer that ran the hosts. */
function shortened(section: string): string {
  const [title = "", ...lines] = section.trimEnd().split("\n");
  if (title === "@ mounts") return `${title}\n|0\n`;
  if (!/^@ (?:log|journal) /.test(title)) return section;
  return `${[title, ...lines.filter((line) => !ROUTINE.test(line)).slice(-LINES_KEPT)].join("\n")}\n`;
}

const directory = process.argv.at(-1)!;
const added = readdirSync(directory).map((file) => {
  const sections = readFileSync(join(directory, file), "utf8").split(/^(?=@ )/m);
  return [file.replace(/\.txt$/, ""), sections.map(shortened).join("")] as const;
});
storeObservations({ ...realObservations(), ...Object.fromEntries(added) });
