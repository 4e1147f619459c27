/** Validates the arguments of the rehearsal commands. */
import {
  CONFIG_FILE_BYTES_MAX,
  CONFIG_FILES_MAX,
  type RehearsalCommands,
  type RehearsalSettings,
} from "./rehearsal/commands.ts";
import { DISTRIBUTIONS, SCENARIOS } from "./rehearsal/state.ts";
import { anyText, base64, id, list, oneOf, record, text } from "./validators.ts";

type Args<K extends keyof RehearsalCommands> = RehearsalCommands[K]["args"];

const onBackup = record<{ id: string }>({ id });
const scenario = oneOf(...SCENARIOS);
const configFile = record<RehearsalSettings["configFiles"][number]>({
  // It becomes the name of a file.
  name: text(/^(?!\.\.?$)[^/\\:\p{Cc}]{1,200}$/u, "a file name"),
  content: base64(4 * Math.ceil(CONFIG_FILE_BYTES_MAX / 3), true),
});
const overrides = list(anyText(4096), 200);
const settings = record<RehearsalSettings>({
  distribution: oneOf("", ...DISTRIBUTIONS),
  namespace: anyText(253),
  etcdDirectory: anyText(4096),
  configFiles: list(configFile, CONFIG_FILES_MAX),
  overrides: (value, name) => (value === undefined ? undefined : overrides(value, name)),
});

export const rehearsalChecks: { readonly [K in keyof RehearsalCommands]: (args: unknown) => Args<K> } = {
  "rehearsal.plan": record<Args<"rehearsal.plan">>({ id, settings }),
  "rehearsal.now": onBackup,
  "rehearsal.run": record<Args<"rehearsal.run">>({ id, scenarios: list(scenario, SCENARIOS.length) }),
  "rehearsal.cancel": onBackup,
  "rehearsal.start": record<Args<"rehearsal.start">>({ id, scenario }),
  "rehearsal.runbook": onBackup,
};
