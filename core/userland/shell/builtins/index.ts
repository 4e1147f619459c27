/** All shell builtins, by name. */
import type { Builtin } from "./builtin.ts";
import { completion } from "./completion.ts";
import { declarations } from "./declarations.ts";
import { flow } from "./flow.ts";
import { directories } from "./directories.ts";
import { input } from "./input.ts";
import { jobControl } from "./jobs.ts";
import { output } from "./output.ts";
import { settings } from "./settings.ts";
import { tests } from "./test.ts";

const names = new Set<string>();

export const builtins: ReadonlyMap<string, Builtin> = new Map(
  Object.entries({
    ...completion,
    ...declarations,
    ...flow(names),
    ...directories,
    ...input,
    ...jobControl,
    ...output,
    ...settings,
    ...tests,
  }),
);
for (const name of builtins.keys()) names.add(name);

/** Builtins whose `name=value` arguments are assignments: they are not split, and may be arrays. */
export const declaring: ReadonlySet<string> = new Set(["declare", "typeset", "local", "export", "readonly"]);
