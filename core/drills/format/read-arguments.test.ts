/** Tests the schemas of a check's arguments, and the wording of their problems. */
import * as v from "valibot";
import { expect, it } from "vitest";
import { checkKinds } from "../checks/all-kinds.ts";
import { boolean, byteSize, duration, number, pattern, text, words } from "../checks/fields.ts";
import type { KindEntry } from "../checks/kind.ts";
import { readArguments } from "./read-arguments.ts";

const SCOPE = { hosts: ["m1", "m2"], zones: ["a", "b"], marks: new Set(["start"]), hasWorkload: false };
const everyField: KindEntry<object> = {
  name: "all",
  args: (references) =>
    v.partial(v.object({ ...references, text, number, boolean, words, pattern, duration, byteSize })),
};

function read(given: unknown, kind = everyField): { args: object | undefined; problems: string[] } {
  const problems: string[] = [];
  return { args: readArguments(kind, given, SCOPE, (problem) => problems.push(problem)), problems };
}

it.each([
  ["text", 3.6, "3.6"],
  ["number", 0.7, 0.7],
  ["number", "2380", 2380],
  ["words", ["a", 1], ["a", "1"]],
  ["pattern", "^a$", /^a$/m],
  ["duration", "500ms", { ms: 500, text: "500ms" }],
  ["duration", "30d", { ms: 2_592_000_000, text: "30d" }],
  ["byteSize", "20MB", { bytes: 20e6, text: "20MB" }],
  ["byteSize", "1.5 KiB", { bytes: 1536, text: "1.5 KiB" }],
  ["byteSize", 4096, { bytes: 4096, text: "4096" }],
  ["hosts", "all", "all"],
  ["hostOrHosts", "m2", ["m2"]],
  ["hostOrHosts", "all", "all"],
  ["revision", 7, "7"],
  ["revision", "@start", "@start"],
])("reads the %s %j", (name, value, expected) => {
  expect(read({ [name]: value })).toEqual({ args: { [name]: expected }, problems: [] });
});

it.each([
  ["text", null, "must be a string"],
  ["number", "many", "must be a number"],
  ["number", true, "must be a number"],
  ["boolean", "yes", "must be true or false"],
  ["words", [], "must be a list"],
  ["words", "a", "must be a list"],
  ["pattern", ["a"], "must be a regular expression"],
  ["pattern", "(", "is not a valid regular expression: Invalid regular expression: /(/m: Unterminated group"],
  ["duration", 5, "must be a duration such as 500ms, 5s, 2m or 30d"],
  ["byteSize", "x", "must be a size such as 20MB"],
  ["host", "m3", "must be one of m1, m2"],
  ["hosts", "m1", "must be all or a list of m1, m2"],
  ["hosts", [], "must be all or a list of m1, m2"],
  ["hostOrHosts", "m3", "must be one of m1, m2"],
  ["zone", "c", "must be one of a, b"],
  ["mark", "end", "refers to the mark end, which setup.sh does not set; add: drill mark end"],
  ["revision", "@end", "refers to the mark end, which setup.sh does not set; add: drill mark end"],
  ["revision", "start", "must be a revision or @MARK"],
  ["workloadText", "3.6.14", "requires a workload, but writes is 0"],
])("refuses the %s %j", (name, value, problem) => {
  expect(read({ [name]: value })).toEqual({ args: undefined, problems: [`all: ${name} ${problem}`] });
});

it.each([
  ["alarm", ["any"], ["alarm takes a map of none"]],
  ["alarm", { none: "any", constructor: 1 }, ["alarm has no argument constructor; it takes none"]],
  ["never", { acts: ["fire"] }, [expect.stringMatching(/^never: acts has fire, which is not one of force-new/)]],
  [
    "stopped",
    { host: "m1", programs: "etcd" },
    [
      "stopped has no argument host; it takes hosts, programs",
      "stopped requires the argument hosts",
      "stopped: programs must be a list",
    ],
  ],
])("reports every problem of %s: %j", (name, given, problems) => {
  expect(read(given, checkKinds.get(name))).toEqual({ args: undefined, problems });
});
