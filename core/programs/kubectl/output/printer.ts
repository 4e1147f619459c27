/** `-o`: prints the object that a command created or changed. The default is a line such as `pod/web created`. */
import { goJson } from "../../../kubernetes/schema/go-text.ts";
import { flag } from "../command.ts";
import { type Mapping, objectName } from "../connection/discovery.ts";
import { klogLine } from "../connection/klog.ts";
import { KubectlError } from "../failures.ts";
import { isPlainObject, type Json, mapsAt, nameOf, sorted } from "../objects/json.ts";
import type { Session } from "../session.ts";
import { GoTemplate } from "./go-template.ts";
import { JsonPath } from "./jsonpath.ts";
import { kyamlText } from "./kyaml.ts";
import { yamlText } from "../../../kubernetes/schema/yaml-text.ts";

export const MANAGED_FIELDS_FLAG = flag.bool("show-managed-fields", "include managedFields in the output");
export const OUTPUT_FLAGS = [
  flag.string(
    "output",
    "json, yaml, kyaml, name, jsonpath=, jsonpath-as-json=, jsonpath-file=, go-template=, go-template-file=",
    { shorthand: "o" },
  ),
  flag.string("template", "template for -o go-template and -o jsonpath"),
  MANAGED_FIELDS_FLAG,
  flag.bool("allow-missing-template-keys", "ignore fields and keys that a template names but the object lacks", {
    default: "true",
  }),
];

const FORMATS = [
  "go-template",
  "go-template-file",
  "json",
  "jsonpath",
  "jsonpath-as-json",
  "jsonpath-file",
  "kyaml",
  "name",
  "template",
  "templatefile",
  "yaml",
];
/** The additional formats of `get`. */
export const GET_FORMATS = ["custom-columns", "custom-columns-file", "wide"];

export type ObjectPrinter = (object: Json, mapping?: Mapping) => string;

function withoutManagedFields(object: Json): Json {
  const metadata = object["metadata"];
  const plain: Json =
    isPlainObject(metadata) && metadata["managedFields"] !== undefined
      ? {
          ...object,
          metadata: Object.fromEntries(Object.entries(metadata).filter(([name]) => name !== "managedFields")),
        }
      : object;
  return Array.isArray(plain["items"]) && String(plain["kind"]).endsWith("List")
    ? { ...plain, items: mapsAt(plain, "items").map(withoutManagedFields) }
    : plain;
}

/** The parts of `-o`: "jsonpath={.x}" is a format and its template. */
export function formatOf(session: Session): { readonly format: string; readonly template: string } {
  const output = session.flags.string("output");
  const given = session.flags.has("template") ? session.flags.string("template") : "";
  if (output === "" && given !== "") return { format: "go-template", template: given };
  const match = /^([\w-]+)=(.*)$/s.exec(output);
  return match === null ? { format: output, template: given } : { format: match[1]!, template: match[2]! };
}

export function unknownFormat(format: string, allowed: readonly string[]): KubectlError {
  return new KubectlError(
    `unable to match a printer suitable for the output format ${JSON.stringify(format)}, allowed formats are: ${allowed.toSorted().join(",")}`,
  );
}

/** The printer that `-o` selects, if any. @throws KubectlError */
export function printerOf(session: Session, more: readonly string[] = []): ObjectPrinter | undefined {
  const { format, template } = formatOf(session);
  if (format === "") return undefined;
  const clean = (object: Json): Json =>
    session.flags.bool("show-managed-fields") ? object : withoutManagedFields(object);
  const needed = (): string => {
    if (template === "") throw new KubectlError("template format specified but no template given");
    return template;
  };
  const file = (): string => session.read(needed(), `error reading --template ${template}, `).toString();
  switch (format) {
    case "json":
      return (object) => `${goJson(sorted(clean(object)), "    ")}\n`;
    case "yaml": {
      let printed = 0;
      return (object) => `${printed++ > 0 ? "---\n" : ""}${yamlText(clean(object))}`;
    }
    case "kyaml":
      return (object) => kyamlText(clean(object));
    case "name":
      return (object, mapping) => {
        const items = Array.isArray(object["items"]) ? mapsAt(object, "items") : [object];
        return items
          .map((one) => `${mapping === undefined ? plainName(one) : objectName(mapping, nameOf(one))}\n`)
          .join("");
      };
    case "jsonpath":
    case "jsonpath-file": {
      const path = new JsonPath(
        format === "jsonpath" ? needed() : file(),
        session.flags.bool("allow-missing-template-keys"),
      );
      return (object) => path.text(clean(object));
    }
    case "jsonpath-as-json": {
      const path = new JsonPath(needed());
      return (object) => `${goJson(sorted(path.results(clean(object))), "    ")}\n`;
    }
    case "go-template":
    case "template":
    case "go-template-file":
    case "templatefile": {
      const made = new GoTemplate(format.endsWith("file") ? file() : needed());
      return (object) => made.text(clean(object));
    }
    default:
      throw unknownFormat(format, [...FORMATS, ...more]);
  }
}

/** A name such as "deployment.apps/web", from the object's own apiVersion and kind. */
function plainName(object: Json): string {
  const [group, version] = String(object["apiVersion"] ?? "").split("/");
  const kind = String(object["kind"] ?? "").toLowerCase();
  return `${version === undefined ? kind : `${kind}.${group!}`}/${nameOf(object)}`;
}

export type DryRun = "none" | "client" | "server";

export const DRY_RUN_FLAG = flag.string(
  "dry-run",
  "none, client (do not send the request) or server (do not persist it)",
  {
    default: "none",
  },
);

export function dryRunOf(session: Session): DryRun {
  if (!session.flags.has("dry-run")) return "none";
  const value = session.flags.string("dry-run");
  if (value === "none" || value === "client" || value === "server") return value;
  if (value === "unchanged") {
    session.warn(klogLine("W", "helpers.go:702", "--dry-run is deprecated and can be replaced with --dry-run=client."));
    // so that the warning is printed only once
    session.flags.set("dry-run", "client");
    return "client";
  }
  throw new KubectlError(`Invalid dry-run value (${value}). Must be "none", "server", or "client".`);
}

export const dryRunSuffix = (session: Session): string =>
  ({ none: "", client: " (dry run)", server: " (server dry run)" })[dryRunOf(session)];

/**
 * Prints the result for an object: `pod/web created (dry run)`, or the object in the `-o` format. @param reportDry
 * whether to mention a dry run
 */
export function resultPrinter(
  session: Session,
  more: readonly string[] = [],
  reportDry = true,
): (mapping: Mapping, object: Json, done: string) => void {
  const printer = session.flags.has("output") ? printerOf(session, more) : undefined;
  const suffix = reportDry ? dryRunSuffix(session) : "";
  // a binding is not stored, so the server responds with a Status
  const named = (mapping: Mapping, object: Json): string =>
    object["kind"] === "Status" ? "status/<unknown>" : objectName(mapping, nameOf(object));
  return (mapping, object, done) =>
    session.print(printer === undefined ? `${named(mapping, object)} ${done}${suffix}\n` : printer(object, mapping));
}
