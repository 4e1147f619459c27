/** Validates the arguments of the classroom commands. */
import type { ClassCommands } from "./classroom.ts";
import { anyText, bad, type Check, list, oneOf, record } from "./validators.ts";

const RECORDS_MAX = 200;
/** Total for all learners' records. A frame has its own limit. */
const RECORDS_CHARS_MAX = 3_500_000;

const records: Check<readonly string[]> = (value, field) => {
  const given = list(anyText(RECORDS_CHARS_MAX), RECORDS_MAX)(value, field);
  return given.reduce((sum, one) => sum + one.length, 0) <= RECORDS_CHARS_MAX
    ? given
    : bad(`${field}: longer than ${RECORDS_CHARS_MAX} characters in total`);
};

type Args<K extends keyof ClassCommands> = ClassCommands[K]["args"];

export const classChecks: { readonly [K in keyof ClassCommands]: (args: unknown) => Args<K> } = {
  "class.overview": record<Args<"class.overview">>({ format: oneOf("markdown", "csv", "json"), records }),
};
