/** Base64 without Node's Buffer, which a browser lacks. */

const BASE64_CHUNK_BYTES = 3 * 8192;

export function base64Of(bytes: Uint8Array): string {
  let text = "";
  for (let at = 0; at < bytes.length; at += BASE64_CHUNK_BYTES)
    text += btoa(String.fromCharCode(...bytes.subarray(at, at + BASE64_CHUNK_BYTES)));
  return text;
}

const decoder = new TextDecoder();

/** Bytes that are not UTF-8 become U+FFFD. */
export function textOf(base64: string): string {
  const binary = atob(base64);
  const bytes = new Uint8Array(binary.length);
  // `Uint8Array.from` with a function takes many times as long, and closing a lab decodes all its values.
  for (let at = 0; at < binary.length; at++) bytes[at] = binary.charCodeAt(at);
  return decoder.decode(bytes);
}
