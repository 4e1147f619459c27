/** The front matter of incident.md. */
import * as v from "valibot";
import { integer, listUpTo, textUpTo } from "../../../base/schema/fields.ts";
import { type Infer, validate } from "../../../base/schema/validate.ts";
import { CHAIN } from "../../../contract/diagnosis/chain.ts";
import { ALERTS } from "./alerts.ts";
import { HOST_ROLES, LAYOUTS } from "./incident.ts";

const text = v.pipe(textUpTo(4096), v.nonEmpty("some text"));
const fields = <T extends v.ObjectEntries>(entries: T) =>
  v.strictObject(entries, `a map with only the fields ${Object.keys(entries).join(", ")}`);

const common = {
  version: v.pipe(integer(1, 1_000), v.value(1, "1; a later version needs a newer release of Quorum Lab")),
  title: v.pipe(textUpTo(256), v.nonEmpty("some text")),
  component: v.picklist(CHAIN),
  layouts: v.pipe(listUpTo(v.picklist(LAYOUTS), LAYOUTS.length), v.nonEmpty("at least one layout")),
  host: v.picklist(HOST_ROLES),
  vars: v.optional(v.unknown()),
};

const distractionSchema = fields({ ...common, harmless: v.literal(true) });

const incidentSchema = fields({
  ...common,
  partial: v.optional(v.boolean(), false),
  alert: v.lazy((given) =>
    typeof given === "string" ? v.picklist(Object.keys(ALERTS)) : fields({ name: text, text, fires: text }),
  ),
  clue: fields({
    on: v.optional(v.picklist(["host", "other"]), "host"),
    commands: v.pipe(listUpTo(text, 10), v.nonEmpty("at least one command")),
    text,
  }),
  resolved: v.optional(text),
  "not-compared": v.optional(text),
});

export type IncidentHead = Infer<typeof incidentSchema> | Infer<typeof distractionSchema>;

/** @throws SchemaError */
export function readIncidentHead(values: Readonly<Record<string, unknown>>): IncidentHead {
  return "harmless" in values ? validate(distractionSchema, values) : validate(incidentSchema, values);
}
