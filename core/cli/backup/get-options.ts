/** The options of `quorum-lab backup get`. */
import type { Scope } from "../../recovery/backup/index.ts";
import { UsageError } from "../syntax/usage-error.ts";
import type { BackupCall } from "./command.ts";

const FORMATS = ["yaml", "json", "name", "wide"] as const;

export interface GetOptions {
  readonly format: (typeof FORMATS)[number] | "table";
  readonly scope: Scope;
  readonly labels: string;
  readonly fields: string;
  readonly headers: boolean;
}

/** As in kubectl, `-o=yaml` is `-o yaml`. Node's parser keeps the equals sign of a short option. */
export const shortOption = (call: BackupCall, name: string): string | undefined => call.text(name)?.replace(/^=/, "");

/** @throws UsageError */
export function getOptions(call: BackupCall): GetOptions {
  const output = shortOption(call, "output") ?? (call.json ? "json" : undefined);
  const format = output === undefined ? "table" : FORMATS.find((one) => one === output);
  if (format === undefined)
    throw new UsageError(`-o takes ${FORMATS.join(", ")}. For other formats, use kubectl with quorum-lab backup serve`);
  if (call.json && format !== "json") throw new UsageError(`--json cannot be combined with -o ${format}`);
  return {
    format,
    scope: {
      namespace: call.flag("all-namespaces") ? undefined : shortOption(call, "namespace") || "default",
      revision: call.count("revision"),
      deleted: call.flag("deleted"),
    },
    labels: shortOption(call, "selector") ?? "",
    fields: call.text("field-selector") ?? "",
    headers: !call.flag("no-headers"),
  };
}
