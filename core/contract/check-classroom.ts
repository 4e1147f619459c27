/** Validates the arguments of the classroom commands. */
import {
  CLASS_PART_BYTES,
  type ClassCommands,
  MATERIAL_NAME,
  OVERVIEW_FORMATS,
  RESULTS_BYTES_MAX,
} from "./classroom/state.ts";
import { anyText, bad, type Check, integer, oneOf, record, text } from "./validators.ts";

const none = record<Record<string, never>>({});
const upload = integer(0, Number.MAX_SAFE_INTEGER);
const name = anyText(1024);

/** The usual pattern for base64 has a group, and needs stack space for each repetition. */
const bytes =
  (max: number): Check<string> =>
  (value, field) => {
    const data = anyText(Math.ceil(max / 3) * 4)(value, field);
    return /[^A-Za-z0-9+/=]/.test(data) ? bad(`${field}: expected base64`) : data;
  };

type Args<K extends keyof ClassCommands> = ClassCommands[K]["args"];

export const classChecks: { readonly [K in keyof ClassCommands]: (args: unknown) => Args<K> } = {
  "class.learner": none,
  "class.export": record<Args<"class.export">>({ learner: name }),
  "class.list": none,
  "class.upload": record<Args<"class.upload">>({ upload, data: bytes(CLASS_PART_BYTES) }),
  "class.add": record<Args<"class.add">>({ upload }),
  "class.remove": record<Args<"class.remove">>({ name: text(MATERIAL_NAME, "a class name") }),
  "class.collect": record<Args<"class.collect">>({ file: name, data: bytes(RESULTS_BYTES_MAX) }),
  "class.clear": none,
  "class.summary": none,
  "class.overview": record<Args<"class.overview">>({ format: oneOf(...OVERVIEW_FORMATS) }),
};
