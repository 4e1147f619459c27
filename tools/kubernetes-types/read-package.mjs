/**
 * Reads one API package: numbers and types from generated.proto, JSON names and options from the Go struct tags, and
 * resources from the genclient tags.
 *
 * @typedef {{ no: number, name: string, type: string, pointer: boolean, always: boolean, inline: boolean }} Field
 * @typedef {{ namespaced: boolean, removed: number | undefined }} Kind
 * @typedef {{ apiVersion: string, messages: Map<string, Field[]>, kinds: Map<string, Kind> }} Package
 */

const SCALARS = new Set(["string", "bool", "int32", "int64", "double", "bytes"]);

/** Types with their own JSON form, and their names in core/kubernetes/schema/table/define.ts. */
const SPECIALS = {
  "api/resource.Quantity": "Quantity",
  "util/intstr.IntOrString": "IntOrString",
  "pkg/runtime.RawExtension": "Raw",
  "meta/v1.Time": "Time",
  "meta/v1.MicroTime": "MicroTime",
  "meta/v1.FieldsV1": "FieldsV1",
  ...Object.fromEntries(
    ["apiextensions/v1", "apiextensions/v1beta1"].flatMap((name) => [
      [`${name}.JSON`, "JSON"],
      [`${name}.JSONSchemaPropsOrArray`, "SchemaOrArray"],
      [`${name}.JSONSchemaPropsOrBool`, "SchemaOrBool"],
      [`${name}.JSONSchemaPropsOrStringArray`, "SchemaOrStrings"],
    ]),
  ),
};

/** @param {string} type without `[]` and `map[]` */
export const isPrimitive = (type) => SCALARS.has(type) || Object.values(SPECIALS).includes(type);

/** meta/v1 types with their own JSON form. No object has them; if one ever does, the generator fails. */
const UNSUPPORTED = new Set(["Duration", "GroupVersion"]);

/** @param {string} source @returns {Map<string, { label: string, type: string, name: string, no: number }[]>} */
function protoMessages(source) {
  const field = /^\s*(optional|repeated|map<string,) ([\w.]+)>? (\w+) = (\d+)/gm;
  return new Map(
    [...source.matchAll(/^message (\w+) \{$([^]*?)^\}/gm)].map(([, message, body]) => [
      message,
      [...body.matchAll(field)].map(([, label, type, name, no]) => ({ label, type, name, no: Number(no) })),
    ]),
  );
}

/** @param {string} source @returns {Map<string, { pointer: boolean, json: string[], no: number }[]>} */
function goStructs(source) {
  const fieldsOf = (body) =>
    [...body.matchAll(/^\t(?!\/\/)([^`\n]+)`([^`\n]*)`/gm)].map(([, declaration, tags]) => ({
      pointer: /^(\w+\s+)?\*/.test(declaration),
      json: (/json:"([^"]*)"/.exec(tags)?.[1] ?? "").split(","),
      no: Number(/protobuf:"\w+,(\d+)/.exec(tags)?.[1]),
    }));
  const structs = source.matchAll(/^type (\w+) struct ?\{(?:\}|([^]*?)^\})/gm);
  return new Map([...structs].map(([, name, body = ""]) => [name, fieldsOf(body)]));
}

/** The kinds that can be listed; the others, such as TokenReview, are never stored. @param {string} source */
function storedKinds(source) {
  const kinds = new Map();
  for (const [, tags, kind] of source.matchAll(/^\/\/ \+genclient$([^]*?)^type (\w+) struct/gm)) {
    if (/\+genclient:(noVerbs|onlyVerbs=create$)/m.test(tags)) continue;
    const removed = new RegExp(`\\*${kind}\\) APILifecycleRemoved\\(.*\\s+return 1, (\\d+)`).exec(source)?.[1];
    kinds.set(kind, { namespaced: !tags.includes("+genclient:nonNamespaced"), removed: removed && Number(removed) });
  }
  return kinds;
}

/**
 * @param {string} name such as "apps/v1" @param {string} proto @param {string} go all of its Go source
 * @returns {Package}
 */
export function readPackage(name, proto, go) {
  const declared = protoMessages(proto);
  const structs = goStructs(go);
  /** A message that is not a struct in Go: `type ExtraValue []string`, `type MatchCondition v1.MatchCondition`. */
  const definedType = (type) => {
    const [, slice, alias, other] = new RegExp(`^type ${type} (?:(\\[\\])|(\\w+)\\.(\\w+))`, "m").exec(go) ?? [];
    // A slice is a message of one repeated field.
    if (slice !== undefined) return `[]${typeOf(declared.get(type)[0].type)}`;
    const imported = new RegExp(`\\b${alias} "k8s.io/api/(.+)"`).exec(go)?.[1];
    if (imported === undefined) throw new Error(`cannot find the Go type of ${name}.${type}`);
    return `${imported}.${other}`;
  };
  const typeOf = (type) => {
    if (SCALARS.has(type)) return type;
    if (declared.has(type) && !structs.has(type)) return definedType(type);
    const full = type.includes(".") ? type.replace(/^.*\.(\w+)\.(\w+\.\w+)$/, "$1/$2") : `${name}.${type}`;
    return SPECIALS[full] ?? full;
  };
  const messages = new Map();
  for (const [message, wire] of declared) {
    const struct = structs.get(message);
    // Lists are never stored.
    const isList = message.endsWith("List") && wire[0]?.type.endsWith("ListMeta");
    if (struct === undefined || isList || `${name}.${message}` in SPECIALS || UNSUPPORTED.has(message)) continue;
    const fields = wire.map(({ label, type: element, name: protoName, no }) => {
      const tagged = struct.find((one) => one.no === no) ?? struct.find(({ json }) => json[0] === protoName);
      if (tagged === undefined) throw new Error(`${name}.${message}.${protoName} has no struct tag`);
      const { pointer, json } = tagged;
      const [jsonName, ...options] = json;
      const of = typeOf(element);
      const type = label === "optional" ? of : label === "repeated" ? `[]${of}` : `map[${of}]`;
      // omitempty has no effect on a struct.
      const isStruct = label === "optional" && !pointer && !SCALARS.has(of) && !of.startsWith("[]");
      const omitted = options.includes("omitzero") || (options.includes("omitempty") && !isStruct);
      const inline = jsonName === "";
      const field = { no, name: inline ? "-" : jsonName, type, pointer, always: !omitted && !inline, inline };
      return { field, position: struct.indexOf(tagged) };
    });
    messages.set(
      message,
      fields.sort((a, b) => a.position - b.position).map(({ field }) => field),
    );
  }
  const group = /^const GroupName = "(.*)"/m.exec(go)?.[1];
  if (group === undefined) throw new Error(`${name} has no GroupName`);
  const version = name.split("/")[1];
  return { apiVersion: group === "" ? version : `${group}/${version}`, messages, kinds: storedKinds(go) };
}
