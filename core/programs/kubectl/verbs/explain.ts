/** `kubectl explain`: field documentation from the server's OpenAPI v3 document (kubectl pkg/explain/v2). */
import { flag, type KubectlCommand } from "../command.ts";
import { apiVersionOf } from "../connection/discovery.ts";
import { KubectlError } from "../failures.ts";
import { at, isPlainObject, type Json, listAt, mapAt, mapsAt, textAt } from "../objects/json.ts";

const WIDTH = 76;
const DEPTH_MAX = 13;

type Schemas = Json;

/** Resolves a property's schema through `$ref`, `allOf`, and the elements of lists and maps. */
function target(schemas: Schemas, property: Json): Json {
  const reference = textAt(property, "$ref") || textAt(mapsAt(property, "allOf")[0], "$ref");
  if (reference !== "") {
    const found = schemas[reference.split("/").at(-1)!];
    return isPlainObject(found) ? found : {};
  }
  const inner = isPlainObject(property["items"])
    ? property["items"]
    : isPlainObject(property["additionalProperties"])
      ? property["additionalProperties"]
      : undefined;
  return inner === undefined ? property : target(schemas, inner);
}

/** "[]Container", "map[string]string", "integer". */
function typeOf(schemas: Schemas, property: Json): string {
  const reference = textAt(property, "$ref") || textAt(mapsAt(property, "allOf")[0], "$ref");
  if (reference !== "") {
    const found = target(schemas, property);
    const plain = textAt(found, "type");
    return plain === "" || plain === "object" || isPlainObject(found["properties"])
      ? reference.split(".").at(-1)!
      : plain;
  }
  if (property["type"] === "array")
    return `[]${isPlainObject(property["items"]) ? typeOf(schemas, property["items"]) : "Object"}`;
  if (isPlainObject(property["additionalProperties"]))
    return `map[string]${typeOf(schemas, property["additionalProperties"])}`;
  if (property["type"] === "object") return "Object";
  return textAt(property, "type") || (property["x-kubernetes-int-or-string"] === true ? "IntOrString" : "Object");
}

function wrapped(text: string, indent: number): string {
  const lines: string[] = [];
  for (const paragraph of text.split("\n")) {
    let line = "";
    for (const word of paragraph.split(" ")) {
      if (line !== "" && line.length + 1 + word.length > WIDTH) {
        lines.push(line);
        line = word;
      } else line = line === "" ? word : `${line} ${word}`;
    }
    lines.push(line);
  }
  return lines.map((line) => `${" ".repeat(indent)}${line}\n`).join("");
}

function fieldLine(schemas: Schemas, name: string, property: Json, parent: Json, indent: number): string {
  return `${" ".repeat(indent)}${name}\t<${typeOf(schemas, property)}>${listAt(parent, "required").includes(name) ? " -required-" : ""}\n`;
}

function allFields(schemas: Schemas, schema: Json, indent: number, seen: readonly Json[], depth: number): string {
  const properties = mapAt(schema, "properties");
  return Object.keys(properties)
    .sort()
    .map((name) => {
      const property = properties[name] as Json;
      const inner = target(schemas, property);
      const below =
        seen.includes(inner) || seen.length >= depth
          ? ""
          : allFields(schemas, inner, indent + 2, [...seen, inner], depth);
      return fieldLine(schemas, name, property, schema, indent) + below;
    })
    .join("");
}

export const explain: KubectlCommand = {
  name: "explain",
  use: "TYPE [--recursive=FALSE|TRUE] [--api-version=api-version-group]",
  short: "Show the documentation of a resource and its fields",
  examples: ["kubectl explain pods", "kubectl explain deployment.spec.replicas"],
  flags: [
    flag.bool("recursive", "also list nested fields", { shorthand: "R" }),
    flag.int("max-depth", 0, "how many levels --recursive lists; 0 means all"),
    flag.string("api-version", "the API group and version to explain"),
    flag.string("output", "plaintext", { shorthand: "o", default: "plaintext" }),
  ],
  run: async (session) => {
    const [word] = session.args;
    if (word === undefined)
      throw new KubectlError(
        'You must specify the type of resource to explain. Use "kubectl api-resources" for a complete list of supported resources.',
      );
    if (session.args.length > 1) throw new KubectlError("We accept only this format: explain RESOURCE");
    const depth = session.flags.int("max-depth");
    if (depth > 0 && !session.flags.bool("recursive")) throw new KubectlError("--max-depth requires --recursive");
    if (depth < 0) throw new KubectlError("--max-depth must be non-negative");
    const [type = "", ...fields] = word.split(".");
    const wanted = session.flags.string("api-version");
    const named = await session.discovery.lookUp(type);
    const mapping =
      wanted === ""
        ? named
        : (await session.discovery.all()).find((one) => apiVersionOf(one) === wanted && one.plural === named?.plural);
    if (mapping === undefined)
      throw new KubectlError(`the server doesn't have a resource type ${JSON.stringify(type)}`, 1, true);
    const document = await session.client.get(
      `/openapi/v3/${mapping.group === "" ? "api" : "apis"}/${apiVersionOf(mapping)}`,
    );
    const schemas = at(document, "components.schemas");
    if (!isPlainObject(schemas))
      throw new KubectlError(`couldn't find resource for "${apiVersionOf(mapping)}, Kind=${mapping.kind}"`);
    let schema = Object.values(schemas).find(
      (one): one is Json =>
        isPlainObject(one) &&
        mapsAt(one, "x-kubernetes-group-version-kind").some(
          (gvk) => gvk["kind"] === mapping.kind && gvk["group"] === mapping.group && gvk["version"] === mapping.version,
        ),
    );
    if (schema === undefined)
      throw new KubectlError(`couldn't find resource for "${apiVersionOf(mapping)}, Kind=${mapping.kind}"`);
    let text = `${mapping.group === "" ? "" : `GROUP:      ${mapping.group}\n`}KIND:       ${mapping.kind}\nVERSION:    ${mapping.version}\n\n`;
    let field: Json | undefined;
    for (const name of fields) {
      const next: unknown = mapAt(schema, "properties")[name];
      if (!isPlainObject(next)) {
        session.print(text);
        throw new KubectlError(`field ${JSON.stringify(name)} does not exist`);
      }
      field = next;
      schema = target(schemas, next);
    }
    if (field !== undefined) text += `FIELD: ${fields.at(-1)!} <${typeOf(schemas, field)}>\n\n\n`;
    const own = field === undefined ? "" : textAt(field, "description");
    const general = field === schema ? "" : textAt(schema, "description");
    const descriptions = [own, general].filter((one) => one !== "");
    text += `DESCRIPTION:\n${descriptions.length === 0 ? "    <empty>\n" : descriptions.map((one) => wrapped(one, 4)).join("")}    \n`;
    const properties = mapAt(schema, "properties");
    const names = Object.keys(properties).sort();
    if (names.length > 0) {
      text += "FIELDS:\n";
      text += session.flags.bool("recursive")
        ? allFields(schemas, schema, 2, [schema], Math.min(depth || DEPTH_MAX, DEPTH_MAX))
        : names
            .map(
              (name) =>
                fieldLine(schemas, name, properties[name] as Json, schema!, 2) +
                wrapped(
                  textAt(properties[name], "description") ||
                    textAt(target(schemas, properties[name] as Json), "description") ||
                    "<no description>",
                  4,
                ) +
                "\n",
            )
            .join("");
    }
    session.print(`${text}\n`);
    return undefined;
  },
};
