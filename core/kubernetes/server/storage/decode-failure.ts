/**
 * Why a stored value cannot be decoded, as kube-apiserver's decoders report it. Corruption for which they have no
 * common message keeps our description.
 */
const MAGIC = Buffer.from("k8s\0");
/** The fields of runtime.Unknown, the envelope of every protobuf value, by number. */
const ENVELOPE_FIELDS = [undefined, "TypeMeta", "Raw", "ContentEncoding", "ContentType"];
const LENGTH_DELIMITED = 2;
const END_GROUP = 4;

/** @param error what our decoder threw */
export function decodeFailure(value: Buffer, error: Error): string {
  const {
    offset = 0,
    expected = "",
    found = "",
  } = error as { readonly offset?: number; readonly expected?: string; readonly found?: string };
  if (value.toString("latin1", 0, 1) === "{")
    return `couldn't get version/kind; json parse error: ${expected === "JSON" ? found : error.message}`;
  if (!value.subarray(0, MAGIC.length).equals(MAGIC)) return `the value is neither protobuf nor JSON: ${error.message}`;
  if (value.length === MAGIC.length) return "empty body";
  if (/^(a length of|the end of)/.test(found)) return "unexpected EOF";
  if (expected.includes("runtime.Unknown")) {
    const tag = value[offset]!;
    const [field, wireType] = [ENVELOPE_FIELDS[tag >> 3], tag & 7];
    if (wireType === END_GROUP) return "proto: Unknown: wiretype end group for non-group";
    if (field !== undefined && wireType !== LENGTH_DELIMITED)
      return `proto: wrong wireType = ${wireType} for field ${field}`;
  }
  return `proto: ${error.message}`;
}
