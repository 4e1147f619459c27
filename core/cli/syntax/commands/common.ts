/** Options and operands that several commands share. */
import { PLATFORMS } from "../../../contract/diagnosis/platforms.ts";
import type { Completion, Operands, OptionDefinition } from "../definition.ts";

export const file = (help: string): OptionDefinition => ({ help, value: "FILE", complete: "files" });
export const directory = (help: string): OptionDefinition => ({ help, value: "DIR", complete: "directories" });

export const json: OptionDefinition = { help: "print JSON" };
export const labs = directory("use this directory as the library of labs");
export const drills = directory("use the drills in this directory instead of the built-in ones");
export const lessons = directory("add the lessons in this directory to the built-in ones");

export const platform: OptionDefinition = {
  value: "NAME",
  choices: PLATFORMS,
  help: "print the commands of this platform, instead of the detected one",
};

/** For `check` and `backup check`. */
export const FINDING_OPTIONS = {
  platform,
  "fail-on": {
    value: "LEVEL",
    complete: ["error", "warning"],
    help: "error (the default), or warning to also exit with 1 if there are warnings",
  },
  ignore: {
    value: "RULE,...",
    multiple: true,
    help: "still list the findings of these rules, but do not exit with 1 because of them",
  },
} as const;

export function one(expected: string, complete?: Completion): Operands {
  return { min: 1, max: 1, expected, complete: [complete] };
}
